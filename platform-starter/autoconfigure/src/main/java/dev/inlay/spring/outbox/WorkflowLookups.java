package dev.inlay.spring.outbox;

import dev.inlay.internal.concurrent.RolledBackException;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.typed.WorkflowOutbox;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/** Looks for the starts and signals of a workflow in the outbox. Thread-safe. */
final class WorkflowLookups {

    /** The id of a workflow has at most 256 characters. */
    private static final int MAX_AWAITED = 1_000;

    private final OutboxTable table;
    private final TimeSource time;
    private final RecentKeys recent;

    /** By workflow, the end of the relay's round that will see this instance's last commit. A query before that would find the row. */
    private final Map<String, Mono<Void>> awaitedRounds = new ConcurrentHashMap<>();

    private final BatchedLookups lookups =
            new BatchedLookups("the lookups of workflows in the outbox", OutboxTable.BATCH, this::query);

    WorkflowLookups(OutboxTable table, TimeSource time) {
        this.table = table;
        this.time = time;
        this.recent = new RecentKeys(time);
    }

    /** @param round completes when this instance's relay has had its turn with the row */
    void committed(String id, Mono<Void> round) {
        recent.add(id);
        if (awaitedRounds.size() < MAX_AWAITED && !round.equals(awaitedRounds.put(id, round))) {
            round.doOnTerminate(() -> awaitedRounds.remove(id, round)).subscribe();
        }
    }

    /** Whether a committed row waits. If the table does not tell in time, whether this instance has just committed one. */
    Mono<Boolean> mayHave(String id) {
        return Mono.defer(() -> {
            Mono<Void> round = awaitedRounds.get(id);
            return round == null
                    ? lookUp(id)
                    : round.timeout(OutboxRelay.MAX_LOOKUP, Mono.empty(), time.scheduler())
                            .then(lookUp(id));
        });
    }

    private Mono<Boolean> lookUp(String id) {
        return lookups.has(id)
                .timeout(OutboxRelay.MAX_LOOKUP, time.scheduler())
                .onErrorResume(unknown -> Mono.just(recent.has(id)));
    }

    private Mono<Predicate<String>> query(List<String> ids) {
        return table.keysWithEvents(WorkflowOutbox.DESTINATION, ids)
                // MySQL returns only one of the keys that differ in trailing spaces.
                .map(keys -> keys.stream().map(String::stripTrailing).collect(Collectors.toSet()))
                .<Predicate<String>>map(found -> id -> found.contains(id.stripTrailing()))
                // The database may have refused a single id, so the batcher repeats each lookup alone.
                .onErrorMap(Exception.class, RolledBackException::new);
    }
}
