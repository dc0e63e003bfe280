/** Small formats of text that several modules read. */
@NullMarked
package dev.inlay.internal.text;

import org.jspecify.annotations.NullMarked;
