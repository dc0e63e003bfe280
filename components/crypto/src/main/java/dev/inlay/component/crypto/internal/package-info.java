/** Keys for cryptography from a folder or a JWKS. */
@NullMarked
package dev.inlay.component.crypto.internal;

import org.jspecify.annotations.NullMarked;
