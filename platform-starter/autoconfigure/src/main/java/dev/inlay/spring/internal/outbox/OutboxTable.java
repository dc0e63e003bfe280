package dev.inlay.spring.internal.outbox;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.encryption.Ciphertext;
import dev.inlay.internal.encryption.KeySource;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.encryption.UndecryptableException;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.spring.internal.report.UndeliveredMessages;
import dev.inlay.spring.internal.transaction.InnoDb;
import dev.inlay.spring.internal.transaction.InnoDb.Texts;
import dev.inlay.spring.internal.transaction.SideCalls;
import dev.inlay.spring.internal.transaction.SqlDatabase;
import dev.inlay.spring.internal.transaction.SqlDatabase.Row;
import dev.inlay.spring.internal.transaction.TableSchema;
import dev.inlay.spring.outbox.MissingTableException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The table with the events that wait to be published. Thread-safe. */
public final class OutboxTable {

    /** The number of events that are read at a time. */
    public static final int BATCH = 200;

    /** The size of the events that are read at a time. A larger event is read alone. */
    static final int BATCH_BYTES = 4 * 1024 * 1024;

    /** A full batch of events up to this size is within its limit. */
    private static final int SMALL_BYTES = BATCH_BYTES / BATCH;

    private static final String COLUMNS = "id, topic, message_key, content_type, metadata, data";

    private static final String SELECT_UNDELIVERED =
            "SELECT id, pubsub, topic, message_key, created_at, rejected, COALESCE(error, '') AS reason";

    private static final int MAX_ERROR_LENGTH = 1000;

    private static final List<String> DEFINITION =
            List.of("""
                CREATE TABLE {table} (
                    id {identity} PRIMARY KEY,
                    app VARCHAR(255) NOT NULL,
                    pubsub VARCHAR(255) NOT NULL,
                    topic VARCHAR(255) NOT NULL,
                    message_key VARCHAR(1000) NOT NULL,
                    content_type VARCHAR(255) NOT NULL,
                    metadata {text} NOT NULL,
                    data {bytes} NOT NULL,
                    created_at BIGINT NOT NULL,
                    rejected SMALLINT NOT NULL,
                    error VARCHAR(1000)
                ){options}\
                """, "CREATE INDEX {name}_next ON {table} (app, pubsub, rejected, id)");

    private static final TypeRef<Map<String, String>> METADATA = new TypeRef<>() {};
    private static final JsonCodec JSON = JsonCodec.standard();

    /**
     * What waits for a component.
     *
     * @param isRejected whether the broker did not accept these events for long
     */
    record Group(String pubsub, boolean isRejected, long events, Instant oldest) {}

    /**
     * Events in the order of their ids.
     *
     * @param last the id to go on behind if a limit has ended the batch, otherwise 0
     */
    record Batch(List<StoredEvent> events, long last) {

        boolean isFull() {
            return last != 0;
        }

        long bytes() {
            return events.stream()
                    .mapToLong(event -> event.request().data().length)
                    .sum();
        }
    }

    /** @param event null if it is not small, and so has not been read yet */
    private record Found(long id, long bytes, @Nullable StoredEvent event) {}

    private final SqlDatabase database;
    private final String app;
    private final String name;
    private final TableSchema schema;
    private final TableSchema leaseSchema;
    private final OutboxFloor floor;
    private final InnoDb innoDb;
    private final KeySource keys;

    OutboxTable(SqlDatabase database, OutboxSettings settings) {
        this.database = database;
        this.app = settings.app();
        this.name = settings.table();
        this.schema = new TableSchema(database, settings.mayCreateTables().test(database), name, List.of(DEFINITION));
        this.leaseSchema = RelayLease.schema(database, settings);
        this.floor = new OutboxFloor(database, name, app);
        this.innoDb = new InnoDb(database);
        this.keys = settings.keys();
    }

    public String name() {
        return name;
    }

    /** See {@link OutboxFloor#survey()}. */
    Mono<Void> survey() {
        return floor.survey();
    }

    Mono<Void> initialize() {
        return schema.initialize().onErrorResume(MissingTableException.class, this::withLeaseTable);
    }

