package dev.inlay.internal.network.invoke;

import dev.inlay.internal.app.AppChannel;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * The calls in progress that reach the application through its own API, as those of an ingress do. They do not pass the internal
 * port, whose shutdown waits for the calls of other instances. Thread-safe.
 */
final class OwnCalls {

    private final Set<Sinks.Empty<Void>> inProgress = ConcurrentHashMap.newKeySet();

    /** A channel whose calls are in progress until the application responds; null without an application. */
    @Nullable AppChannel track(@Nullable AppChannel application) {
        return application == null
                ? null
                : request -> Mono.defer(() -> {
                    Sinks.Empty<Void> end = Sinks.empty();
                    inProgress.add(end);
                    return application.invoke(request).doFinally(signal -> {
                        inProgress.remove(end);
                        end.tryEmitEmpty();
                    });
                });
    }

    /** Completes when the calls have ended that are in progress now. A call that does not end is awaited only once. */
    Mono<Void> ended() {
        return Mono.defer(() -> {
            List<Sinks.Empty<Void>> calls = List.copyOf(inProgress);
            calls.forEach(inProgress::remove);
            return Mono.when(calls.stream().map(Sinks.Empty::asMono).toList());
        });
    }
}
