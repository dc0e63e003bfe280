package dev.inlay.component.postgres;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.component.postgres.ByteArraysCodec.ByteArrays;
import dev.inlay.component.postgres.Run.Entry;
import dev.inlay.internal.deadletter.OwnDeadLetters.Usage;
import dev.inlay.internal.deadletter.Pages;
import dev.inlay.pubsub.BrokerMessage;
import io.r2dbc.spi.Readable;
import io.r2dbc.spi.Statement;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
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
    private final JsonCodec json;
    private final Duration lease;

    /** @param lease how long a member has a message before another one can take it */
    MessageTable(Database database, MessageStatements sql, JsonCodec json, Duration lease) {
        this.database = database;
        this.sql = sql;
        this.json = json;
        this.lease = lease;
    }

    /** Creates a consumer group if it does not exist, and returns its number. */
    Mono<Integer> group(String topic, String name) {
        return database.query(
                        sql.group(),
                        statement -> statement.bind(0, topic).bind(1, name),
                        row -> get(row, 0, Integer.class))
                .map(rows -> rows.get(0));
    }

    /** Stores messages for all groups of their topics, and notifies the members. */
    Mono<Void> insert(List<NewMessage> messages) {
        return database.execute(sql.insert(), statement -> statement
                .bind(0, column(messages, NewMessage::topic, String[]::new))
                .bind(1, column(messages, NewMessage::lane, Integer[]::new))
                .bind(2, column(messages, NewMessage::timeToLive, Double[]::new))
                .bind(3, column(messages, NewMessage::metadata, String[]::new))
                .bind(4, new ByteArrays(messages.stream().map(NewMessage::data).toList())));
    }

    /**
     * Takes messages in the order of their publication.
     *
     * @param limit for the runs, and for the messages that follow in them
     */
    Mono<Collection<Run>> take(int group, String topic, int limit, int messages, long bytes) {
        return database.query(
                        sql.take(),
                        statement -> statement
                                .bind(0, group)
                                .bind(1, limit)
                                .bind(2, seconds(lease))
                                .bind(3, ThreadLocalRandom.current().nextInt())
                                .bind(4, messages)
                                .bind(5, bytes),
                        row -> new TakenRow(get(row, 0, Long.class), get(row, 2, Integer.class), entry(topic, row)))
                // Two members want the same lane at the same time. This happens only if its messages were committed in
                // another order.
                .retryWhen(Retry.max(MAX_COLLISIONS).filter(MessageTable::isCollision))
                .map(rows -> runs(group, rows));
    }

    private Entry entry(String topic, Readable row) {
        BrokerMessage message = message(topic, row, 4);
        return new Entry(get(row, 1, Long.class), get(row, 3, Boolean.class), message, digest(message.data()));
    }

    private static long digest(byte[] data) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(data))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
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
        List<Row> done = settlements.stream()
                .flatMap(each -> IntStream.range(0, each.done()).mapToObj(index -> Row.of(each, index)))
                .toList();
        List<Row> later = settlements.stream()
                .filter(each -> each.nextAfter() != null)
                .map(each -> Row.of(each, each.done()))
                .toList();
        Mono<Void> delete = done.isEmpty() ? Mono.empty() : database.execute(sql.delete(), row -> bind(row, done));
        Mono<Void> postpone = later.isEmpty()
                ? Mono.empty()
                : database.execute(
                        sql.postpone(), row -> bind(row, later).bind(4, column(later, Row::pause, Double[]::new)));
        // After a collision they can be taken earlier, or when their leases end.
        return delete.then(postpone.onErrorResume(MessageTable::isCollision, error -> Mono.empty()));
    }

    /** A message, which is only changed if its number of attempts is still the same. */
    private record Row(int group, long id, int attempts, long digest, double pause) {

        static Row of(Settlement settlement, int index) {
            Run run = settlement.run();
            Duration pause = settlement.nextAfter();
            Entry entry = run.entries().get(index);
            return new Row(
                    run.group(), entry.id(), run.attempt(index), entry.digest(), pause == null ? 0 : seconds(pause));
        }
    }

    private static Statement bind(Statement statement, List<Row> rows) {
        return statement
                .bind(0, column(rows, Row::group, Integer[]::new))
                .bind(1, column(rows, Row::id, Long[]::new))
                .bind(2, column(rows, Row::attempts, Integer[]::new))
                .bind(3, column(rows, Row::digest, Long[]::new));
    }

    Mono<Long> count(String topic, String group) {
        return database.query(
                        sql.count(),
                        statement -> statement.bind(0, topic).bind(1, group),
                        row -> get(row, 0, Long.class))
                .map(rows -> rows.get(0));
    }

    Mono<Usage> usage(String topic, String group) {
        return database.query(
                        sql.usage(),
                        statement -> statement.bind(0, topic).bind(1, group),
                        row -> new Usage(get(row, 0, Long.class), get(row, 1, Long.class)))
                .map(rows -> rows.get(0));
    }

    Flux<BrokerMessage> peek(String topic, String group, int limit) {
        return Pages.read(
                        limit,
                        (@Nullable WaitingRow last) -> database.query(
                                sql.peek(),
                                statement -> statement
                                        .bind(0, topic)
                                        .bind(1, group)
                                        .bind(2, limit)
                                        .bind(3, last == null ? 0L : last.id()),
                                row -> new WaitingRow(get(row, 0, Long.class), message(topic, row, 1))))
                .map(WaitingRow::message);
    }

    private record WaitingRow(long id, BrokerMessage message) {}

    /** Deletes messages whose time to live has passed. */
    Mono<Void> expire() {
        return database.execute(sql.expire(), statement -> statement);
    }

    private BrokerMessage message(String topic, Readable row, int column) {
        byte[] metadata = get(row, column, String.class).getBytes(StandardCharsets.UTF_8);
        Map<String, String> decoded = json.decode(metadata, METADATA);
        return new BrokerMessage(topic, get(row, column + 1, byte[].class), Objects.requireNonNull(decoded));
    }

    private static double seconds(Duration duration) {
        return duration.toMillis() / 1000.0;
    }

    private static <T, V extends @Nullable Object> V[] column(
            List<T> items, Function<T, V> value, IntFunction<V[]> array) {
        return items.stream().map(value).toArray(array);
    }

    private static <T> T get(Readable row, int column, Class<T> type) {
        return Objects.requireNonNull(row.get(column, type));
    }
}
