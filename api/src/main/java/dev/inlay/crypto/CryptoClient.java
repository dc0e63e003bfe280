package dev.inlay.crypto;

import java.nio.ByteBuffer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A reactive client that encrypts and decrypts byte arrays and streams with the keys of a configured provider. The
 * starter auto-configures a bean of this type. In Spring MVC and other blocking code, use {@link #blocking()}.
 *
 * <p>The client uses envelope encryption in the format {@code dapr.io/enc/v1}: a random key encrypts each message, and
 * the provider's key wraps that random key. Streams take constant memory. The client requests their buffers one at a
 * time and does not change them, and the subscriber owns the buffers that it gets.
 *
 * <p>Only authenticated plaintext is returned, so decryption fails for a message that was modified, reordered, extended
 * or truncated. The format has one exception: a message that is truncated exactly after its header decrypts as an empty
 * message.
 *
 * <p>A method starts its work when its result is subscribed to, and signals the exceptions that it documents as the
 * error of that result. An error of an input stream is passed on. Any call can also fail with an
 * {@link dev.inlay.error.InlayException} that has one of these codes:
 *
 * <ul>
 *   <li>{@link dev.inlay.error.CryptoError#PROVIDERS_NOT_CONFIGURED} if the application has no provider;
 *   <li>{@link dev.inlay.error.CryptoError#PROVIDER_NOT_FOUND} if no provider has the name;
 *   <li>{@link dev.inlay.error.CryptoError#KEY} if the key does not exist or does not suit the operation, or if the
 *       provider fails.
 * </ul>
 *
 * <p>The client is thread-safe.
 */
public interface CryptoClient {

    /**
     * Encrypts a byte array.
     *
     * @param provider the name of the component that has the keys
     * @param options the key and the algorithms
     * @param plaintext the data to encrypt
     * @return the encrypted message, which is binary
     */
    Mono<byte[]> encrypt(String provider, EncryptOptions options, byte[] plaintext);

    /**
     * Encrypts a stream in constant memory.
     *
     * @param provider the name of the component that has the keys
     * @param options the key and the algorithms
     * @param plaintext the data to encrypt
     * @return the buffers of the encrypted message
     */
    Flux<ByteBuffer> encrypt(String provider, EncryptOptions options, Publisher<ByteBuffer> plaintext);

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
    Mono<byte[]> decrypt(String provider, byte[] ciphertext);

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
     * @throws IllegalArgumentException if the key name is empty. This exception is thrown immediately
     */
    Mono<byte[]> decrypt(String provider, String keyName, byte[] ciphertext);

    /**
     * Decrypts a stream in constant memory. The key is the one that the message names, unless the call has a key name.
     *
     * <p>Decryption can fail after a part of the plaintext was emitted. Act on the plaintext only after the
     * {@code Flux} has completed.
     *
     * @param provider the name of the component that has the keys
     * @param ciphertext the encrypted message
     * @return the buffers of the plaintext
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.CryptoError#INVALID_HEADER} if the data is not
     *     an encrypted message, has a modified header or was encrypted with another key, and with
     *     {@link dev.inlay.error.CryptoError#INVALID_SEGMENT} if it was modified, truncated or extended after its
     *     header
     */
    Flux<ByteBuffer> decrypt(String provider, Publisher<ByteBuffer> ciphertext);

    /**
     * Decrypts a stream in constant memory. The key is the one that the message names, unless the call has a key name.
     *
     * <p>Decryption can fail after a part of the plaintext was emitted. Act on the plaintext only after the
     * {@code Flux} has completed.
     *
     * @param provider the name of the component that has the keys
     * @param keyName the name of the key, which is used instead of any name in the message
     * @param ciphertext the encrypted message
     * @return the buffers of the plaintext
     * @throws dev.inlay.error.InlayException with {@link dev.inlay.error.CryptoError#INVALID_HEADER} if the data is not
     *     an encrypted message, has a modified header or was encrypted with another key, and with
     *     {@link dev.inlay.error.CryptoError#INVALID_SEGMENT} if it was modified, truncated or extended after its
     *     header
     * @throws IllegalArgumentException if the key name is empty. This exception is thrown immediately
     */
    Flux<ByteBuffer> decrypt(String provider, String keyName, Publisher<ByteBuffer> ciphertext);

    /** {@return a client whose methods block until they have their result} */
    BlockingCryptoClient blocking();
}
