package dev.inlay.internal.crypto;

import dev.inlay.crypto.BlockingCryptoClient;
import dev.inlay.crypto.CryptoClient;
import dev.inlay.crypto.EncryptOptions;
import dev.inlay.internal.support.CallerErrors;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Passes arrays and streams through {@link Segments}. */
record DefaultCryptoClient(ProviderCalls calls) implements CryptoClient {

    /** Stands for the key that the message names. */
    static final String NAMED_KEY = "";

    /** A buffer may be large, and its producer may reuse it once the next is requested. */
    private static final int NO_PREFETCH = 0;

    @Override
    public Mono<byte[]> encrypt(String provider, EncryptOptions options, byte[] plaintext) {
        return calls.beginEncryption(provider, options)
                .flatMap(segments -> all(segments, ByteBuffer.wrap(plaintext)))
                .onErrorMap(error -> CallerErrors.explain(error, encrypting(provider, options)));
    }

    @Override
    public Flux<ByteBuffer> encrypt(String provider, EncryptOptions options, Publisher<ByteBuffer> plaintext) {
        return calls.beginEncryption(provider, options)
                .flatMapMany(segments -> Flux.from(plaintext)
                        .concatMap(buffer -> output(segments, buffer.duplicate()), NO_PREFETCH)
                        .concatWith(last(segments)))
                .onErrorMap(error -> CallerErrors.explain(error, encrypting(provider, options)));
    }

    @Override
    public Mono<byte[]> decrypt(String provider, byte[] ciphertext) {
        return decryptArray(provider, NAMED_KEY, ciphertext);
    }

    @Override
    public Mono<byte[]> decrypt(String provider, String keyName, byte[] ciphertext) {
        return decryptArray(provider, EncryptOptions.checked(keyName), ciphertext);
    }

    @Override
    public Flux<ByteBuffer> decrypt(String provider, Publisher<ByteBuffer> ciphertext) {
        return decryptStream(provider, NAMED_KEY, ciphertext);
    }

    @Override
    public Flux<ByteBuffer> decrypt(String provider, String keyName, Publisher<ByteBuffer> ciphertext) {
        return decryptStream(provider, EncryptOptions.checked(keyName), ciphertext);
    }

    @Override
    public BlockingCryptoClient blocking() {
        return new DefaultBlockingCryptoClient(this, calls);
    }

    static String encrypting(String provider, EncryptOptions options) {
        return "encrypt with the key '" + options.keyName() + "' of '" + provider + "'";
    }

    static String decrypting(String provider) {
        return "decrypt with a key of '" + provider + "'";
    }

    private Flux<ByteBuffer> decryptStream(String provider, String keyName, Publisher<ByteBuffer> ciphertext) {
        return Flux.defer(() -> new Decryption(provider, keyName).of(ciphertext))
                .onErrorMap(error -> CallerErrors.explain(error, decrypting(provider)));
    }

    private Mono<byte[]> decryptArray(String provider, String keyName, byte[] ciphertext) {
        return Mono.defer(() -> {
                    calls.checkProvider(provider);
                    ByteBuffer input = ByteBuffer.wrap(ciphertext);
                    Header.Reader reader = new Header.Reader();
                    Header header = reader.read(input);
                    return header == null
                            ? Mono.error(reader.incomplete())
                            : calls.beginDecryption(provider, keyName, header)
                                    .flatMap(segments -> all(segments, input));
                })
                .onErrorMap(error -> CallerErrors.explain(error, decrypting(provider)));
    }

    private Mono<byte[]> all(Segments segments, ByteBuffer input) {
        return input.remaining() <= Segments.SIZE
                ? Mono.just(segments.all(input))
                : calls.compute(() -> segments.all(input));
    }

    private static Flux<ByteBuffer> output(Segments segments, ByteBuffer input) {
        return Flux.generate(sink -> {
            byte[] part = segments.next(input);
            if (part == null) {
                sink.complete();
            } else {
                sink.next(ByteBuffer.wrap(part));
            }
        });
    }

    private static Mono<ByteBuffer> last(Segments segments) {
        return Mono.fromSupplier(() -> ByteBuffer.wrap(segments.last())).filter(ByteBuffer::hasRemaining);
    }

    /** One subscription to a decrypted stream. */
    private final class Decryption {

        private final String provider;
        private final String keyName;
        private final Header.Reader reader = new Header.Reader();
        private volatile @Nullable Segments segments;

        Decryption(String provider, String keyName) {
            this.provider = provider;
            this.keyName = keyName;
        }

        Flux<ByteBuffer> of(Publisher<ByteBuffer> ciphertext) {
            calls.checkProvider(provider);
            return Flux.from(ciphertext)
                    .concatMap(buffer -> accept(buffer.duplicate()), NO_PREFETCH)
                    .concatWith(Mono.defer(this::end));
        }

        private Flux<ByteBuffer> accept(ByteBuffer input) {
            Segments known = segments;
            if (known != null) {
                return output(known, input);
            }
            Header header = reader.read(input);
            if (header == null) {
                return Flux.empty();
            }
            return calls.beginDecryption(provider, keyName, header).flatMapMany(begun -> {
                segments = begun;
                return output(begun, input);
            });
        }

        private Mono<ByteBuffer> end() {
            Segments known = segments;
            return known == null ? Mono.error(reader.incomplete()) : last(known);
        }
    }
}
