/** Words and copies the exceptions of clients. */
@NullMarked
package dev.inlay.internal.error;

import org.jspecify.annotations.NullMarked;
