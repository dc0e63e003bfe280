package dev.inlay.component.postgres;

import dev.inlay.component.postgres.ByteArraysCodec.ByteArrays;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.InvalidEtagException;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Writes state. A condition that is false never fails a statement in the caller's transaction, which would be aborted. */
final class StateWriter {

    static final int BATCH_BYTES = 4 << 20;

    /** A repetition sees the row that it has collided with, so only keys that come and go all the time need several. */
    private static final int MAX_COLLISIONS = 20;

    private final StateConnection connection;
    private final StateLayout layout;
    private final StateStatements statements;

    /** An operation that is independent of the others in its statement. */
    static final class Pending {

        final StoreOperation operation;
        volatile @Nullable Throwable failure;

        Pending(StoreOperation operation) {
            this.operation = operation;
        }

        long bytes() {
            return operation.key().length()
                    + (operation instanceof StoreSet set ? (long) set.value().bytes().length : 0);
        }
    }

    StateWriter(StateConnection connection, StateLayout layout, StateStatements statements) {
        this.connection = connection;
        this.layout = layout;
        this.statements = statements;
    }

    Mono<Void> write(StoreOperation operation) {
        String key = operation.key();
        String etag = operation.etag() == null ? null : layout.canonicalEtag(key, operation.etag());
        boolean isFirstWrite = ChangeSet.isFirstWrite(operation);
        Mono<Long> rows;
        if (operation instanceof StoreSet set) {
            ByteArrays value = new ByteArrays(List.of(layout.encode(set.value())));
            boolean isBinary = !set.value().json();
            long ttl = ChangeSet.ttlOf(set);
            rows = etag == null
                    ? connection.update(
                            isFirstWrite ? statements.insertIfAbsent : statements.upsert, key, value, isBinary, ttl)
                    : connection.update(statements.updateIfMatch, key, value, isBinary, ttl, etag);
        } else {
            rows = etag == null
                    ? connection.update(statements.delete, key)
                    : connection.update(statements.deleteIfMatch, key, etag);
        }
        return rows.flatMap(count -> count == 0 && (etag != null || isFirstWrite)
                ? Mono.error(new EtagMismatchException(key, operation.etag(), null))
                : Mono.empty());
    }

    Mono<Void> transact(List<StoreOperation> operations, List<ExpectedValue> expected) {
        return Mono.defer(() -> failedChecks(new ChangeSet(layout, operations, expected), true))
                .flatMap(failed -> failed.isEmpty()
                        ? Mono.empty()
                        : Mono.error(failed.get(0).failure().get()));
    }

    private Mono<List<ChangeSet.Check>> failedChecks(ChangeSet changes, boolean isAtomic) {
        Mono<List<ChangeSet.Check>> change = connection.query(
                statements.change,
                row -> changes.check(Objects.requireNonNull(row.get(0, Integer.class))),
                changes.parameters(isAtomic));
        if (connection.isInTransaction()) {
            return changes.canCollide()
                    ? connection
                            .update(statements.reserve, (Object) changes.keys())
                            .then(change)
                    : change;
        }
        return change.retryWhen(Retry.max(MAX_COLLISIONS)
                .filter(error -> error instanceof DatabaseException known && known.isCollision())
                .onRetryExhaustedThrow((spec, retry) -> retry.failure()));
    }

    /** Writes operations independently, those of one key in their order. Each keeps its own failure; the result has none. */
    Mono<Void> writeEach(List<Pending> all) {
        return Flux.defer(() -> Flux.fromIterable(rounds(all)))
                .concatMap(this::writeRound, 1)
                .then();
    }

    /** Splits into statements of a limited size, in which no key occurs twice. */
    private List<Map<String, Pending>> rounds(List<Pending> all) {
        List<Map<String, Pending>> rounds = new ArrayList<>();
        Map<String, Integer> lastRound = new HashMap<>();
        int first = 0;
        long bytes = 0;
        for (Pending each : all) {
            String key = each.operation.key();
            if (hasValidEtag(each)) {
                if (bytes >= BATCH_BYTES) {
                    first = rounds.size();
                    bytes = 0;
                }
                int round = Math.max(first, lastRound.getOrDefault(key, -1) + 1);
                if (round == rounds.size()) {
                    rounds.add(new LinkedHashMap<>());
                }
                rounds.get(round).put(key, each);
                lastRound.put(key, round);
                bytes += each.bytes();
            }
        }
        return rounds;
    }

    private boolean hasValidEtag(Pending pending) {
        String etag = pending.operation.etag();
        try {
            if (etag != null) {
                layout.canonicalEtag(pending.operation.key(), etag);
            }
            return true;
        } catch (InvalidEtagException e) {
            pending.failure = e;
            return false;
        }
    }

    private Mono<Void> writeRound(Map<String, Pending> round) {
        if (round.size() == 1) {
            return writeOneByOne(round);
        }
        List<StoreOperation> operations =
                round.values().stream().map(each -> each.operation).toList();
        return failedChecks(new ChangeSet(layout, operations, List.of()), false)
                .doOnNext(failed -> failed.forEach(check -> Objects.requireNonNull(round.get(check.key())).failure =
                        check.failure().get()))
                .then()
                .onErrorResume(error -> {
                    if (error instanceof DatabaseException known && (known.isAboutData() || known.isCollision())) {
                        // Nothing was written, and a single operation may be the reason.
                        return writeOneByOne(round);
                    }
                    round.values().forEach(each -> each.failure = error);
                    return Mono.empty();
                });
    }

    private Mono<Void> writeOneByOne(Map<String, Pending> round) {
        return Flux.fromIterable(round.values())
                .concatMap(each -> write(each.operation)
                        .doOnError(error -> each.failure = error)
                        .onErrorComplete())
                .then();
    }
}
