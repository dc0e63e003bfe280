/**
 * Encryption and decryption of data of any size, with keys that the application refers to only by name.
 *
 * <p>The auto-configured {@link dev.inlay.crypto.CryptoClient} uses the keys of a configured provider, which is named
 * {@code vault} here:
 *
 * <pre>{@code
 * @Service
 * class Cards {
 *
 *     private static final EncryptOptions KEY = EncryptOptions.of("cards-1", KeyWrapAlgorithm.A256KW);
 *
 *     private final CryptoClient crypto;
 *
 *     Cards(CryptoClient crypto) {
 *         this.crypto = crypto;
 *     }
 *
 *     byte[] seal(byte[] card) {
 *         return crypto.blocking().encrypt("vault", KEY, card);
 *     }
 *
 *     byte[] open(byte[] sealed) {
 *         return crypto.blocking().decrypt("vault", sealed);
 *     }
 * }
 * }</pre>
 *
 * <p>The built-in providers are in the library {@code inlay-component-crypto}. {@link dev.inlay.crypto.CryptoProvider}
 * is for the authors of new providers. The guide is {@code docs/cryptography.md}.
 */
@NullMarked
package dev.inlay.crypto;

import org.jspecify.annotations.NullMarked;
