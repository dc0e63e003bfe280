package dev.inlay.component.mysql.internal;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.mysql.internal.MessageChoice.Candidate;
import dev.inlay.internal.pubsub.sql.GroupChangedException;
import dev.inlay.internal.pubsub.sql.NewMessage;
import dev.inlay.internal.pubsub.sql.TakenMessages;
import dev.inlay.internal.sql.MySqlProbes;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.pubsub.BrokerMessage;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;

/**
 * Leases the messages of a group, in one transaction. Blocks.
 *
 * <p>It locks the row of the group first, so the members of a group take turns, and no two begin the same lane. A unique index would
 * guarantee that, too, but InnoDB locks the gaps of such an index at every isolation level. No position is remembered, so an id that is
 * committed after a higher one is found like any other.
 */
record MessageTaker(MessageSchema schema, JsonCodec json, Duration lease) {

    private static final String NOW = MySqlProbes.NOW;

    /** How many of the oldest new messages are looked at, at least. */
    private static final int WINDOW = 512;

    /** If those are of few lanes, so many steps look at the other lanes. */
    private static final int MAX_LANE_STEPS = 16;

    private record Listed(boolean isDue, Candidate message) {}

    private record Loaded(int attempts, boolean isDue, TakenMessages.Entry entry) {}

    /** See {@link MessageStore#take}. */
    Collection<TakenMessages> take(
            Session session, int group, String topic, String name, int limit, int messages, long bytes)
            throws SQLException {
        String lock = "select topic = ? and name = ? from " + schema.groups() + " where id = " + group + " for update";
        if (!Boolean.TRUE.equals(session.queryFirst(lock, row -> row.require(0, Boolean.class), topic, name))) {
            throw new GroupChangedException(topic, name);
        }
        MessageChoice choice = new MessageChoice(limit, messages, bytes);
        int window = Math.max(WINDOW, messages);
        String from = " from " + schema.messagesBy("by_due") + " where group_id = " + group;
        List<Listed> oldest = session.query(
                "(select id, lane, bytes, 1" + from + " and due_at between 1 and " + NOW + " order by due_at limit "
                        + (limit + 1) / 2 + ") union all (select id, lane, bytes, 0" + from
                        + " and due_at = 0 order by id limit " + window + ")",
                row -> new Listed(row.require(3, Boolean.class), candidate(row)));
        oldest.stream().filter(Listed::isDue).map(Listed::message).forEach(choice::offerDue);
        List<Candidate> fresh = oldest.stream()
                .filter(each -> !each.isDue())
                .map(Listed::message)
                .sorted(Comparator.comparingLong(Candidate::id))
                .toList();
        offer(session, group, choice, fresh);
        if (fresh.size() == window) {
            offerOtherLanes(session, group, choice, limit, messages);
        }
        return lease(session, group, topic, choice.runs());
    }

    private static Candidate candidate(Row row) {
        return new Candidate(row.require(0, Long.class), row.require(1, Long.class), row.require(2, Long.class));
    }

    private void offer(Session session, int group, MessageChoice choice, List<Candidate> fresh) throws SQLException {
        String lanes = fresh.stream()
                .map(Candidate::lane)
                .filter(lane -> lane != MessageSchema.NO_LANE && !choice.has(lane))
                .distinct()
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        List<Long> busy = lanes.isEmpty()
                ? List.of()
                : session.query(
                        "select lane from " + schema.messagesBy("by_lane") + " where group_id = " + group
                                + " and lane in (" + lanes + ") and due_at > 0",
                        row -> row.require(0, Long.class));
        choice.offerNew(fresh, new HashSet<>(busy));
    }

    /** Each step jumps over the rest of a lane, so that a long one hides no others. The first lane is random, so that none starves. */
    private void offerOtherLanes(Session session, int group, MessageChoice choice, int limit, int messages)
            throws SQLException {
        String select =
                "select id, lane, bytes, due_at from " + schema.messagesBy("by_lane") + " where group_id = " + group;
        if (!choice.isFull()) {
            String withoutLane =
                    select + " and lane = " + MessageSchema.NO_LANE + " and due_at = 0 order by id limit " + limit;
            choice.offerNew(session.query(withoutLane, MessageTaker::candidate), Set.of());
        }
        long start = ThreadLocalRandom.current().nextInt();
        long from = start;
        long to = Integer.MAX_VALUE;
        for (int step = 0; step < MAX_LANE_STEPS && !choice.isFull(); step++) {
            List<Listed> found = session.query(
                    select + " and lane between " + from + " and " + to + " order by lane, due_at, id limit "
                            + messages,
                    row -> new Listed(row.require(3, Long.class) != MessageSchema.NEW, candidate(row)));
            offer(
                    session,
                    group,
                    choice,
                    found.stream()
                            .filter(each -> !each.isDue())
                            .map(Listed::message)
                            .toList());
            if (found.size() == messages) {
                from = found.get(found.size() - 1).message().lane() + 1;
            } else if (to >= start) {
                from = Integer.MIN_VALUE;
                to = start - 1;
            } else {
                return;
            }
        }
    }

    /** A run ends before a message that another member has settled, or is settling, since it was chosen. */
    private Collection<TakenMessages> lease(Session session, int group, String topic, List<List<Candidate>> chosen)
            throws SQLException {
        if (chosen.isEmpty()) {
            return List.of();
        }
        Map<Long, Loaded> loaded = new HashMap<>();
        List<Long> ids =
                chosen.stream().flatMap(List::stream).map(Candidate::id).toList();
        session.query(
                        "select id, attempts, due_at <= " + NOW + ", coalesce(expires_at <= " + NOW
                                + ", 0), nonce, metadata, data from " + schema.messagesBy("primary")
                                + MessageSchema.withIds(ids) + " for update skip locked",
                        row -> loaded(topic, row))
                .forEach(row -> loaded.put(row.entry().id(), row));
        List<TakenMessages> runs = new ArrayList<>();
        for (List<Candidate> run : chosen) {
            List<Loaded> rows = run.stream()
                    .takeWhile(each -> loaded.containsKey(each.id()))
                    .map(each -> Objects.requireNonNull(loaded.get(each.id())))
                    .takeWhile(Loaded::isDue)
                    .toList();
            if (!rows.isEmpty()) {
                runs.add(new TakenMessages(
                        group,
                        rows.get(0).attempts() + 1,
                        rows.stream().map(Loaded::entry).toList()));
            }
        }
        if (!runs.isEmpty()) {
            session.update("update " + schema.messagesBy("primary") + " set attempts = attempts + 1, due_at = " + NOW
                    + " + " + lease.toMillis() * 1000
                    + MessageSchema.withIds(runs.stream().map(TakenMessages::id).toList()));
        }
        runs.sort(Comparator.comparingLong(TakenMessages::id));
        return runs;
    }

    private Loaded loaded(String topic, Row row) {
        return new Loaded(
                row.require(1, Integer.class),
                row.require(2, Boolean.class),
                new TakenMessages.Entry(
                        row.require(0, Long.class),
                        row.require(3, Boolean.class),
                        message(topic, row, 5),
                        row.require(4, Long.class)));
    }

    /** Reads the metadata from a column, and the data from the next one. */
    BrokerMessage message(String topic, Row row, int column) {
        String metadata = new String(row.require(column, byte[].class), StandardCharsets.UTF_8);
        return NewMessage.read(topic, metadata, row.require(column + 1, byte[].class), json);
    }
}
