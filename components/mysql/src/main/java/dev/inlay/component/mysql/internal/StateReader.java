package dev.inlay.component.mysql.internal;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.json.Unicode;
import dev.inlay.internal.sql.Database;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Lets concurrent reads by key share a statement. That starts after all of them have, so each sees what was committed before it.
 * Thread-safe and non-blocking.
 */
final class StateReader {

    /** Of one read, and of a batch before its last read. Together they make a page. */
    private static final int MAX_KEYS = 128;

    /** What is assumed for a short key. */
    private static final int KEY_BYTES = 128;

    private final StateTable table;
    private final Database database;
    private final Batcher<Pending> batches;
    private final AtomicInteger running = new AtomicInteger();

    private static final class Pending {

        final List<String> keys;

        /** Null if the keys have to be read alone. */
        volatile @Nullable List<StateTable.Entry> rows;

        Pending(List<String> keys) {
            this.keys = keys;
        }

        long bytes() {
            return keys.stream()
                    .mapToLong(key -> Math.max(key.length(), KEY_BYTES))
                    .sum();
        }
    }

    StateReader(StateTable table, Database database) {
        this.table = table;
        this.database = database;
        this.batches = Batcher.<Pending>builder("the database at " + database.address(), Pending::bytes, this::readAll)
                .batchBytes((long) MAX_KEYS * KEY_BYTES)
                .skipCancelled()
                .build();
    }

    /** The rows of distinct keys, as {@link StateTable#selectAll} finds them. Empty if the caller has to read them alone. */
    private Mono<List<StateTable.Entry>> readInBatch(List<String> keys) {
        Pending pending = new Pending(keys);
        return database.withTimeout(batches.add(pending)).then(Mono.fromSupplier(() -> pending.rows));
    }

    /** See {@link StateOperations#readShared}. */
    <T> Mono<T> read(List<String> keys, Function<List<StateTable.Entry>, Mono<T>> use, Mono<T> alone) {
        // A key that is not valid Unicode would come back as another one.
        boolean canShare =
                keys.size() <= MAX_KEYS && keys.stream().allMatch(key -> table.canHold(key) && Unicode.isValid(key));
        return Mono.using(
                running::incrementAndGet,
                count -> count > 1 && canShare ? readInBatch(keys).flatMap(use).switchIfEmpty(alone) : alone,
                count -> running.decrementAndGet());
    }

    private Mono<Void> readAll(List<Pending> batch) {
        List<String> keys = batch.stream()
                .flatMap(pending -> pending.keys.stream())
                .distinct()
                .toList();
        long bytes = batch.stream().mapToLong(Pending::bytes).sum();
        return database.read(bytes, session -> table.selectAll(session, keys))
                .doOnNext(found -> found.ifPresent(rows -> distribute(rows, batch)))
                .then();
    }

    private static void distribute(List<StateTable.Entry> rows, List<Pending> batch) {
        Map<String, StateTable.Entry> byKey =
                rows.stream().collect(Collectors.toMap(StateTable.Entry::key, row -> row));
        for (Pending pending : batch) {
            pending.rows = pending.keys.stream()
                    .map(byKey::get)
                    .filter(Objects::nonNull)
                    .toList();
        }
    }
}
