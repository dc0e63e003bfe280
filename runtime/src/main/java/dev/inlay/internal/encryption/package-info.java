/** The keys with which an application encrypts what it stores, and the format of an encrypted value. */
@NullMarked
package dev.inlay.internal.encryption;

import org.jspecify.annotations.NullMarked;
