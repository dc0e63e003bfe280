package dev.inlay.component.mysql.internal;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.concurrent.RolledBackException;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.internal.pubsub.sql.BrokerSettings;
import dev.inlay.internal.pubsub.sql.GroupRows;
import dev.inlay.internal.pubsub.sql.MessageOutcomes;
import dev.inlay.internal.pubsub.sql.MessageStore;
import dev.inlay.internal.pubsub.sql.NewMessage;
import dev.inlay.internal.pubsub.sql.SqlBroker;
import dev.inlay.internal.pubsub.sql.TakenMessages;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** The messages in MySQL or MariaDB, which have no notifications: each instance polls with one statement for all of its groups. */
final class MySqlMessages implements MessageStore {

    private static final String NOW = MySqlProbes.NOW;

    private static final int PAGE_MESSAGES = 100;
    private static final int PAGE_BYTES = 1 << 20;
    private static final int EXPIRY_ROWS = 1_000;

    private final ServerAccess server;
    private final Database database;
    private final MessageSchema schema;
    private final GroupRows groupRows;
    private final MessageTaker taker;
    private final MessageWriter writer;
    private final TimeSource time;
    private final Duration pollInterval;
    private volatile @Nullable Readers readers;

    MySqlMessages(
            ServerAccess server, MessageSchema schema, JsonCodec json, BrokerSettings settings, Duration pollInterval) {
        this.server = server;
        this.database = server.database();
        this.schema = schema;
        this.groupRows = new GroupRows(schema.groups(), schema.messages(), "on duplicate key update name = name");
        this.taker = new MessageTaker(schema, json, settings.lease());
        this.writer = new MessageWriter(schema);
        this.time = settings.time();
        this.pollInterval = pollInterval;
    }

    @Override
    public Mono<Void> migrate() {
        return server.migrate(schema.format(), schema.tables());
    }

    @Override
    public Disposable watch(Readers local) {
        readers = local;
        return SqlBroker.every(pollInterval, Mono.defer(() -> poll(local)), time.uncontrolled());
    }

    private Mono<Void> poll(Readers local) {
        String due = local.groups().stream()
                .map(group -> "(select group_id from " + schema.messagesBy("by_due") + " where group_id = " + group
                        + " and due_at <= " + NOW + " limit 1)")
                .collect(Collectors.joining(" union all "));
        if (due.isEmpty()) {
            return Mono.empty();
        }
        // A read-only server is no longer the one that gets the messages.
        String query = due + " union all (select -1 from dual where not " + MySqlProbes.IS_WRITABLE + ")";
        return database.read(session -> {
                    List<Integer> groups = session.query(query, row -> row.require(0, Integer.class));
                    if (groups.contains(-1)) {
                        throw MySqlProbes.readOnly();
                    }
                    return groups;
                })
                .doOnNext(groups -> local.wake(groups::contains))
                .then();
    }

    @Override
    public Mono<Integer> group(String topic, String name) {
        return database.run(0, session -> {
            MySqlKeys.checkLength("the name of the topic", topic, MessageSchema.MAX_NAME_BYTES);
            MySqlKeys.checkLength("the name of the consumer group", name, MessageSchema.MAX_NAME_BYTES);
            return groupRows.group(session, topic, name);
        });
    }

    @Override
    public Mono<Void> reserve(String topic) {
        return database.run(0, session -> {
                    MySqlKeys.checkLength("the name of the topic", topic, MessageSchema.MAX_NAME_BYTES);
                    return groupRows.reserve(session, topic);
                })
                .then();
    }

    private String idOfGroup() {
        return "select id from " + schema.groups() + " where topic = ? and name = ?";
    }

    /** The subscriptions of this instance do not wait for the next poll. */
    @Override
    public Mono<Void> insert(List<NewMessage> messages) {
        long bytes = messages.stream().mapToLong(NewMessage::size).sum();
        return database.run(bytes, session -> writer.insert(session, messages))
                // One message may be too large.
                .onErrorMap(
                        MySqlException.class,
                        failure -> failure.isRetryable() ? failure : new RolledBackException(failure))
                .doOnNext(groups -> {
                    Readers local = readers;
                    if (local != null) {
                        local.wake(groups::contains);
                    }
                })
                .then();
    }

    @Override
    public Mono<Void> insert(int group, List<NewMessage> messages) {
        long bytes = messages.stream().mapToLong(NewMessage::size).sum();
        return database.run(bytes, session -> writer.insert(session, group, messages))
                .then();
    }

    @Override
    public Mono<Collection<TakenMessages>> take(
            int group, String topic, String name, int limit, int messages, long bytes) {
        return database.transaction(0, session -> taker.take(session, group, topic, name, limit, messages, bytes));
    }

    @Override
    public Mono<Void> settle(List<MessageOutcomes> settlements) {
        return database.transaction(0, session -> writer.settle(session, settlements))
                .then();
    }

    private String ofGroup() {
        return " from " + schema.messages() + " where group_id = (" + idOfGroup()
                + ") and (expires_at is null or expires_at > " + NOW + ")";
    }

    @Override
    public Mono<Long> count(String topic, String group) {
        return usage(topic, group).map(Usage::messages);
    }

    @Override
    public Mono<Usage> usage(String topic, String group) {
        return database.read(session -> session.queryFirst(
                "select count(*), coalesce(sum(bytes), 0)" + ofGroup(),
                row -> new Usage(row.require(0, Long.class), row.require(1, Long.class)),
                topic,
                group));
    }

    @Override
    public Mono<List<Waiting>> page(String topic, String group, long after, int limit) {
        return database.read(session -> {
            List<Long> ids = new ArrayList<>();
            long[] bytes = {0};
            session.queryWhile(
                    "select id, bytes" + ofGroup() + " and id > ? order by id limit " + Math.min(limit, PAGE_MESSAGES),
                    row -> {
                        ids.add(row.require(0, Long.class));
                        bytes[0] += row.require(1, Long.class);
                        return bytes[0] < PAGE_BYTES;
                    },
                    topic,
                    group,
                    after);
            return ids.isEmpty()
                    ? List.of()
                    : session.query(
                            "select id, metadata, data from " + schema.messages() + MessageSchema.withIds(ids)
                                    + " order by id",
                            row -> new Waiting(row.require(0, Long.class), taker.message(topic, row, 1)));
        });
    }

    @Override
    public Mono<Void> expire() {
        return database.run(0, session -> writer.expire(session, EXPIRY_ROWS))
                .repeat()
                .takeUntil(deleted -> deleted < EXPIRY_ROWS)
                .then();
    }

    @Override
    public boolean isUnavailable(Throwable failure) {
        return failure instanceof MySqlException known && known.isRetryable();
    }
}