    /** A migration with this table alone would let events be stored, but never published. */
    private <T> Mono<T> withLeaseTable(MissingTableException missing) {
        return leaseSchema
                .statements()
                .flatMap(statements -> Mono.error(new MissingTableException(missing, statements)));
    }

    public Mono<Boolean> exists() {
        return schema.exists();
    }

    /** Whether the table exists and has events for the component, rejected or not. */
    public Mono<Boolean> existsWith(String pubsub) {
        return schema.isSupported()
                .flatMap(isSupported -> isSupported ? exists() : Mono.just(false))
                .flatMap(exists -> exists ? hasEvents(pubsub) : Mono.just(false));
    }

    /** Adds an event in the caller's transaction. */
    Mono<Void> add(PublishRequest event, Instant now) {
        return addAll(List.of(event), now);
    }

    /** The same for several, with one statement. */
    Mono<Void> addAll(List<PublishRequest> events, Instant now) {
        return insertInTransaction(events, now, null).then();
    }

    /** The same if the transaction is in this place of PostgreSQL, which the result tells. */
    Mono<Boolean> addAllIn(OutboxPlace place, List<PublishRequest> events, Instant now) {
        return insertInTransaction(events, now, place).map(rows -> rows > 0);
    }

    /** Adds an event in a transaction of its own. */
    public Mono<Void> addAndCommit(PublishRequest event, Instant now) {
        return keys.use(keyring -> insert(List.of(event), now, null, keyring, database::update))
                .then();
    }

    private Mono<Long> insertInTransaction(List<PublishRequest> events, Instant now, @Nullable OutboxPlace place) {
        return keys.use(
                SideCalls.awaitingKeys(database),
                keyring -> insert(events, now, place, keyring, database::updateInTransaction));
    }

    /** Encrypted metadata are no JSON, so a relay that would take the ciphertext for the event fails to read the row, and leaves it. */
    private List<Object> row(PublishRequest event, Instant now, Keyring keyring) {
        String key = new BrokerMessage(event.topic(), event.data(), event.metadata()).key();
        return List.of(
                app,
                event.pubsub(),
                event.topic(),
                key == null ? "" : key,
                event.contentType(),
                new String(keyring.encrypt(JSON.encode(event.metadata())), StandardCharsets.UTF_8),
                keyring.encrypt(event.data()),
                now.toEpochMilli());
    }

    private Mono<Long> insert(
            List<PublishRequest> events,
            Instant now,
            @Nullable OutboxPlace place,
            Keyring keyring,
            BiFunction<String, Map<String, ?>, Mono<Long>> update) {
        Map<String, Object> values = new HashMap<>();
        StringJoiner rows = new StringJoiner(", ");
        for (PublishRequest event : events) {
            String parameter = "row" + values.size();
            values.put(parameter, row(event, now, keyring));
            rows.add("(:" + parameter + ", 0)");
        }
        String source = place == null
                ? " VALUES " + rows
                : " SELECT * FROM (VALUES " + rows + ") events WHERE " + place.condition(name, values);
        return schema.checkNotRefused()
                .then(update.apply(
                        "INSERT INTO " + name
                                + " (app, pubsub, topic, message_key, content_type, metadata, data, created_at, rejected)"
                                + source,
                        values))
                .onErrorResume(InvalidDataAccessResourceUsageException.class, schema::missing)
                .onErrorResume(MissingTableException.class, this::withLeaseTable);
    }

    /**
     * Reads the next events for a component, without those that wait for a rejected one with their key. An event of a
     * transaction that took long has a lower id than others that were published before.
     *
     * @param passed the id to start behind. Events whose key has others up to there have to wait
     * @param waiting the ids of events that have to wait, with their keys, whose other events have to wait, too
     */
    Mono<Batch> next(String pubsub, long passed, Map<Long, String> waiting) {
        Map<Long, String> snapshot = Map.copyOf(waiting);
        return innoDb.texts().flatMap(texts -> next(pubsub, passed, snapshot, texts));
    }

