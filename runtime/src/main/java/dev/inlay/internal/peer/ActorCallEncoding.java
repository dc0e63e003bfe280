package dev.inlay.internal.peer;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * How the calls of actors become {@link EncodedCalls}.
 *
 * @param seal encrypts a message if the state of actors is encrypted
 * @param open reverses that
 * @param maxBodySize the largest body of a request or response, in bytes
 */
public record ActorCallEncoding(
        Function<byte[], Mono<byte[]>> seal, Function<byte[], Mono<byte[]>> open, JsonCodec json, int maxBodySize) {

    /** Room for headers beside a body of the maximum size. */
    private static final int ENVELOPE_BYTES = 1 << 20;

    /** An encrypted message is in base64. */
    public long maxMessageBytes() {
        return ((long) maxBodySize + ENVELOPE_BYTES) * 4 / 3;
    }

    /** The side of the caller. */
    public OutgoingActorCalls over(EncodedCalls transport) {
        return OutgoingActorCalls.encoded(
                (callee, request) -> seal.apply(request)
                        .flatMap(message -> transport.call(callee, message))
                        .flatMap(open),
                (callee, request) -> seal.apply(request)
                        .flatMapMany(message -> transport.stream(callee, message))
                        .concatMap(open, 0),
                json,
                maxBodySize);
    }

    /** The side of the callee, for callers of the same application. */
    public EncodedCallHandler handler(AppIdentity app, Supplier<IncomingActorCalls> actors) {
        return new EncodedCallHandler() {
            @Override
            public Mono<byte[]> call(byte[] request) {
                return open.apply(request)
                        .flatMap(plain -> actors.get()
                                .serveEncoded(app, plain, maxBodySize)
                                .single())
                        .flatMap(seal);
            }

            @Override
            public Flux<byte[]> stream(byte[] request) {
                return open.apply(request)
                        .flatMapMany(plain -> actors.get().serveEncoded(app, plain, maxBodySize))
                        .concatMap(seal, 0);
            }
        };
    }
}
