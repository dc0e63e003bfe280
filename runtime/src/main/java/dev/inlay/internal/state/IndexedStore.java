package dev.inlay.internal.state;

import reactor.core.publisher.Mono;

/** A state store that can keep a {@link WorkflowIndex}. */
public interface IndexedStore {

    /**
     * Opens the index of an application, and creates what it needs in the store. May fail with {@link IndexUnusableException}.
     *
     * @param app {@code <namespace>/<app id>}
     */
    Mono<WorkflowIndex> workflowIndex(String app);
}