    private Mono<Batch> next(String pubsub, long passed, Map<Long, String> waiting, Texts texts) {
        Map<String, Object> values = new HashMap<>(Map.of("app", app, "pubsub", pubsub, "passed", passed));
        String aboveFloor = floor.condition(pubsub, values);
        StringBuilder sql =
                new StringBuilder(from(0)).append(aboveFloor).append(withoutKeysOf("rejected = 1" + aboveFloor, texts));
        if (passed > 0) {
            sql.append(withoutKeysOf("rejected = 0 AND id <= :passed" + aboveFloor, texts));
        }
        Set<String> keys = new HashSet<>(waiting.values());
        keys.remove("");
        if (!keys.isEmpty()) {
            sql.append(" AND ").append(texts.column("message_key")).append(" NOT IN (:keys)");
            values.put("keys", texts.values(keys));
        }
        if (!waiting.isEmpty()) {
            sql.append(" AND id NOT IN (:ids)");
            values.put("ids", waiting.keySet());
        }
        return read(pubsub, sql.toString(), values);
    }

    /** Looks at the newest rows of all components. The primary key finds them, however large a backlog is. */
    Mono<OutboxPoll.Sample> newest() {
        Map<String, Object> values = new HashMap<>(Map.of("app", app, "end", Long.MAX_VALUE));
        // For the upper bound, see OutboxFloor.
        String aboveFloor = floor.condition("", values);
        return database.product()
                .flatMap(product -> database.query(
                        "SELECT pubsub, relayed, COUNT(*) AS events, MAX(id) AS last_id FROM (SELECT id, pubsub, CASE WHEN app = :app"
                                + " AND rejected = 0 THEN 1 ELSE 0 END AS relayed FROM " + name + " WHERE id < :end"
                                + aboveFloor + " ORDER BY id DESC " + limit(product)
                                + ") newest GROUP BY pubsub, relayed",
                        values,
                        row -> new OutboxPoll.Rows(
                                row.text("pubsub"),
                                row.number("relayed") == 1,
                                row.number("events"),
                                row.number("last_id"))))
                .map(groups -> new OutboxPoll.Sample(
                        groups,
                        aboveFloor.isEmpty()
                                && groups.stream()
                                                .mapToLong(OutboxPoll.Rows::count)
                                                .sum()
                                        < BATCH));
    }

    /** Those of the keys for which an event waits that is not rejected. */
    public Mono<List<String>> keysWithEvents(String pubsub, List<String> keys) {
        Map<String, Object> values = new HashMap<>(Map.of("app", app, "pubsub", pubsub, "passed", 0L));
        return among("message_key", keys, from(0) + floor.condition(pubsub, values), values);
    }

    /** Those of the texts that some of the rows have in a column. */
    private Mono<List<String>> among(String column, List<String> wanted, String from, Map<String, Object> values) {
        return innoDb.texts().flatMap(texts -> {
            Map<String, Object> all = new HashMap<>(values);
            all.put("wanted", texts.values(wanted));
            String text = texts.column(column);
            return database.query(
                    "SELECT DISTINCT " + text + " AS found" + from + " AND " + text + " IN (:wanted)",
                    all,
                    row -> texts.read(row.text("found")));
        });
    }

    /** Whether any event waits, rejected or not. */
    public Mono<Boolean> hasEvents(String pubsub) {
        Map<String, Object> values = new HashMap<>(Map.of("app", app, "pubsub", pubsub));
        return database.query(
                        "SELECT COUNT(*) AS events" + fromAll(pubsub, values), values, row -> row.number("events"))
                .map(counts -> counts.get(0) > 0);
    }

    /** Those of the topics for which an event waits, rejected or not. */
    public Mono<List<String>> topicsWithEvents(String pubsub, List<String> topics) {
        Map<String, Object> values = new HashMap<>(Map.of("app", app, "pubsub", pubsub));
        return among("topic", topics, fromAll(pubsub, values), values);
    }

    /** Reads events that are rejected. */
    Mono<Batch> rejected(String pubsub, long passed) {
        return read(pubsub, from(1), Map.of("app", app, "pubsub", pubsub, "passed", passed));
    }

    /** With a floor, each value of {@code rejected} gets a scan of its own, because the index has that column before the id. */
    private String fromAll(String pubsub, Map<String, Object> values) {
        String all = " FROM " + name + " WHERE app = :app AND pubsub = :pubsub";
        String aboveFloor = floor.condition(pubsub, values);
        return aboveFloor.isEmpty()
                ? all
                : Stream.of(0, 1, 2)
                        .map(rejected -> "SELECT topic" + all + " AND rejected = " + rejected + aboveFloor)
                        .collect(Collectors.joining(" UNION ALL ", " FROM (", ") waiting WHERE TRUE"));
    }

