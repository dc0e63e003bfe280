/** What lock stores share. */
@NullMarked
package dev.inlay.lock.internal;

import org.jspecify.annotations.NullMarked;
