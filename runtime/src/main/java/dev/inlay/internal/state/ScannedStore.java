package dev.inlay.internal.state;

import dev.inlay.state.StateStore;
import reactor.core.publisher.Flux;

/** A state store whose {@link StateStore#keysLike} holds all matching keys in memory, to leave out repetitions. */
public interface ScannedStore {

    /** The same keys in constant memory. One may be repeated. */
    Flux<String> scanKeys(String pattern);
}