    private String from(int rejected) {
        return " FROM " + name + " WHERE app = :app AND pubsub = :pubsub AND rejected = " + rejected
                + " AND id > :passed";
    }

    private String withoutKeysOf(String others, Texts texts) {
        String key = texts.column("message_key");
        return " AND " + key + " NOT IN (SELECT " + key + " FROM " + name
                + " WHERE app = :app AND pubsub = :pubsub AND " + others + " AND " + key + " <> " + texts.empty() + ")";
    }

    /** Of large events it reads the sizes first, because a driver may load a whole result before it returns a row. */
    private Mono<Batch> read(String pubsub, String from, Map<String, ?> values) {
        return keys.use(keyring -> read(pubsub, from, values, keyring));
    }

    private Mono<Batch> read(String pubsub, String from, Map<String, ?> values, Keyring keyring) {
        return database.product()
                .flatMap(product ->
                        database.query(selectSmall(product) + from + " ORDER BY id " + limit(product), values, row -> {
                            long bytes = row.number("bytes");
                            return new Found(
                                    row.number("id"), bytes, bytes <= SMALL_BYTES ? event(pubsub, row, keyring) : null);
                        }))
                .flatMap(found -> load(pubsub, found, keyring));
    }

    private static String selectSmall(String product) {
        String ifSmall = ", CASE WHEN " + size(product) + " <= " + SMALL_BYTES;
        return "SELECT id, " + size(product) + " AS bytes, topic, message_key, content_type" + ifSmall
                + " THEN metadata END AS metadata" + ifSmall + " THEN data END AS data";
    }

    private Mono<Batch> load(String pubsub, List<Found> found, Keyring keyring) {
        List<Long> ids = new ArrayList<>();
        List<StoredEvent> small = new ArrayList<>();
        long bytes = 0;
        for (Found each : found) {
            bytes += each.bytes();
            if (bytes > BATCH_BYTES && !ids.isEmpty()) {
                break;
            }
            ids.add(each.id());
            StoredEvent event = each.event();
            if (event != null) {
                small.add(event);
            }
        }
        long last = ids.size() < found.size() || ids.size() == BATCH ? ids.get(ids.size() - 1) : 0;
        if (small.size() == ids.size()) {
            return Mono.just(new Batch(small, last));
        }
        return database.query(
                        "SELECT " + COLUMNS + " FROM " + name + " WHERE id IN (:ids) ORDER BY id",
                        Map.of("ids", ids),
                        row -> event(pubsub, row, keyring))
                .map(events -> new Batch(events, last));
    }

    /** Other databases, whose tables the application has created, do not agree on a function. */
    private static String size(String product) {
        return product.matches("(?i)postgresql|mysql|mariadb|h2") ? "OCTET_LENGTH(data) + OCTET_LENGTH(metadata)" : "0";
    }

    /** MySQL and old versions of MariaDB do not know the words of the standard. */
    private static String limit(String product) {
        return product.matches("(?i)mysql|mariadb")
                ? "LIMIT " + BATCH
                : "OFFSET 0 ROWS FETCH NEXT " + BATCH + " ROWS ONLY";
    }

    /** A row without its key fails like an event that the broker does not accept, and so holds up only those with its message key. */
    private static StoredEvent event(String pubsub, Row row, Keyring keyring) {
        try {
            return decrypted(pubsub, row, keyring);
        } catch (UndecryptableException e) {
            PublishRequest unknown =
                    new PublishRequest(pubsub, row.text("topic"), new byte[0], "", Map.of(), MessageHeaders.empty());
            return new StoredEvent(row.number("id"), row.text("message_key"), unknown, e);
        }
    }

