package dev.inlay.component.postgres.internal;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.internal.pubsub.sql.BrokerSettings;
import dev.inlay.internal.pubsub.sql.GroupChangedException;
import dev.inlay.internal.pubsub.sql.GroupRows;
import dev.inlay.internal.pubsub.sql.MessageOutcomes;
import dev.inlay.internal.pubsub.sql.MessageStore;
import dev.inlay.internal.pubsub.sql.NewMessage;
import dev.inlay.internal.pubsub.sql.SqlBroker;
import dev.inlay.internal.pubsub.sql.TakenMessages;
import dev.inlay.internal.pubsub.sql.TakenMessages.Entry;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.VacuumSettings;
import dev.inlay.internal.sql.VacuumWatch;
import dev.inlay.internal.text.Sha256;
import dev.inlay.internal.time.Sessions;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.time.TimeSource;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * The messages in PostgreSQL. Publishers wake the members by notifications, which all subscriptions get on one connection. A notification
 * can be lost with that connection.
 */
final class MessageTable implements MessageStore {

    private static final int MAX_COLLISIONS = 3;
    private static final Duration FIRST_RECONNECT = Duration.ofMillis(200);
    private static final Duration MAX_RECONNECT = Duration.ofSeconds(1);

    /**
     * The tables are empty most of the time, and then full: statistics say nothing about them, and the right plan always uses the
     * indexes.
     */
    private static final Map<String, String> PLANS = Map.of(
            "enable_seqscan", "off",
            "enable_bitmapscan", "off",
            "enable_hashjoin", "off",
            "enable_mergejoin", "off",
            "enable_sort", "off",
            "jit", "off");

    private final Server server;
    private final BrokerSchema schema;
    private final Database database;
    private final MessageStatements sql;
    private final GroupRows groups;
    private final MessageFloors floors;
    private final JsonCodec json;
    private final Duration lease;
    private final TimeSource time;

    MessageTable(Server server, BrokerSchema schema, JsonCodec json, BrokerSettings settings) {
        this.server = server;
        this.schema = schema;
        this.database = server.database(PLANS);
        this.sql = MessageStatements.of(schema);
        this.groups = new GroupRows(
                schema.groups(), schema.messages(), "on conflict (topic, name) do update set name = excluded.name");
        this.floors = new MessageFloors(database, schema.messages());
        this.json = json;
        this.lease = settings.lease();
        this.time = settings.time();
    }

    @Override
    public Mono<Void> migrate() {
        return server.migrate(schema.format(), schema.tables())
                .then(VacuumSettings.apply(server.database(Map.of())::update, schema.messages()));
    }

    @Override
    public Disposable watch(Readers readers) {
        return Disposables.composite(
                Sessions.keepOpen(listen(readers), FIRST_RECONNECT, MAX_RECONNECT, time)
                        .subscribe(),
                SqlBroker.every(VacuumWatch.INTERVAL, Mono.defer(() -> floors.survey(readers.groups())), time));
    }

    /** Wakes the readers of the groups in each notification; all of them when one can have been lost. */
    private Mono<Void> listen(Readers readers) {
        Runnable wakeAll = () -> readers.wake(group -> true);
        return server.listen(schema.channel(), wakeAll)
                .doOnNext(woken -> {
                    List<String> numbers = List.of(woken.split(","));
                    readers.wake(group -> woken.isEmpty() || numbers.contains(Integer.toString(group)));
                })
                .then()
                .doOnTerminate(wakeAll);
    }

    @Override
    public boolean isUnavailable(Throwable failure) {
        return failure instanceof DatabaseException known && known.isUnavailable();
    }

    @Override
    public Mono<Integer> group(String topic, String name) {
        return database.run(0, session -> groups.group(session, topic, name));
    }

    @Override
    public Mono<Void> reserve(String topic) {
        return database.run(0, session -> groups.reserve(session, topic)).then();
    }

    @Override
    public Mono<Void> insert(List<NewMessage> messages) {
        return database.update(
                        sql.insert(),
                        column(messages, NewMessage::topic, String[]::new),
                        column(messages, NewMessage::lane, Integer[]::new),
                        column(messages, NewMessage::timeToLive, Double[]::new),
                        column(messages, NewMessage::metadata, String[]::new),
                        column(messages, NewMessage::data, byte[][]::new))
                .then();
    }

    @Override
    public Mono<Void> insert(int group, List<NewMessage> messages) {
        return database.update(
                        sql.insertForGroup(),
                        group,
                        column(messages, NewMessage::lane, Integer[]::new),
                        column(messages, NewMessage::timeToLive, Double[]::new),
                        column(messages, NewMessage::metadata, String[]::new),
                        column(messages, NewMessage::data, byte[][]::new))
                .then();
    }

