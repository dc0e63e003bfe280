package dev.inlay.spring.internal.inbox;

import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.text.Sha256;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.spring.internal.transaction.CallerTransaction;
import dev.inlay.spring.internal.transaction.DatabaseService;
import dev.inlay.spring.internal.transaction.RowExpiry;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.spring.internal.transaction.TableSchema;
import dev.inlay.spring.outbox.MissingTableException;
import dev.inlay.spring.outbox.UnsupportedDatabaseException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.util.StringUtils;
import reactor.core.publisher.Mono;

/** The table with the ids of the events that were handled. Thread-safe. */
public final class InboxTable implements DatabaseService {

    private static final Logger LOG = LoggerFactory.getLogger(InboxTable.class);

    private static final List<String> DEFINITION = List.of(
            "CREATE TABLE {table} (app VARCHAR(255) NOT NULL, id VARCHAR(500) NOT NULL, handled_at BIGINT NOT NULL,"
                    + " PRIMARY KEY (app, id)){options}",
            "CREATE INDEX {name}_age ON {table} (app, handled_at)");

    /** A longer id is recorded by its hash. MySQL may cut it without an error, and every database cuts its trailing spaces. */
    private static final int MAX_ID_LENGTH = 500;

    private final SqlDatabase database;
    private final String app;
    private final String name;

    private final TimeSource time;
    private final TableSchema schema;
    private final RowExpiry expiry;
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

        this.time = time;
        this.schema = new TableSchema(database, mayCreate, name, List.of(DEFINITION));
        this.expiry = new RowExpiry(database, schema, new RowExpiry.Rows(name, "handled_at", app), retention, time);
    }

    /** Adds an id in the caller's transaction, to the table of its database; false if it is there already. */
    public static Mono<Boolean> add(String id, List<InboxTable> tables) {
        return ofTransaction(id, tables).flatMap(table -> table.add(id));
    }

    /** The same for an event, whose id is unique for its source only. One without an id cannot be recognized, and is always new. */
    public static Mono<Boolean> add(CloudEvent<?> event, List<InboxTable> tables) {
        String id = event.source() + "/" + event.id();
        return StringUtils.hasLength(event.id())
                ? ofTransaction(id, tables).flatMap(table -> table.add(id, topicOf(event)))
                : ofTransaction(id, tables).map(table -> {
                    if (!table.hasWarned.getAndSet(true)) {
                        LOG.warn(
                                "The inbox cannot recognize the duplicates of an event without an id (cure: an id from its publisher, or firstTime with an id from its data)");
                    }
                    return true;
                });
    }

    private static String topicOf(CloudEvent<?> event) {
        return Stream.of("pubsubname", "topic", DeadLetterMetadata.TOPIC_ATTRIBUTE)
                .map(attribute -> String.valueOf(event.extensions().get(attribute)))
                .collect(Collectors.joining("\n"));
    }

    /**
     * An event has a row for its id and one for each of its topics. A row for the id alone is from a release that did not record topics,
     * or from {@link #add(String, List)}, and counts for every topic.
     */
    private Mono<Boolean> add(String id, String topic) {
        String prefix = "inlay:topic:" + Sha256.hex(id);
        String ofTopic = prefix + Sha256.hex(topic).substring(0, 16);
        return add(id).flatMap(isNew -> isNew ? Mono.just(true) : hasTopics(prefix))
                .flatMap(mayBeNew -> mayBeNew ? insert(ofTopic) : Mono.just(false));
    }

    private Mono<Boolean> hasTopics(String prefix) {
        return database.product()
                .flatMap(product -> CallerTransaction.query(
                                database,
                                "SELECT id FROM " + name + " WHERE app = :app AND id > :low AND id < :high"
                                        // The snapshot may lack the row.
                                        + (SqlProduct.MYSQL.hasName(product) ? " LOCK IN SHARE MODE" : ""),
                                Map.of("app", app, "low", prefix, "high", prefix + "g"),
                                row -> row.text("id"))
                        .map(ids -> !ids.isEmpty()));
    }

    private static Mono<InboxTable> ofTransaction(String id, List<InboxTable> tables) {
        return CallerTransaction.choose(tables, table -> table.database, table -> table.isMissing)
                .switchIfEmpty(Mono.error(() -> new IllegalStateException("the inbox was asked for the event '" + id
                        + "' outside of a transaction (cure: @Transactional at the method that handles the event)")));
    }

    private Mono<Boolean> add(String id) {
        if (id.codePointCount(0, id.length()) > MAX_ID_LENGTH) {
            return insert(hashOf(id));
        }
        return insert(id)
                .flatMap(isNew -> isNew
                        ? Mono.just(true)
                        : database.product()
                                .flatMap(product ->
                                        SqlProduct.MYSQL.hasName(product) ? addIfOnlySimilar(id) : Mono.just(false)));
    }

    private Mono<Boolean> insert(String id) {
        return Mono.defer(() -> schema.insertIfAbsent(
                "INSERT INTO " + name + " (app, id, handled_at) VALUES (:app, :id, :now)", values(id)));
    }

    private Map<String, Object> values(String id) {
        return Map.of("app", app, "id", id, "now", time.now().toEpochMilli());
    }

    /**
     * A collation of MySQL takes different ids for one, such as those with trailing spaces. The first of them has the row, and each other
     * one is recorded by its hash. Only that row leads to the hashes, so it must not expire before them.
     */
    private Mono<Boolean> addIfOnlySimilar(String id) {
        String ofId = " WHERE app = :app AND id = :id";
        // The snapshot may lack the row. The insert has taken this lock already.
        String query = "SELECT id FROM " + name + ofId + " LOCK IN SHARE MODE";
        String keep = "UPDATE " + name + " SET handled_at = GREATEST(handled_at, :now)" + ofId;
        return CallerTransaction.query(database, query, values(id), row -> row.text("id"))
                // No row has the id if the server has changed it, outside of strict mode.
                .flatMap(stored -> stored.isEmpty() || stored.contains(id)
                        ? Mono.just(false)
                        : insert(hashOf(id))
                                .delayUntil(isNew ->
                                        isNew ? database.updateInTransaction(keep, values(id)) : Mono.empty()));
    }

    private static String hashOf(String id) {
        return "inlay:sha256:" + Sha256.hex(id);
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
                .then(Mono.fromRunnable(expiry::start));
    }

    public Mono<Void> deleteOld() {
        return expiry.deleteOld();
    }

    @Override
    public Mono<Void> stop() {
        return Mono.fromRunnable(expiry::stop);
    }
}
