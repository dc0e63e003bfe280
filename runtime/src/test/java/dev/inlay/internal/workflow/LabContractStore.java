package dev.inlay.internal.workflow;

import dev.inlay.internal.contract.ContractStore;
import reactor.core.publisher.Mono;

/** Has the history of a contract in memory. */
public final class LabContractStore implements ContractStore {

    private String document = "";

    @Override
    public synchronized Mono<String> read() {
        return Mono.just(document);
    }

    @Override
    public synchronized Mono<Boolean> replace(String expected, String next) {
        boolean isCurrent = document.equals(expected);
        document = isCurrent ? next : document;
        return Mono.just(isCurrent);
    }
}
