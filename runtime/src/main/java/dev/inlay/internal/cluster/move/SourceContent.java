package dev.inlay.internal.cluster.move;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.pubsub.BacklogSource;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.time.TimeSource;
import java.util.Set;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads whether a {@link MoveSource} has data that the cluster lacks. */
record SourceContent(MoveSource source, AppIdentity app, MoveComponents components, TimeSource time) {

    /**
     * Whether the server has a key or a waiting event of the application, or one of these topics. With any topics, a subscription counts, too.
     * Scans all keys if it has none.
     */
    Mono<Boolean> hasDataOnServer(Set<String> topics) {
        Mono<Boolean> inState = Mono.justOrEmpty(source.state()).flatMap(store -> components.hasKeys(store, app));
        Mono<Boolean> inBroker = Mono.justOrEmpty(source.broker())
                .flatMap(broker ->
                        components.with(MessageBroker.class, broker, from -> hasEvents((BacklogSource) from, topics)));
        return inState.concatWith(inBroker).hasElement(true);
    }

    private Mono<Boolean> hasEvents(BacklogSource broker, Set<String> topics) {
        Flux<String> subscribed = topics.isEmpty() ? Flux.empty() : broker.topics("");
        return broker.topicsOnServer()
                .filter(topics::contains)
                .concatWith(subscribed)
                .hasElements()
                .concatWith(EventCopy.hasMessages(broker, app))
                .hasElement(true);
    }

    /** Whether this instance has a file with state, and that is not the file which the move has read, or has changed since. */
    Mono<Boolean> hasOtherStateFile(MoveRecord moved) {
        ComponentManifest file = source.state();
        if (file == null || source.file() == null || source.isMissing() || source.isMarkedAsMoved()) {
            return Mono.just(false);
        }
        return components.withState(file, state -> {
            StateKeys keys = new StateKeys(app, state.owner());
            Mono<Boolean> differs = new StateCopy(state.store(), true, state.store(), keys, time)
                    .versions(new MoveCounts())
                    .map(versions -> !versions.fingerprint().equals(moved.fingerprint()));
            return keys.all(state.store()).any(keys::isWork).flatMap(hasWork -> hasWork ? differs : Mono.just(false));
        });
    }
}
