/** Encrypts and decrypts with the keys of a provider. The providers that read JSON Web Keys declare the dependency on Nimbus. */
@NullMarked
package dev.inlay.internal.crypto;

import org.jspecify.annotations.NullMarked;
