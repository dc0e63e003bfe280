package dev.inlay.internal.contract;

import reactor.core.publisher.Mono;

/** Keeps one document that all instances of an application share. Calls fail with {@link UnsupportedOperationException} if it never can. */
public interface ContractStore {

    /** Emits no characters if there is no document. */
    Mono<String> read();

    /** Emits false, and changes nothing, unless the store has the expected document. */
    Mono<Boolean> replace(String expected, String document);
}
