/** Keys for cryptography from a folder or a JWKS. */
@NullMarked
package dev.inlay.component.crypto;

import org.jspecify.annotations.NullMarked;
