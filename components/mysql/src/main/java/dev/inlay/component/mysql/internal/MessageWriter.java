package dev.inlay.component.mysql.internal;

import dev.inlay.internal.pubsub.sql.MessageOutcomes;
import dev.inlay.internal.pubsub.sql.NewMessage;
import dev.inlay.internal.pubsub.sql.TakenMessages;
import dev.inlay.internal.sql.MySqlKeys;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.Work;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Inserts and settles messages. Blocks. */
record MessageWriter(MessageSchema schema) {

    private static final String NOW = MySqlProbes.NOW;
    private static final String VALUES = "(?, ?, 0, 0, ?, ?, " + NOW + " + ?, ?, ?)";

    /** What a row adds to a statement beside its bytes, by the estimate of {@link Session#limitPacket}. */
    private static final int ROW_BYTES = 512;

    private static final int MAX_STATEMENT_BYTES = 1 << 20;

    /** A hundred years. A longer time would overflow. */
    private static final double MAX_TTL_SECONDS = 100 * 365 * 86_400.0;

    private record Group(String topic, int id) {}

    private record Copy(int group, NewMessage message, byte[] metadata) {

        long bytes() {
            return (long) metadata.length + message.data().length;
        }

        Stream<@Nullable Object> values() {
            Integer lane = message.lane();
            Double ttl = message.timeToLive();
            return Stream.<@Nullable Object>of(
                    group,
                    lane == null ? MessageSchema.NO_LANE : lane.longValue(),
                    ThreadLocalRandom.current().nextLong(),
                    bytes(),
                    ttl == null ? null : Math.round(Math.min(ttl, MAX_TTL_SECONDS) * 1_000_000),
                    metadata,
                    message.data());
        }
    }

    private record Version(int attempts, long nonce) {}

    /** Stores all messages or none, and returns the groups that have got some. */
    Set<Integer> insert(Session session, List<NewMessage> messages) throws SQLException {
        Object[] topics = messages.stream().map(NewMessage::topic).distinct().toArray();
        List<Group> groups = session.query(
                "select topic, id from " + schema.groups() + " where topic in " + MySqlKeys.markers(topics.length),
                row -> new Group(row.require(0, String.class), row.require(1, Integer.class)),
                topics);
        return insert(session, groups, messages);
    }

    /** The same for one group of their topic. */
    Set<Integer> insert(Session session, int group, List<NewMessage> messages) throws SQLException {
        return insert(session, List.of(new Group(messages.get(0).topic(), group)), messages);
    }

    private Set<Integer> insert(Session session, List<Group> groups, List<NewMessage> messages) throws SQLException {
        Map<String, List<Group>> byTopic = groups.stream().collect(Collectors.groupingBy(Group::topic));
        List<List<Copy>> statements = new ArrayList<>();
        long room = 0;
        for (NewMessage message : messages) {
            byte[] metadata = message.metadata().getBytes(StandardCharsets.UTF_8);
            for (Group group : byTopic.getOrDefault(message.topic(), List.of())) {
                Copy copy = new Copy(group.id(), message, metadata);
                long size = 2 * copy.bytes() + ROW_BYTES;
                if (size > room) {
                    statements.add(new ArrayList<>());
                    room = Math.min(session.maxPacket(), MAX_STATEMENT_BYTES) - ROW_BYTES;
                }
                statements.get(statements.size() - 1).add(copy);
                room -= size;
            }
        }
        Work<Set<Integer>> work = open -> {
            for (List<Copy> copies : statements) {
                open.update(
                        "insert into " + schema.messages()
                                + " (group_id, lane, due_at, attempts, nonce, bytes, expires_at, metadata, data) values "
                                + String.join(", ", Collections.nCopies(copies.size(), VALUES)),
                        copies.stream().flatMap(Copy::values).toArray());
            }
            return groups.stream().map(Group::id).collect(Collectors.toSet());
        };
        return Objects.requireNonNull(statements.size() > 1 ? session.transaction(work) : work.run(session));
    }

    /**
     * To be called in a transaction, so that a lane is never free while its mark moves to a later message. A message is only changed if
     * nobody has taken it since.
     */
    long settle(Session session, List<MessageOutcomes> settlements) throws SQLException {
        Map<Long, Version> present = new HashMap<>();
        List<Long> ids = settlements.stream()
                .flatMap(each -> each.run().entries().stream().limit(each.done() + 1L))
                .map(TakenMessages.Entry::id)
                .toList();
        session.queryWhile(
                "select id, attempts, nonce from " + schema.messagesBy("primary") + MessageSchema.withIds(ids)
                        + " for update",
                row -> {
                    present.put(
                            row.require(0, Long.class),
                            new Version(row.require(1, Integer.class), row.require(2, Long.class)));
                    return true;
                });
        List<Long> done = new ArrayList<>();
        Map<Long, Duration> pauses = new HashMap<>();
        for (MessageOutcomes each : settlements) {
            TakenMessages run = each.run();
            for (int index = 0; index < each.done(); index++) {
                if (isUnchanged(run, index, present)) {
                    done.add(run.entries().get(index).id());
                }
            }
            Duration pause = each.nextAfter();
            // If another member has the first message, a second mark would let the lane run twice.
            if (pause != null && isUnchanged(run, 0, present) && isUnchanged(run, each.done(), present)) {
                pauses.put(run.entries().get(each.done()).id(), pause);
            }
        }
        return delete(session, done, "") + postpone(session, pauses);
    }

    private static boolean isUnchanged(TakenMessages run, int index, Map<Long, Version> present) {
        TakenMessages.Entry entry = run.entries().get(index);
        return new Version(run.attempt(index), entry.fingerprint()).equals(present.get(entry.id()));
    }

    private long delete(Session session, List<Long> ids, String condition) throws SQLException {
        return ids.isEmpty()
                ? 0
                : session.update(MySqlKeys.delete(
                                schema.messages(),
                                "id",
                                ids.stream().map(String::valueOf).toList())
                        + condition);
    }

    private long postpone(Session session, Map<Long, Duration> pauses) throws SQLException {
        if (pauses.isEmpty()) {
            return 0;
        }
        String pause = pauses.entrySet().stream()
                .map(each ->
                        " when " + each.getKey() + " then " + each.getValue().toMillis() * 1000)
                .collect(Collectors.joining("", "case id", " end"));
        return session.update("update " + schema.messagesBy("primary") + " set due_at = " + NOW + " + " + pause
                + MessageSchema.withIds(pauses.keySet()));
    }

    /** Deletes at most so many expired messages that no member has, and returns their number. */
    long expire(Session session, int limit) throws SQLException {
        String isExpired = "expires_at <= " + NOW + " and due_at <= " + NOW;
        List<Long> ids = session.query(
                "select id from " + schema.messagesBy("by_expiry") + " where " + isExpired + " limit " + limit,
                row -> row.require(0, Long.class));
        return delete(session, ids, " where " + isExpired);
    }
}
