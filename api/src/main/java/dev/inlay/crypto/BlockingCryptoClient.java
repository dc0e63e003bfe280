package dev.inlay.crypto;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * A blocking client that encrypts and decrypts byte arrays and streams, for Spring MVC and other code that may block.
 *
 * <p>Inject it, or call {@link CryptoClient#blocking()}. The documentation of {@link CryptoClient} describes the guarantees,
 * and the errors that any call can have. In WebFlux code, use that client instead: this one throws an
 * {@link IllegalStateException} on an event loop thread. The client is thread-safe.
 *
 * <p>Input streams are read to their end, and output streams are written, on the calling thread. The client neither
 * flushes nor closes them.
 */
public interface BlockingCryptoClient {

    /**
     * Encrypts a byte array.
     *
     * @param provider the name of the component that has the keys
     * @param options the key and the algorithms
     * @param plaintext the data to encrypt
     * @return the encrypted message, which is binary
     */
    byte[] encrypt(String provider, EncryptOptions options, byte[] plaintext);

    /**
     * Encrypts a stream in constant memory.
     *
     * @param provider the name of the component that has the keys
     * @param options the key and the algorithms
     * @param plaintext the data to encrypt
     * @param ciphertext the stream to which the encrypted message is written
     * @throws IOException if a stream cannot be read or written
     */
    void encrypt(String provider, EncryptOptions options, InputStream plaintext, OutputStream ciphertext)
            throws IOException;

    /**
     * Decrypts a byte array. The key is the one that the message names, unless the call has a key name.
     *
     * @param provider the name of the component that has the keys
     * @param ciphertext the encrypted message
     * @return the plaintext
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.CryptoError#INVALID_HEADER} if the data is not
     *     an encrypted message, has a modified header or was encrypted with another key, and with
     *     {@link dev.inlay.error.CryptoError#INVALID_SEGMENT} if it was modified, truncated or extended after its
     *     header
     */
    byte[] decrypt(String provider, byte[] ciphertext);

    /**
     * Decrypts a byte array. The key is the one that the message names, unless the call has a key name.
     *
     * @param provider the name of the component that has the keys
     * @param keyName the name of the key, which is used instead of any name in the message
     * @param ciphertext the encrypted message
     * @return the plaintext
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.CryptoError#INVALID_HEADER} if the data is not
     *     an encrypted message, has a modified header or was encrypted with another key, and with
     *     {@link dev.inlay.error.CryptoError#INVALID_SEGMENT} if it was modified, truncated or extended after its
     *     header
     * @throws IllegalArgumentException if the key name is empty
     */
    byte[] decrypt(String provider, String keyName, byte[] ciphertext);

    /**
     * Decrypts a stream in constant memory. The key is the one that the message names, unless the call has a key name.
     *
     * <p>Decryption can fail after a part of the plaintext was written. In that case, discard that part.
     *
     * @param provider the name of the component that has the keys
     * @param ciphertext the encrypted message
     * @param plaintext the stream to which the plaintext is written
     * @throws IOException if a stream cannot be read or written
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.CryptoError#INVALID_HEADER} if the data is not
     *     an encrypted message, has a modified header or was encrypted with another key, and with
     *     {@link dev.inlay.error.CryptoError#INVALID_SEGMENT} if it was modified, truncated or extended after its
     *     header
     */
    void decrypt(String provider, InputStream ciphertext, OutputStream plaintext) throws IOException;

    /**
     * Decrypts a stream in constant memory. The key is the one that the message names, unless the call has a key name.
     *
     * <p>Decryption can fail after a part of the plaintext was written. In that case, discard that part.
     *
     * @param provider the name of the component that has the keys
     * @param keyName the name of the key, which is used instead of any name in the message
     * @param ciphertext the encrypted message
     * @param plaintext the stream to which the plaintext is written
     * @throws IOException if a stream cannot be read or written
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.CryptoError#INVALID_HEADER} if the data is not
     *     an encrypted message, has a modified header or was encrypted with another key, and with
     *     {@link dev.inlay.error.CryptoError#INVALID_SEGMENT} if it was modified, truncated or extended after its
     *     header
     * @throws IllegalArgumentException if the key name is empty
     */
    void decrypt(String provider, String keyName, InputStream ciphertext, OutputStream plaintext) throws IOException;
}
