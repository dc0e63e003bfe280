/** The building block for cryptography. */
@NullMarked
package dev.inlay.crypto;

import org.jspecify.annotations.NullMarked;
