package dev.inlay.spring.outbox;

import dev.inlay.annotation.InternalApi;
import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.util.StringUtils;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The table with the ids of the events that were handled. Thread-safe. */
@InternalApi
public final class InboxTable implements DatabaseService {

    private static final Logger LOG = LoggerFactory.getLogger(InboxTable.class);

    private static final Duration CLEANUP_INTERVAL = Duration.ofHours(1);
    private static final long MINUTE = Duration.ofMinutes(1).toMillis();

    private static final List<String> DEFINITION = List.of(
            "CREATE TABLE {table} (app VARCHAR(255) NOT NULL, id VARCHAR(500) NOT NULL, handled_at BIGINT NOT NULL,"
                    + " PRIMARY KEY (app, id)){options}",
            "CREATE INDEX {name}_age ON {table} (app, handled_at)");

    private final SqlDatabase database;
    private final String app;
    private final String name;
    private final Duration retention;
    private final TimeSource time;
    private final Schema schema;
    private final Disposable.Swap cleanup = Disposables.swap();
    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private volatile boolean isMissing;

    /**
     * @param app the id of the application. Others may use the same table
     * @param retention the time after which an id is deleted
     */
    public InboxTable(
            SqlDatabase database, String app, String name, boolean mayCreate, Duration retention, TimeSource time) {
        this.database = database;
        this.app = app;
        this.name = name;
        this.retention = retention;
        this.time = time;
        this.schema = new Schema(database, mayCreate, name, List.of(DEFINITION));
    }

    /** Adds an id in the caller's transaction, to the table of its database; false if it is there already. */
    static Mono<Boolean> add(String id, List<InboxTable> tables) {
        return ofTransaction(id, tables).flatMap(table -> table.add(id));
    }

    /** The same for an event, whose id is unique for its source only. One without an id cannot be recognized, and is always new. */
    static Mono<Boolean> add(CloudEvent<?> event, List<InboxTable> tables) {
        String id = event.source() + "/" + event.id();
        return StringUtils.hasLength(event.id())
                ? add(id, tables)
                : ofTransaction(id, tables).map(table -> {
                    if (!table.hasWarned.getAndSet(true)) {
                        LOG.warn(
                                "The inbox cannot recognize the duplicates of an event without an id (cure: an id from its publisher, or firstTime with an id from its data)");
                    }
                    return true;
                });
    }

    private static Mono<InboxTable> ofTransaction(String id, List<InboxTable> tables) {
        return CallerTransaction.choose(tables, table -> table.database, table -> table.isMissing)
                .switchIfEmpty(Mono.error(() -> new IllegalStateException("the inbox was asked for the event '" + id
                        + "' outside of a transaction (cure: @Transactional at the method that handles the event)")));
    }

    private Mono<Boolean> add(String id) {
        return schema.checkNotRefused()
                .then(database.product())
                .flatMap(product -> database.updateInTransaction(
                        insert(product),
                        Map.of("app", app, "id", id, "now", time.now().toEpochMilli())))
                .map(rows -> rows > 0)
                .onErrorReturn(DuplicateKeyException.class, false)
                .onErrorResume(InvalidDataAccessResourceUsageException.class, schema::missing);
    }

    /** In PostgreSQL, a duplicate key would end the transaction. */
    private String insert(String product) {
        String insert = "INSERT INTO " + name + " (app, id, handled_at) VALUES (:app, :id, :now)";
        return product.equalsIgnoreCase("postgresql") ? insert + " ON CONFLICT DO NOTHING" : insert;
    }

    @Override
    public Mono<Void> start() {
        return schema.initialize()
                .onErrorResume(error -> {
                    isMissing = error instanceof MissingTableException || error instanceof UnsupportedDatabaseException;
                    if (error instanceof NewerFormatException) {
                        return Mono.error(error);
                    } else if (!database.isPrimary()) {
                        return Mono.empty();
                    } else if (error instanceof UnsupportedDatabaseException) {
                        return Mono.error(error);
                    }
                    LOG.warn("The inbox cannot be used: {}", ErrorMessages.of(error));
                    return Mono.empty();
                })
                .then(Mono.fromRunnable(() -> cleanup.update(Flux.interval(CLEANUP_INTERVAL, time.scheduler())
                        .onBackpressureDrop()
                        .concatMap(tick -> deleteOld(), 0)
                        .subscribe())));
    }

    Mono<Void> deleteOld() {
        // The version is not known yet if the database was unavailable at the start.
        return schema.initialize()
                .then(Mono.defer(this::deleteOldest))
                .expand(deleted -> deleted == 0 ? Mono.empty() : deleteOldest())
                .doOnError(error -> LOG.debug("Old ids in {} were not deleted", name, error))
                .onErrorComplete()
                .then();
    }

    /** The ids of a minute: the time for a statement is limited, and after a long stop there are many. */
    private Mono<Long> deleteOldest() {
        long limit = time.now().minus(retention).toEpochMilli();
        return database.query(
                        "SELECT COALESCE(MIN(handled_at), 0) AS oldest FROM " + name + " WHERE app = :app",
                        Map.of("app", app),
                        row -> row.number("oldest"))
                .flatMap(oldest -> database.update(
                        "DELETE FROM " + name + " WHERE app = :app AND handled_at < :time",
                        Map.of("app", app, "time", Math.min(limit, oldest.get(0) + MINUTE))));
    }

    @Override
    public Mono<Void> stop() {
        return Mono.fromRunnable(cleanup::dispose);
    }
}
