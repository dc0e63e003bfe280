/**
 * Converts values to JSON and back, independent of the JSON library.
 */
@NullMarked
package dev.inlay.codec;

import org.jspecify.annotations.NullMarked;
