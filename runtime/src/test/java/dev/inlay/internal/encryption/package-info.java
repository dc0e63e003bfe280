@NullMarked
package dev.inlay.internal.encryption;

import org.jspecify.annotations.NullMarked;
