package dev.inlay.spring.internal.workflow;

import dev.inlay.internal.concurrent.RolledBackException;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.spring.internal.outbox.OutboxRelay;
import dev.inlay.spring.internal.outbox.OutboxTable;
import dev.inlay.spring.internal.outbox.RecentKeys;
import dev.inlay.spring.internal.transaction.BatchedLookups;
import dev.inlay.spring.internal.transaction.SideCalls;
import dev.inlay.spring.internal.transaction.SqlStates;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.springframework.dao.DataIntegrityViolationException;
import reactor.core.publisher.Mono;

/** Looks for the starts and signals of a workflow in the outbox. Thread-safe. */
public final class WorkflowLookups {

    /** The id of a workflow has at most 256 characters. */
    private static final int MAX_AWAITED = 1_000;

    /** After this time, the caller decides whether it asks again. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(5);

    private final OutboxTable table;
    private final TimeSource time;
    private final RecentKeys recent;

    /** By workflow, the end of the relay's round that will see this instance's last commit. A query before that would find the row. */
    private final Map<String, Mono<Void>> awaitedRounds = new ConcurrentHashMap<>();

    private final BatchedLookups lookups =
            new BatchedLookups("the lookups of workflows in the outbox", OutboxTable.BATCH, this::query);

    public WorkflowLookups(OutboxTable table, TimeSource time) {
        this.table = table;
        this.time = time;
        this.recent = new RecentKeys(time);
    }

    /** @param round completes when this instance's relay has had its turn with the row */
    public void committed(String id, Mono<Void> round) {
        recent.add(id);
        if (awaitedRounds.size() < MAX_AWAITED && !round.equals(awaitedRounds.put(id, round))) {
            round.doOnTerminate(() -> awaitedRounds.remove(id, round)).subscribe();
        }
    }

    /** False only if the table has told that no committed row waits. */
    public Mono<Boolean> mayHave(String id) {
        return lookUp(id, MAX_WAIT).defaultIfEmpty(true);
    }

    /** The same before the outbox has found its table. */
    public Mono<Boolean> mayHaveInUnknownTable(String id) {
        return SideCalls.detached(() -> table.existsWith(WorkflowOutbox.DESTINATION))
                .timeout(MAX_WAIT, time.scheduler())
                .flatMap(hasAny -> hasAny ? mayHave(id) : Mono.just(false))
                .onErrorReturn(true);
    }

    /** Empty if the table does not tell at once, unless this instance has just committed a row. */
    public Mono<Boolean> mayHaveAtOnce(String id) {
        return lookUp(id, OutboxRelay.MAX_LOOKUP).switchIfEmpty(Mono.fromSupplier(() -> recent.has(id) ? true : null));
    }

    /** Empty after the limit or a failure. */
    private Mono<Boolean> lookUp(String id, Duration limit) {
        return Mono.defer(() -> {
            Mono<Boolean> lookup = lookups.has(id)
                    .timeout(limit, time.scheduler())
                    .onErrorResume(error -> rulesOutRow(error) ? Mono.just(false) : Mono.empty());
            Mono<Void> round = awaitedRounds.get(id);
            return round == null
                    ? lookup
                    : round.timeout(OutboxRelay.MAX_LOOKUP, Mono.empty(), time.scheduler())
                            .then(lookup);
        });
    }

    /** Whether the database cannot store such an id, or the table has been dropped. */
    private static boolean rulesOutRow(Throwable error) {
        return error instanceof DataIntegrityViolationException || SqlStates.isMissingTable(error);
    }

    private Mono<Predicate<String>> query(List<String> ids) {
        return table.keysWithEvents(WorkflowOutbox.DESTINATION, ids)
                .map(Set::copyOf)
                .<Predicate<String>>map(found -> found::contains)
                // The database may have refused a single id, so the batcher repeats each lookup alone.
                .onErrorMap(Exception.class, RolledBackException::new);
    }
}
