package dev.inlay.internal.contract;

import java.util.Set;
import java.util.function.Consumer;
import reactor.core.publisher.Mono;

/** The running instances of an application, each with the fingerprints of its entries. Thread-safe. */
public interface ContractMembers {

    /** For an instance that is in no member list. */
    ContractMembers NONE = new ContractMembers() {
        @Override
        public Mono<Void> announce(Set<String> fingerprints, boolean isForAll) {
            return Mono.empty();
        }

        @Override
        public void follow(Consumer<Set<String>> listener) {}
    };

    /**
     * Never fails.
     *
     * @param isForAll whether to wait until the other instances have read it
     */
    Mono<Void> announce(Set<String> fingerprints, boolean isForAll);

    /** @param listener gets the fingerprints of the other instances with each change, before they learn that this one has read them */
    void follow(Consumer<Set<String>> listener);
}
