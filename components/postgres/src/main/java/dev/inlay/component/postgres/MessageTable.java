package dev.inlay.component.postgres;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.postgres.Run.Entry;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.internal.deadletter.Pages;
import dev.inlay.internal.sql.Database;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.text.Sha256;
import dev.inlay.pubsub.BrokerMessage;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/** Reads and writes the messages of the database. */
final class MessageTable {

    private static final Type METADATA = new TypeRef<Map<String, String>>() {}.type();

    private static final int MAX_COLLISIONS = 3;

    private final Database database;
    private final MessageStatements sql;
    private final MessageFloors floors;
    private final JsonCodec json;
    private final Duration lease;

    /** @param lease how long a member has a message before another one can take it */
    MessageTable(Database database, MessageStatements sql, MessageFloors floors, JsonCodec json, Duration lease) {
        this.database = database;
        this.sql = sql;
        this.floors = floors;
        this.json = json;
        this.lease = lease;
    }

    /** Creates a consumer group if it does not exist, and returns its number. */
    Mono<Integer> group(String topic, String name) {
        return database.queryFirst(sql.group(), row -> row.require(0, Integer.class), topic, name);
    }

    /** Stores messages for all groups of their topics, and notifies the members. */
    Mono<Void> insert(List<NewMessage> messages) {
        return database.update(
                        sql.insert(),
                        column(messages, NewMessage::topic, String[]::new),
                        column(messages, NewMessage::lane, Integer[]::new),
                        column(messages, NewMessage::timeToLive, Double[]::new),
                        column(messages, NewMessage::metadata, String[]::new),
                        column(messages, NewMessage::data, byte[][]::new))
                .then();
    }

    /**
     * Takes messages in the order of their publication.
     *
     * @param limit for the runs, and for the messages that follow in them
     */
    Mono<Collection<Run>> take(int group, String topic, int limit, int messages, long bytes) {
        List<Object> parameters = new ArrayList<>(List.of(
                group, limit, seconds(lease), ThreadLocalRandom.current().nextInt(), messages, bytes));
        String statement = sql.take();
        MessageFloors.Floor floor = floors.of(group);
        if (floor != null) {
            statement = floor.isShort() ? sql.takeOfShortBacklog() : sql.takeAboveFloors();
            parameters.addAll(List.of(floor.server(), floor.withoutLane(), floor.withLane(), floor.due()));
        }
        return database.query(
                        statement,
                        row -> new TakenRow(
                                row.require(0, Long.class), row.require(2, Integer.class), entry(topic, row)),
                        parameters.toArray())
                // Two members want the same lane at the same time. This happens only if its messages were committed in
                // another order.
                .retryWhen(Retry.max(MAX_COLLISIONS).filter(MessageTable::isCollision))
                .map(rows -> runs(group, rows));
    }

    private Entry entry(String topic, Row row) {
        BrokerMessage message = message(topic, row, 4);
        return new Entry(row.require(1, Long.class), row.require(3, Boolean.class), message, digest(message.data()));
    }

    private static long digest(byte[] data) {
        return ByteBuffer.wrap(Sha256.digest().digest(data)).getLong();
    }

    private record TakenRow(long first, int attempts, Entry entry) {}

    private static Collection<Run> runs(int group, List<TakenRow> rows) {
        Map<Long, Run> runs = new LinkedHashMap<>();
        rows.stream().sorted(Comparator.comparingLong(row -> row.entry().id())).forEach(row -> runs.computeIfAbsent(
                        row.first(), first -> new Run(group, row.attempts(), new ArrayList<>()))
                .entries()
                .add(row.entry()));
        return runs.values();
    }

    private static boolean isCollision(Throwable error) {
        return error instanceof DatabaseException known && known.has(DatabaseException.NOT_UNIQUE);
    }

    /** Deletes what is done, and lets the messages after it be taken. */
    Mono<Void> settle(List<Settlement> settlements) {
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

        static Settled of(Settlement settlement, int index) {
            Run run = settlement.run();
            Duration pause = settlement.nextAfter();
            Entry entry = run.entries().get(index);
            return new Settled(
                    run.group(), entry.id(), run.attempt(index), entry.digest(), pause == null ? 0 : seconds(pause));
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

    Mono<Long> count(String topic, String group) {
        return database.queryFirst(sql.count(), row -> row.require(0, Long.class), topic, group);
    }

    Mono<Usage> usage(String topic, String group) {
        return database.queryFirst(
                sql.usage(), row -> new Usage(row.require(0, Long.class), row.require(1, Long.class)), topic, group);
    }

    Flux<BrokerMessage> peek(String topic, String group, int limit) {
        return Pages.read(
                        limit,
                        (@Nullable WaitingRow last) -> database.query(
                                sql.peek(),
                                row -> new WaitingRow(row.require(0, Long.class), message(topic, row, 1)),
                                topic,
                                group,
                                limit,
                                last == null ? 0L : last.id()))
                .map(WaitingRow::message);
    }

    private record WaitingRow(long id, BrokerMessage message) {}

    /** Deletes messages whose time to live has passed. */
    Mono<Void> expire() {
        return database.update(sql.expire()).then();
    }

    private BrokerMessage message(String topic, Row row, int column) {
        byte[] metadata = row.require(column, String.class).getBytes(StandardCharsets.UTF_8);
        Map<String, String> decoded = json.decode(metadata, METADATA);
        return new BrokerMessage(topic, row.require(column + 1, byte[].class), Objects.requireNonNull(decoded));
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }

    private static <T, V extends @Nullable Object> V[] column(
            List<T> items, Function<T, V> value, IntFunction<V[]> array) {
        return items.stream().map(value).toArray(array);
    }
}
