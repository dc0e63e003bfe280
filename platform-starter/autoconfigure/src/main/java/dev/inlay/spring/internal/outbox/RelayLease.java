package dev.inlay.spring.internal.outbox;

import dev.inlay.internal.message.RandomIds;
import dev.inlay.spring.internal.transaction.CallerTransaction;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.spring.internal.transaction.TableSchema;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import reactor.core.publisher.Mono;

/**
 * Lets one instance of the application publish at a time. The owner counts up in the application's row of the table; when the number has not
 * changed for a while, another instance takes its place. No clocks are compared.
 *
 * <p>Two owners for a moment do no harm but duplicates: each publishes the events of a key in order, so that none comes before
 * its predecessor. So a member of a cluster need not wait before it takes the lease from an instance without a cluster.
 */
public final class RelayLease {

    /** The owner is gone after this time. */
    static final Duration EXPIRY = Duration.ofSeconds(3);

    /** Begins the id of an owner without a cluster. Such an owner would deliver the workflows and jobs of a cluster to its own store. */
    private static final String STANDALONE = "solo";

    private static final String SUFFIX = "_lease";

    private static final List<String> DEFINITION = List.of(
            "CREATE TABLE {table} (app VARCHAR(255) PRIMARY KEY, owner VARCHAR(36) NOT NULL, beat BIGINT NOT NULL){options}");

    /** A row, and since when it is known. */
    record Observation(String owner, long beat, long since) {}

    private final SqlDatabase database;
    private final String app;
    private final String table;
    private final TableSchema schema;
    private final BooleanSupplier mayRelay;
    private final Runnable onOtherOwner;
    private final TimeSource time;
    private final String self;
    private volatile @Nullable Observation other;
    private volatile boolean isOwner;
    private volatile long renewed;

    RelayLease(SqlDatabase database, OutboxSettings settings, TimeSource time) {
        this.database = database;
        this.app = settings.app();
        this.table = tableOf(settings);
        this.schema = schema(database, settings);
        this.mayRelay = settings.mayRelay();
        this.onOtherOwner = settings.onOtherOwner();
        this.self = settings.isStandalone()
                ? STANDALONE + RandomIds.uuid().substring(STANDALONE.length())
                : RandomIds.uuid();
        this.time = time;
    }

    static TableSchema schema(SqlDatabase database, OutboxSettings settings) {
        return new TableSchema(
                database, settings.mayCreateTables().test(database), tableOf(settings), List.of(DEFINITION));
    }

    static String tableOf(OutboxSettings settings) {
        return settings.table() + SUFFIX;
    }

    String tableName() {
        return table;
    }

    boolean isHeld() {
        return isOwner && time.since(renewed).compareTo(EXPIRY) < 0;
    }

    /** The row that the caller's transaction sees, which may be in another database. */
    Mono<Observation> ofCaller() {
        return CallerTransaction.query(
                        database,
                        "SELECT owner, beat FROM " + table + " WHERE app = :app",
                        Map.of("app", app),
                        row -> new Observation(row.text("owner"), row.number("beat"), time.nanoTime()))
                .flatMap(rows -> Mono.justOrEmpty(rows.stream().findFirst()));
    }

    /** Whether the row names this instance, or the owner that this instance has seen last. */
    boolean hasKnownOwner(Observation row) {
        Observation known = other;
        return row.owner().equals(self)
                || (known != null && !known.owner().isEmpty() && known.owner().equals(row.owner()));
    }

    /** Keeps the lease, or takes it if it is free. Creates the table if it is missing. To be called each second. */
    Mono<Void> renew() {
        return keepOrTake()
                .onErrorResume(
                        InvalidDataAccessResourceUsageException.class,
                        missing -> schema.initialize().then(keepOrTake()));
    }

    private Mono<Void> keepOrTake() {
        return Mono.defer(() -> {
            if (!mayRelay.getAsBoolean()) {
                return isOwner ? release() : Mono.<Void>empty();
            }
            long now = time.nanoTime();
            return database.update(
                            "UPDATE " + table + " SET beat = beat + 1 WHERE app = :app AND owner = :self",
                            Map.of("app", app, "self", self))
                    .flatMap(rows -> rows > 0 ? Mono.just(true) : take(now))
                    .doOnNext(taken -> {
                        renewed = now;
                        isOwner = taken;
                    })
                    .then();
        });
    }

    private Mono<Boolean> take(long now) {
        return database.query(
                        "SELECT owner, beat FROM " + table + " WHERE app = :app",
                        Map.of("app", app),
                        row -> new Observation(row.text("owner"), row.number("beat"), now))
                .flatMap(rows -> rows.isEmpty() ? create() : takeFrom(rows.get(0)));
    }

    private Mono<Boolean> create() {
        return database.update(
                        "INSERT INTO " + table + " (app, owner, beat) VALUES (:app, :self, 0)",
                        Map.of("app", app, "self", self))
                .thenReturn(true)
                // Another instance was faster.
                .onErrorReturn(DuplicateKeyException.class, false);
    }

    private Mono<Boolean> takeFrom(Observation current) {
        Observation known = other;
        if (known != null
                && known.owner().equals(current.owner())
                && known.beat() != current.beat()
                && !current.owner().isEmpty()) {
            onOtherOwner.run();
        }
        if (known == null || !known.owner().equals(current.owner()) || known.beat() != current.beat()) {
            known = current;
            other = current;
        }
        boolean displaces = current.owner().startsWith(STANDALONE) && !self.startsWith(STANDALONE);
        if (!current.owner().isEmpty()
                && !displaces
                && time.since(known.since()).compareTo(EXPIRY) < 0) {
            return Mono.just(false);
        }
        return database.update(
                        "UPDATE " + table
                                + " SET owner = :self, beat = beat + 1 WHERE app = :app AND owner = :owner AND beat = :beat",
                        Map.of("app", app, "self", self, "owner", current.owner(), "beat", current.beat()))
                .map(rows -> rows > 0);
    }

    /** Lets another instance take the lease at once. */
    Mono<Void> release() {
        return Mono.defer(() -> {
            isOwner = false;
            return database.update(
                            "UPDATE " + table + " SET owner = '' WHERE app = :app AND owner = :self",
                            Map.of("app", app, "self", self))
                    .then();
        });
    }
}