    /** The metadata tell whether a row is encrypted, because plain data can have any form. */
    private static StoredEvent decrypted(String pubsub, Row row, Keyring keyring) {
        byte[] stored = row.text("metadata").getBytes(StandardCharsets.UTF_8);
        boolean isEncrypted = Ciphertext.withFingerprint(stored) != null;
        Map<String, String> metadata = Objects.requireNonNull(JSON.decode(keyring.decrypt(stored), METADATA.type()));
        MessageHeaders.Builder trace = MessageHeaders.builder();
        for (String header : List.of("traceparent", "tracestate")) {
            String value = metadata.get(header);
            if (value != null) {
                trace.add(header, value);
            }
        }
        return new StoredEvent(
                row.number("id"),
                row.text("message_key"),
                new PublishRequest(
                        pubsub,
                        row.text("topic"),
                        isEncrypted ? keyring.decrypt(row.bytes("data")) : row.bytes("data"),
                        row.text("content_type"),
                        metadata,
                        trace.build()));
    }

    Mono<Void> delete(Collection<Long> ids) {
        List<Long> keys = List.copyOf(ids);
        return innoDb.isUsed()
                .flatMap(isInnoDb -> isInnoDb
                        ? innoDb.delete(name, "id", keys, "", Map.of())
                        : database.update("DELETE FROM " + name + " WHERE id IN (:ids)", Map.of("ids", keys)))
                .then();
    }

    /** Keeps an event, but {@link #next} does not return it any more, nor those with its key. */
    Mono<Void> reject(long id, String error) {
        return mark(id, 1, error);
    }

    /** Keeps an event that is not tried again and blocks no other. Every release counts it as rejected, and otherwise leaves it alone. */
    Mono<Void> keepAsDeadLetter(long id, String error) {
        return mark(id, 2, error);
    }

    private Mono<Void> mark(long id, int rejected, String error) {
        return keys.use(keyring -> database.update(
                        "UPDATE " + name + " SET rejected = " + rejected + ", error = :error WHERE id = :id",
                        Map.of("id", id, "error", storedError(error, keyring))))
                .then();
    }

    /** An error can quote the event. Its ciphertext has to fit the same column. */
    private static String storedError(String error, Keyring keyring) {
        String text = error.substring(0, Math.min(error.length(), MAX_ERROR_LENGTH));
        String stored = keyring.encrypt(text);
        return stored.length() <= MAX_ERROR_LENGTH
                ? stored
                : storedError(text.substring(0, text.length() * 2 / 3), keyring);
    }

    /** The oldest rejected events and dead letters of a component. */
    Flux<UndeliveredMessages.Message> undelivered(String pubsub) {
        return database.product()
                .flatMapMany(product -> Flux.just(1, 2)
                        .concatMap(rejected -> database.query(
                                SELECT_UNDELIVERED + from(rejected) + " ORDER BY id " + limit(product),
                                Map.of("app", app, "pubsub", pubsub, "passed", 0L),
                                RejectedRows::message)))
                .concatMapIterable(rows -> rows)
                .concatMap(message -> keys.use(keyring -> Mono.just(RejectedRows.readable(message, keyring))));
    }

    /** Empty unless the row is a rejected event or a dead letter. */
    Mono<UndeliveredMessages.Message> findUndelivered(long id) {
        return database.query(
                        SELECT_UNDELIVERED + " FROM " + name + " WHERE id = :id AND app = :app AND rejected <> 0",
                        Map.of("id", id, "app", app),
                        RejectedRows::message)
                .flatMapIterable(rows -> rows)
                .next();
    }

    Mono<Long> redeliverDeadLetter(long id) {
        return database.update(
                "UPDATE " + name + " SET rejected = 0 WHERE id = :id AND app = :app AND rejected = 2",
                Map.of("id", id, "app", app));
    }

    Mono<Long> deleteRejected(long id) {
        return database.update(
                "DELETE FROM " + name + " WHERE id = :id AND app = :app AND rejected <> 0",
                Map.of("id", id, "app", app));
    }

    Mono<List<Group>> count() {
        Map<String, Object> values = new HashMap<>(Map.of("app", app));

        return database.query(
                "SELECT pubsub, rejected, COUNT(*) AS events, MIN(created_at) AS oldest FROM " + floor.rows(values)
                        + " WHERE app = :app GROUP BY pubsub, rejected",
                values,
                row -> new Group(
                        row.text("pubsub"),
                        row.number("rejected") != 0,
                        row.number("events"),
                        Instant.ofEpochMilli(row.number("oldest"))));
    }
}
