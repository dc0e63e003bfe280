package dev.inlay.component.postgres.internal;

import dev.inlay.internal.concurrent.LazyRetry;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Sql;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.InvalidEtagException;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Writes state. A condition that is false never fails a statement in the caller's transaction, which would be aborted. */
final class StateWriter {

    static final int BATCH_BYTES = 4 << 20;

    /** A repetition sees the row that it has collided with, so only keys that come and go all the time need several. */
    private static final Retry ON_COLLISION = Retry.max(20)
            .filter(error -> error instanceof DatabaseException known && known.isCollision())
            .onRetryExhaustedThrow((spec, retry) -> retry.failure());

    /** What a statement does about keys that another transaction has locked. */
    enum Locking {
        /** It is part of the caller's transaction, and cannot be repeated. */
        IN_CALLERS_TRANSACTION,
        /** It waits for them, so it has to lock them in the order that avoids deadlocks. */
        WAITS,
        /** It gives up after a short lock timeout. */
        GIVES_UP
    }

    private final Sql sql;
    private final Locking locking;
    private final ValueLayout layout;
    private final StateStatements statements;

    StateWriter(Sql sql, Locking locking, ValueLayout layout, StateStatements statements) {
        this.locking = locking;
        this.sql = sql;
        this.layout = layout;
        this.statements = statements;
    }

    /** Writes a change with a statement of its own. */
    Mono<Void> write(Change change) {
        return Mono.defer(() -> change.isTransaction()
                ? failedChecks(List.of(change))
                        .flatMap(failed -> failed.isEmpty()
                                ? Mono.empty()
                                : Mono.error(failed.get(0).failure().get()))
                : write(change.operations.get(0)));
    }

    private Mono<Void> write(StoreOperation operation) {
        String key = operation.key();
        String etag = operation.etag() == null ? null : layout.canonicalEtag(key, operation.etag());
        boolean isFirstWrite = ChangeSet.isFirstWrite(operation);
        Mono<Long> rows;
        if (operation instanceof StoreSet set) {
            byte[] value = layout.encode(set.value());
            boolean isBinary = !set.value().json();
            long ttl = ChangeSet.ttlOf(set);
            rows = etag == null
                    ? sql.update(
                            isFirstWrite ? statements.insertIfAbsent : statements.upsert, key, value, isBinary, ttl)
                    : sql.update(statements.updateIfMatch, key, value, isBinary, ttl, etag);
        } else {
            rows = etag == null ? sql.update(statements.delete, key) : sql.update(statements.deleteIfMatch, key, etag);
        }
        return rows.flatMap(count -> count == 0 && (etag != null || isFirstWrite)
                ? Mono.error(new EtagMismatchException(key, operation.etag(), null))
                : Mono.empty());
    }

    private Mono<List<ChangeSet.Check>> failedChecks(List<Change> changes) {
        ChangeSet set = new ChangeSet(layout, changes);
        Function<Row, ChangeSet.Check> failedCheck = row -> set.check(row.require(0, Integer.class));
        if (locking == Locking.IN_CALLERS_TRANSACTION) {
            Mono<List<ChangeSet.Check>> write = sql.query(statements.change, failedCheck, set.parameters());
            return set.canCollide()
                    ? sql.update(statements.reserve, (Object) set.keys()).then(write)
                    : write;
        }
        Mono<List<ChangeSet.Check>> write;
        if (set.onlyUpserts()) {
            write = sql.update(statements.setAll, set.upsertParameters()).thenReturn(List.of());
        } else if (set.onlyFencedUpserts() && locking == Locking.GIVES_UP) {
            write = sql.query(statements.setAllFenced, failedCheck, set.fencedParameters());
        } else {
            write = sql.query(statements.change, failedCheck, set.parameters());
        }
        return LazyRetry.of(write, ON_COLLISION);
    }

    /**
     * Writes changes independently, those of one key in their order. Each keeps its own failure; the result has none. After a lock
     * timeout, all changes that are not written yet fail with it: many of them may need the same lock.
     */
    Mono<Void> writeEach(List<Change> all) {
        return Mono.defer(() -> {
            Deque<List<Change>> rounds = new ArrayDeque<>(rounds(all));
            return Mono.defer(() -> rounds.isEmpty() ? Mono.<Void>empty() : writeRound(rounds.remove(), rounds))
                    .repeat(() -> !rounds.isEmpty())
                    .then();
        });
    }

    /** Splits into statements of a limited size, in which no two changes have a key in common. */
    private List<List<Change>> rounds(List<Change> all) {
        List<List<Change>> rounds = new ArrayList<>();
        Map<String, Integer> lastRound = new HashMap<>();
        int first = 0;
        long bytes = 0;
        for (Change each : all) {
            if (hasValidEtags(each)) {
                if (bytes >= BATCH_BYTES) {
                    first = rounds.size();
                    bytes = 0;
                }
                int round = first;
                for (String key : each.keys) {
                    round = Math.max(round, lastRound.getOrDefault(key, -1) + 1);
                }
                if (round == rounds.size()) {
                    rounds.add(new ArrayList<>());
                }
                rounds.get(round).add(each);
                for (String key : each.keys) {
                    lastRound.put(key, round);
                }
                bytes += each.bytes;
            }
        }
        return rounds;
    }

    private boolean hasValidEtags(Change change) {
        try {
            for (StoreOperation operation : change.operations) {
                String etag = operation.etag();
                if (etag != null) {
                    layout.canonicalEtag(operation.key(), etag);
                }
            }
            return true;
        } catch (InvalidEtagException e) {
            change.failure = e;
            return false;
        }
    }

    /** @param later the rounds that follow, which this may add to or clear */
    private Mono<Void> writeRound(List<Change> round, Deque<List<Change>> later) {
        Mono<Void> write = round.size() == 1
                ? write(round.get(0))
                : failedChecks(round).doOnNext(StateWriter::record).then();
        return write.onErrorResume(error -> {
            if (round.size() > 1
                    && error instanceof DatabaseException known
                    && (known.isAboutData() || known.isCollision())) {
                // Nothing was written, and a single change may be the reason.
                round.forEach(each -> later.addFirst(List.of(each)));
                return Mono.empty();
            }
            round.forEach(each -> each.failure = error);
            while (LockWaits.isLockTimeout(error) && !later.isEmpty()) {
                later.remove().forEach(each -> each.failure = error);
            }
            return Mono.empty();
        });
    }

    /** A change fails with the first of its checks that is false. */
    private static void record(List<ChangeSet.Check> failed) {
        for (ChangeSet.Check check : failed) {
            if (check.change().failure == null) {
                check.change().failure = check.failure().get();
            }
        }
    }
}
