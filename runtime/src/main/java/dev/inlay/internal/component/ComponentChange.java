package dev.inlay.internal.component;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The change of one component name in a reload. The log lines are Dapr's.
 *
 * @param removed the components to close first: deleted ones, and ones that have never been ready
 * @param added the component to start afterwards; null if there is none
 */
record ComponentChange(
        List<ManagedComponent> removed, @Nullable ManagedComponent added) {

    private static final Logger LOG = LoggerFactory.getLogger(ComponentRegistry.class);

    /** Closes the removed components, then starts the added one. Completes when it has been started. */
    Mono<Void> apply(Starter starter) {
        return Flux.fromIterable(removed)
                .flatMap(old -> close(old, added != null))
                .then(Mono.fromRunnable(() -> {
                    if (added != null) {
                        LOG.info("Component is new: {}", added.definition().displayName());
                        starter.start(added);
                    }
                }));
    }

    /** @param isReplaced whether another component takes its place */
    static Mono<Void> close(ManagedComponent old, boolean isReplaced) {
        return Mono.defer(() -> {
            LOG.info(
                    isReplaced ? "Component is replaced: {}" : "Component removed: {}",
                    old.definition().displayName());
            return old.release().then(old.close());
        });
    }

    /** Starts a component. */
    interface Starter {
        void start(ManagedComponent component);
    }
}
