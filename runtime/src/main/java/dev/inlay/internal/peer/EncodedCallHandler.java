package dev.inlay.internal.peer;

import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Serves {@link EncodedCalls}. Of a failure, the caller gets only the text. Thread-safe and non-blocking. */
public interface EncodedCallHandler {

    Mono<byte[]> call(byte[] request);

    Flux<byte[]> stream(byte[] request);
}
