package dev.inlay.component.postgres.internal;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.json.Unicode;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Row;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * A lone read has a statement of its own; concurrent reads share a statement. That starts
 * after all of them have, so each sees what was committed before it.
 */
final class ReadBatcher {

    private static final int BATCH_KEYS = 256;

    private final Database database;
    private final LockWaits locks;
    private final StateStatements statements;
    private final Function<Row, StoredValue> decode;
    private final Batcher<Pending> batcher;
    private final AtomicInteger running = new AtomicInteger();

    private static final class Pending {

        final String key;

        /** Null if the key has no value. */
        volatile @Nullable Found row;

        Pending(String key) {
            this.key = key;
        }
    }

    /** @param value null if it has to be read alone: it is beyond the size of a page, or its reader is owed an error of its own */
    private record Found(String key, @Nullable StoredValue value) {}

    ReadBatcher(Database database, LockWaits locks, StateStatements statements, Function<Row, StoredValue> decode) {
        this.database = database;
        this.locks = locks;
        this.statements = statements;
        this.decode = decode;
        this.batcher = Batcher.<Pending>builder(
                        "PostgreSQL at " + database.address(), pending -> pending.key.length(), this::readAll)
                .batchCount(BATCH_KEYS)
                .skipCancelled()
                .build();
    }

    /** @param alone reads the key with a statement of its own */
    Mono<StoredValue> read(String key, Function<String, Mono<StoredValue>> alone) {
        // A key that is not valid Unicode would come back as another one.
        return Mono.using(
                running::incrementAndGet,
                count -> count == 1 || !Unicode.isValid(key) ? alone.apply(key) : readInBatch(key, alone),
                count -> running.decrementAndGet());
    }

    private Mono<StoredValue> readInBatch(String key, Function<String, Mono<StoredValue>> alone) {
        Pending pending = new Pending(key);
        return database.withTimeout(batcher.add(pending)).then(Mono.defer(() -> {
            Found row = pending.row;
            if (row == null) {
                return Mono.empty();
            }
            StoredValue stored = row.value();
            return stored == null ? alone.apply(key) : Mono.just(copyOf(stored));
        }));
    }

    /** Several readers may have asked for the key, and each may change its bytes. */
    private static StoredValue copyOf(StoredValue stored) {
        StateValue value =
                new StateValue(stored.value().bytes().clone(), stored.value().json());
        return new StoredValue(value, stored.etag(), stored.expiresAt(), stored.metadata());
    }

    private Mono<Void> readAll(List<Pending> batch) {
        String[] keys = batch.stream().map(pending -> pending.key).toArray(String[]::new);
        return locks.select(statements.selectAll, this::row, (Object) keys)
                // A single key may be the reason.
                .onErrorResume(
                        error -> error instanceof DatabaseException known && known.isAboutData(),
                        error -> Mono.just(batch.stream()
                                .map(pending -> new Found(pending.key, null))
                                .toList()))
                .doOnNext(rows -> {
                    Map<String, Found> byKey = new HashMap<>();
                    rows.forEach(row -> byKey.put(row.key(), row));
                    batch.forEach(pending -> pending.row = byKey.get(pending.key));
                })
                .then();
    }

    private Found row(Row row) {
        String key = row.require("key", String.class);
        try {
            return new Found(key, row.get(0, Object.class) == null ? null : decode.apply(row));
        } catch (StateStoreException damaged) {
            return new Found(key, null);
        }
    }
}
