package dev.inlay.crypto;

import java.nio.ByteBuffer;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Encrypts and decrypts messages in the format {@code dapr.io/enc/v1}, with the keys of a {@link CryptoProvider}, which {@code provider}
 * names. Streams take constant memory. Their buffers are requested one at a time and left unchanged; the subscriber owns those it gets.
 *
 * <p>Only authenticated plaintext is returned. A message that was changed, reordered, extended or cut fails, with one exception that the
 * format has: a message that is cut exactly after its header decrypts as an empty one.
 *
 * <p>Fails with an {@link dev.inlay.error.InlayException} with a code of {@link dev.inlay.error.CryptoError}, or with the error of the
 * input. Thread-safe. The work starts on subscription.
 */
public interface CryptoClient {

    /** Encrypts a message. */
    Mono<byte[]> encrypt(String provider, EncryptOptions options, byte[] plaintext);

    /** Encrypts a stream. */
    Flux<ByteBuffer> encrypt(String provider, EncryptOptions options, Publisher<ByteBuffer> plaintext);

    /** Decrypts a message with the key that it names. */
    Mono<byte[]> decrypt(String provider, byte[] ciphertext);

    /** Decrypts a message with this key, whichever it names. */
    Mono<byte[]> decrypt(String provider, String keyName, byte[] ciphertext);

    /** Decrypts a stream with the key that it names. It can fail after a part was emitted: only completion says that it is whole. */
    Flux<ByteBuffer> decrypt(String provider, Publisher<ByteBuffer> ciphertext);

    /** The same with this key, whichever the stream names. */
    Flux<ByteBuffer> decrypt(String provider, String keyName, Publisher<ByteBuffer> ciphertext);

    /** The blocking variant of this client. */
    BlockingCryptoClient blocking();
}
