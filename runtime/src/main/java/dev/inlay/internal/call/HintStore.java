package dev.inlay.internal.call;

import reactor.core.publisher.Mono;

/** Small values that all instances of an application share, and that expire. The last write wins. Thread-safe. */
public interface HintStore {

    Mono<byte[]> read(String id);

    Mono<Void> write(String id, byte[] value);

    Mono<Void> delete(String id);
}
