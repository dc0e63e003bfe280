package dev.inlay.internal.job.store.sql;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.DuplicateRule;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.sql.Row;
import dev.inlay.internal.sql.Session;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskReceipt;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Promotes the {@link StagedTasks} that one statement cannot: those that may replace a stored task, and those whose queue depends on their
 * concurrency key. Their data stay in the database.
 */
final class StagedChoices {

    /** The choice follows. A release that knows only {@link StagedTasks#QUEUE} leaves these queues alone. */
    static final String QUEUE = "staged-";

    private static final int BATCH = 100;

    private final JobScope scope;
    private final JobRows rows;
    private final String select;
    private final String holders;
    private final String delete;
    private final String rename;

    /**
     * @param hasMore whether the batch was full
     * @param grown the earliest due time that each queue has got
     * @param waiting how many tasks stay staged, because the row with their key is locked
     */
    record Batch(boolean hasMore, Map<String, Instant> grown, int waiting) {}

    /** The row that has a key. */
    private record Holder(long created, boolean isClaimed) {}

    StagedChoices(JobScope scope) {
        this.scope = scope;
        this.rows = new JobRows(scope);
        JobDialect dialect = rows.dialect();
        this.select = "select " + JobRows.TRIGGER + " from " + dialect.byQueue()
                + " where queue = ? and due_at >= ? order by due_at limit " + BATCH
                + " offset ? for update skip locked";
        this.holders = "select job_key, created_at, queue from " + dialect.byKey() + " where job_key in (?"
                + ", ?".repeat(BATCH - 1) + ") order by job_key";
        this.delete = "delete from " + scope.jobs() + " where job_key = ?";
        this.rename = "update " + scope.jobs() + " set job_key = ?, queue = ?, due_at = tick_at where job_key = ?";
    }

    static String queueOf(OnDuplicate choice) {
        return QUEUE + choice.name();
    }

    /** Null for any other queue, also for that of a choice of a later release. */
    static @Nullable OnDuplicate choiceOf(String queue) {
        return Stream.of(OnDuplicate.values())
                .filter(choice -> queueOf(choice).equals(queue))
                .findFirst()
                .orElse(null);
    }

    /**
     * @param from the earliest time of creation
     * @param offset how many tasks have stayed in the earlier batches
     * @param waits whether to wait for a locked row
     */
    Batch promote(Session session, OnDuplicate choice, long from, int offset, boolean waits) throws SQLException {
        List<Trigger> found = session.query(select, rows::trigger, scope.stored(queueOf(choice)), from, offset);
        if (found.isEmpty()) {
            return new Batch(false, Map.of(), 0);
        }
        Map<String, Holder> stored = holders(session, found, waits ? " for update" : " for update skip locked");
        Set<String> visible = (waits ? stored : holders(session, found, "")).keySet();
        List<Trigger> staged = found.stream()
                .filter(task -> stored.containsKey(StagedTasks.finalKeyOf(task))
                        || !visible.contains(StagedTasks.finalKeyOf(task)))
                .toList();
        Map<String, Holder> holders = new HashMap<>(stored);
        Map<String, Trigger> winners = new TreeMap<>();
        for (Trigger task : staged) {
            String key = StagedTasks.finalKeyOf(task);
            long created = Micros.of(task.progress().created());
            if (takesKey(session, key, choice, created, holders.get(key))) {
                winners.put(key, task);
                holders.put(key, new Holder(created, false));
            }
        }
        Stream<String> dropped = staged.stream()
                .filter(task -> !task.equals(winners.get(StagedTasks.finalKeyOf(task))))
                .map(Trigger::key);
        Stream<String> replaced = winners.keySet().stream().filter(stored::containsKey);
        List<@Nullable Object[]> deletions = new ArrayList<>();
        Stream.concat(dropped, replaced).forEach(key -> deletions.add(new Object[] {scope.stored(key)}));
        executeAll(session, delete, deletions);
        return new Batch(found.size() == BATCH, rename(session, winners), found.size() - staged.size());
    }

    /**
     * Replicas and staged queues promote side by side, so an earlier task can come after a later one. It yields to that one only if that one
     * would have replaced it.
     */
    private boolean takesKey(Session session, String key, OnDuplicate choice, long created, @Nullable Holder holder)
            throws SQLException {
        if (holder == null) {
            return true;
        }
        TaskReceipt.Outcome outcome = DuplicateRule.outcome(choice, holder.isClaimed());
        return outcome == TaskReceipt.Outcome.REPLACED
                ? holder.created() <= created || !isReplacement(session, key)
                : outcome != TaskReceipt.Outcome.DROPPED;
    }

    private boolean isReplacement(Session session, String key) throws SQLException {
        return session.query(
                        "select data from " + scope.jobs() + " where job_key = ?",
                        StagedChoices::choiceOfRow,
                        scope.stored(key))
                .contains(OnDuplicate.REPLACE);
    }

    private static OnDuplicate choiceOfRow(Row row) {
        Any data = JobRows.data(row);
        return data == null
                ? OnDuplicate.DROP
                : EnvelopeCodec.decodeBeginning(data.getTypeUrl()).onDuplicate();
    }

    /** The statement is always the same, so that it is only compiled once. */
    private Map<String, Holder> holders(Session session, List<Trigger> staged, String lock) throws SQLException {
        Object[] keys = new Object[BATCH];
        Arrays.setAll(keys, i -> scope.stored(StagedTasks.finalKeyOf(staged.get(Math.min(i, staged.size() - 1)))));
        return session.query(holders + lock, row -> Map.entry(scope.key(row, "job_key"), holder(row)), keys).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private Holder holder(Row row) {
        return new Holder(
                row.require("created_at", Long.class),
                QueueNames.placeOf(scope.key(row, "queue")) == QueuedJob.Place.CLAIMED);
    }

    private Map<String, Instant> rename(Session session, Map<String, Trigger> winners) throws SQLException {
        List<@Nullable Object[]> renames = new ArrayList<>();
        Map<String, Instant> grown = new HashMap<>();
        winners.forEach((key, task) -> {
            String queue = TaskInserts.queueOf(task);
            renames.add(new Object[] {scope.stored(key), scope.stored(queue), scope.stored(task.key())});
            grown.merge(queue, task.progress().due(), BinaryOperator.minBy(Comparator.naturalOrder()));
        });
        executeAll(session, rename, renames);
        return grown;
    }

    private static void executeAll(Session session, String sql, List<@Nullable Object[]> parameters)
            throws SQLException {
        if (!parameters.isEmpty()) {
            session.batch(sql, parameters);
        }
    }
}
