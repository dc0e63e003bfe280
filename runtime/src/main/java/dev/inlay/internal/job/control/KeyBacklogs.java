package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.store.QueueNames;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * How many due tasks of a method wait for each concurrency key. Each number is a range of the index of the queues.
 *
 * @param isComplete false if tasks wait for further keys
 */
public record KeyBacklogs(List<Backlog> keys, boolean isComplete) {

    private static final int MAX_KEYS = 20;

    /** @param key as the application gives it; empty for the first keys */
    public record Query(String method, String key) {}

    /**
     * @param key as {@link TaskNames#concurrencyKey} returns it, unless the query names the key
     * @param waiting at most {@link MethodSummary#MAX_BACKLOG}
     */
    public record Backlog(String key, long waiting) {}

    static Mono<KeyBacklogs> read(ApplicationStore store, Query query) {
        ApplicationStore.checkName(query.method());
        QueueTarget target = store.target().taskMethod(query.method());
        if (!query.key().isEmpty()) {
            return count(store, target, TaskNames.concurrencyKey(query.key()))
                    .map(waiting -> new KeyBacklogs(List.of(new Backlog(query.key(), waiting)), true));
        }
        return store.jobs()
                .parkedKeys(target, "", MAX_KEYS + 1)
                .flatMap(keys -> Flux.fromIterable(keys)
                        .take(MAX_KEYS)
                        .concatMap(key -> count(store, target, key).map(waiting -> new Backlog(key, waiting)))
                        .collectList()
                        .map(backlogs -> new KeyBacklogs(backlogs, keys.size() <= MAX_KEYS)));
    }

    private static Mono<Long> count(ApplicationStore store, QueueTarget methodTarget, String storedKey) {
        return store.listing()
                .count(QueueNames.parked(methodTarget.asMethod().withKey(storedKey)), MethodSummary.MAX_BACKLOG);
    }
}