    @Override
    public Mono<Collection<TakenMessages>> take(
            int group, String topic, String name, int limit, int messages, long bytes) {
        List<Object> parameters = new ArrayList<>(List.of(
                group, limit, seconds(lease), ThreadLocalRandom.current().nextInt(), messages, bytes, topic, name));
        String statement = sql.take();
        MessageFloors.Floor floor = floors.of(group);
        if (floor != null) {
            statement = floor.isShort() ? sql.takeOfShortBacklog() : sql.takeAboveFloors();
            parameters.addAll(List.of(floor.server(), floor.withoutLane(), floor.withLane(), floor.due()));
        }
        return database.query(statement, row -> taken(topic, name, row), parameters.toArray())
                // Two members want the same lane at the same time. This happens only if its messages were committed in
                // another order.
                .retryWhen(Retry.max(MAX_COLLISIONS).filter(MessageTable::isCollision))
                .map(rows -> runs(group, rows));
    }

    private TakenRow taken(String topic, String group, Row row) {
        Long first = row.get(0, Long.class);
        if (first == null) {
            throw new GroupChangedException(topic, group);
        }
        return new TakenRow(first, row.require(2, Integer.class), entry(topic, row));
    }

    private Entry entry(String topic, Row row) {
        BrokerMessage message = message(topic, row, 4);
        return new Entry(row.require(1, Long.class), row.require(3, Boolean.class), message, digest(message.data()));
    }

    private static long digest(byte[] data) {
        return ByteBuffer.wrap(Sha256.digest().digest(data)).getLong();
    }

    private record TakenRow(long first, int attempts, Entry entry) {}

    private static Collection<TakenMessages> runs(int group, List<TakenRow> rows) {
        Map<Long, TakenMessages> runs = new LinkedHashMap<>();
        rows.stream()
                .sorted(Comparator.comparingLong(row -> row.entry().id()))
                .forEach(row -> runs.computeIfAbsent(
                                row.first(), first -> new TakenMessages(group, row.attempts(), new ArrayList<>()))
                        .entries()
                        .add(row.entry()));
        return runs.values();
    }

    private static boolean isCollision(Throwable error) {
        return error instanceof DatabaseException known && known.has(DatabaseException.NOT_UNIQUE);
    }

    @Override
    public Mono<Void> settle(List<MessageOutcomes> settlements) {
        List<Settled> done = settlements.stream()
                .flatMap(each -> IntStream.range(0, each.done()).mapToObj(index -> Settled.of(each, index)))
                .toList();
        List<Settled> later = settlements.stream()
                .filter(each -> each.nextAfter() != null)
                .map(each -> Settled.of(each, each.done()))
                .toList();
        Mono<Void> delete = change(sql.delete(), done);
        Mono<Void> postpone = change(sql.postpone(), later);
        // After a collision they can be taken earlier, or when their leases end.
        return delete.then(postpone.onErrorResume(MessageTable::isCollision, error -> Mono.empty()));
    }

    /** A message, which is only changed if its number of attempts is still the same. */
    private record Settled(int group, long id, int attempts, long digest, double pause) {

        static Settled of(MessageOutcomes settlement, int index) {
            TakenMessages run = settlement.run();
            Duration pause = settlement.nextAfter();
            Entry entry = run.entries().get(index);
            return new Settled(
                    run.group(),
                    entry.id(),
                    run.attempt(index),
                    entry.fingerprint(),
                    pause == null ? 0 : seconds(pause));
        }
    }

    /** Only one of the statements needs the last parameter. */
    private Mono<Void> change(String statement, List<Settled> rows) {
        return rows.isEmpty()
                ? Mono.empty()
                : database.update(
                                statement,
                                column(rows, Settled::group, Integer[]::new),
                                column(rows, Settled::id, Long[]::new),
                                column(rows, Settled::attempts, Integer[]::new),
                                column(rows, Settled::digest, Long[]::new),
                                column(rows, Settled::pause, Double[]::new))
                        .then();
    }

    @Override
    public Mono<Long> count(String topic, String group) {
        return database.queryFirst(sql.count(), row -> row.require(0, Long.class), topic, group);
    }

    @Override
    public Mono<Usage> usage(String topic, String group) {
        return database.queryFirst(
                sql.usage(), row -> new Usage(row.require(0, Long.class), row.require(1, Long.class)), topic, group);
    }

    @Override
    public Mono<List<Waiting>> page(String topic, String group, long after, int limit) {
        return database.query(
                sql.peek(),
                row -> new Waiting(row.require(0, Long.class), message(topic, row, 1)),
                topic,
                group,
                limit,
                after);
    }

    @Override
    public Mono<Void> wake(int group) {
        return database.query("select pg_notify($1, $2)", row -> true, schema.channel(), Integer.toString(group))
                .then();
    }

    @Override
    public Mono<Void> expire() {
        return database.update(sql.expire()).then();
    }

    private BrokerMessage message(String topic, Row row, int column) {
        return NewMessage.read(topic, row.require(column, String.class), row.require(column + 1, byte[].class), json);
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }

    private static <T, V extends @Nullable Object> V[] column(
            List<T> items, Function<T, V> value, IntFunction<V[]> array) {
        return items.stream().map(value).toArray(array);
    }
}
