package dev.inlay.internal.endpoint;

import dev.inlay.internal.state.RawStateClient;
import dev.inlay.message.InvokeResponse;
import dev.inlay.state.StateFeature;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The first keys of those that a limited read of a state store finds. It also has a time limit, because a store can have any number of keys of
 * actors and workflows between the application's own.
 *
 * @param isComplete false if the read has stopped at a limit
 */
record BoundedKeyList(List<String> keys, boolean isComplete) {

    static final int MAX_READ = 10_000;
    static final Duration MAX_TIME = Duration.ofSeconds(3);

    /** Empty if the store cannot list keys, and for a prefix of the keys of actors, which a scan leaves out. */
    static Mono<InvokeResponse> answer(RawStateClient store, String prefix, int limit) {
        return store.features()
                .filter(features -> features.contains(StateFeature.KEYS_LIKE) && !prefix.contains("||"))
                .flatMap(features -> of(store.scanKeys(prefix), limit, TimeSource.system()))
                .map(list -> JobControlResponses.object(list, (json, found) -> {
                    json.writeFieldName("keys");
                    json.writeArray(
                            found.keys().toArray(String[]::new), 0, found.keys().size());
                    json.writeBooleanField("complete", found.isComplete());
                }));
    }

    static Mono<BoundedKeyList> of(Flux<String> all, int limit, TimeSource time) {
        return Mono.defer(() -> {
            AtomicBoolean hasEnded = new AtomicBoolean();
            return all.doOnComplete(() -> hasEnded.set(true))
                    .take(MAX_TIME, time.scheduler())
                    .take(MAX_READ)
                    .collect(TreeSet<String>::new, (first, key) -> {
                        first.add(key);
                        if (first.size() > limit) {
                            first.pollLast();
                        }
                    })
                    .map(first -> new BoundedKeyList(List.copyOf(first), hasEnded.get()));
        });
    }
}
