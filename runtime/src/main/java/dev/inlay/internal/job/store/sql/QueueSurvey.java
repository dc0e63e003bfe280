package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlProduct;
import dev.inlay.internal.sql.VacuumSettings;
import dev.inlay.internal.sql.VacuumWatch;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Looks for the queues that have jobs, and moves the {@link QueueFloors} while vacuum is held back.
 *
 * <p>Another replica can add a job below a floor, with a late commit or a due time in the past. That replica usually claims the job itself.
 * In case it does not, a <em>sweep</em> reads without floors from time to time.
 *
 * <p>Polls must not overlap. The other methods are thread-safe.
 */
final class QueueSurvey {

    /** Both kinds of parked queues. Those of the scheduled jobs and of {@link StagedTasks} are between them. */
    private static final KeyRange UNCLAIMED = new KeyRange(
            QueueNames.PARKED_FOR_METHOD, KeyRange.of(QueueNames.PARKED).to());

    /** The time that another replica has to commit a job that is due at once. */
    private static final Duration COMMIT_TIME = Duration.ofSeconds(2);

    private static final int POLLS_PER_SWEEP = 15;

    /** While a method has more keys with tasks, its floor stays. */
    private static final int MAX_SURVEYED_KEYS = 1000;

    private static final String FIRST_JOBS = """
            select known.queue, (
              select due_at from %s where queue = known.queue and due_at between known.low and known.high order by due_at limit 1)
            from unnest(?::text[], ?::bigint[], ?::bigint[]) known (queue, low, high)""";

    /** Reads only the gaps between the known queues, which have the dead rows. */
    private static final String NEW_QUEUES = """
            select found.queue
            from (select name as low, lead(name) over (order by name collate "C") as high from unnest(?::text[]) name) gap,
            lateral (select queue from %s where queue > gap.low and queue < gap.high and due_at >= ? order by queue limit 1) found""";

    private final JobScope scope;
    private final JobReader reads;
    private final ReplicaTable replicas;
    private final KeyQueues keys;
    private final QueueFloors floors;
    private final VacuumWatch vacuum;
    private final AtomicInteger pollsUntilSweep = new AtomicInteger();
    private final AtomicReference<List<String>> sweptClaims = new AtomicReference<>(List.of());
    private volatile List<Long> runs = List.of();
    private volatile long highestFloor = QueueFloors.NONE;
    private long sweptUpTo;
    private boolean hasSettings;

    private record FirstJob(String queue, @Nullable Long due) {}

    QueueSurvey(JobScope scope, JobReader reads, ReplicaTable replicas, KeyQueues keys, QueueFloors floors) {
        this.keys = keys;
        this.scope = scope;
        this.reads = reads;
        this.replicas = replicas;
        this.floors = floors;
        this.vacuum = new VacuumWatch(sql ->
                reads.read(session -> session.queryFirst(sql, row -> row.require(0, String.class))));
    }

    /** The floors follow the clock by which jobs are claimed. */
    void claiming(Instant now) {
        highestFloor = Micros.of(now.minus(COMMIT_TIME));
    }

    /** A replica that has left has returned its jobs with their old due times. */
    void registered(List<Replica> all) {
        List<Long> current = all.stream().map(Replica::run).toList();
        if (!current.equals(runs)) {
            runs = current;
            pollsUntilSweep.set(0);
        }
    }

    /** The queues of claimed jobs for a renewal. While there are floors, only the first renewal after a sweep gets any. */
    List<String> claimedQueues(Session session) throws SQLException {
        return floors.isActive() ? sweptClaims.getAndSet(List.of()) : replicas.claimedQueues(session);
    }

    /** The unclaimed queues that have jobs; that of the scheduled ones may be missing. To be called each second. */
    Mono<List<String>> poll() {
        Mono<List<String>> all = reads.read(session -> Stream.concat(
                        replicas.queues(session, UNCLAIMED).stream(),
                        keys.prefixes(session, QueueFloors.NONE).stream().map(KeyQueues::anyQueue))
                .toList());
        if (scope.product() != SqlProduct.POSTGRESQL) {
            return all;
        }
        return Mono.defer(this::applySettings).then(vacuum.check().hasElement()).flatMap(isHeldBack -> {
            if (isHeldBack) {
                return reads.read(this::survey);
            }
            floors.clear();
            pollsUntilSweep.set(0);
            return all;
        });
    }

    private Mono<Void> applySettings() {
        if (hasSettings) {
            return Mono.empty();
        }
        hasSettings = true;
        return VacuumSettings.apply(
                sql -> reads.updateAlone(session -> session.update(sql)), scope.jobs(), scope.replicas());
    }

    private List<String> survey(Session session) throws SQLException {
        long highest = highestFloor;
        Map<String, Long> from = floors.beginSurvey();
        boolean isSweep = pollsUntilSweep.decrementAndGet() <= 0;
        if (isSweep) {
            from.replaceAll((queue, floor) -> QueueFloors.NONE);
        }
        Map<String, Long> prefixes = new HashMap<>(from);
        prefixes.keySet().removeIf(name -> !name.startsWith(QueueNames.PARKED_FOR_KEY));
        from.keySet().removeAll(prefixes.keySet());
        keys.prefixes(session, isSweep ? QueueFloors.NONE : sweptUpTo)
                .forEach(prefix -> prefixes.putIfAbsent(prefix, QueueFloors.NONE));
        if (isSweep) {
            pollsUntilSweep.set(POLLS_PER_SWEEP);
            sweptClaims.set(replicas.claimedQueues(session));
            replicas.queues(session, UNCLAIMED).forEach(queue -> from.put(queue, QueueFloors.NONE));
            sweptUpTo = highest;
        } else {
            newQueues(session, from.keySet()).forEach(queue -> from.put(queue, QueueFloors.NONE));
        }
        List<String> withJobs = new ArrayList<>();
        for (FirstJob first : firstJobs(session, from, highest)) {
            Long due = first.due();
            floors.surveyed(first.queue(), due == null ? highest : Math.min(due, highest));
            if (due != null) {
                withJobs.add(first.queue());
            }
        }
        for (Map.Entry<String, Long> method : prefixes.entrySet()) {
            if (surveyKeys(session, method.getKey(), method.getValue(), highest)) {
                withJobs.add(KeyQueues.anyQueue(method.getKey()));
            }
        }
        return withJobs;
    }

    /** Returns whether a key of the method has jobs. */
    private boolean surveyKeys(Session session, String prefix, long floor, long highest) throws SQLException {
        Map<String, Long> from = new HashMap<>();
        keys.queues(session, KeyRange.of(prefix), floor, MAX_SURVEYED_KEYS).forEach(queue -> from.put(queue, floor));
        long first = from.size() < MAX_SURVEYED_KEYS ? highest : floor;
        if (!from.isEmpty() && first > floor) {
            for (FirstJob job : firstJobs(session, from, highest)) {
                first = Math.min(first, Objects.requireNonNullElse(job.due(), first));
            }
        }
        floors.surveyed(prefix, first);
        return !from.isEmpty();
    }

    private List<String> newQueues(Session session, Set<String> known) throws SQLException {
        String[] bounds = Stream.concat(known.stream(), Stream.of(UNCLAIMED.from(), UNCLAIMED.to()))
                .map(scope::stored)
                .toArray(String[]::new);
        return session.query(NEW_QUEUES.formatted(scope.jobs()), row -> scope.key(row, "queue"), bounds, sweptUpTo);
    }

    private List<FirstJob> firstJobs(Session session, Map<String, Long> from, long highest) throws SQLException {
        List<String> queues = List.copyOf(from.keySet());
        return session.query(
                FIRST_JOBS.formatted(scope.jobs()),
                row -> new FirstJob(scope.key(row, "queue"), row.get(1, Long.class)),
                queues.stream().map(scope::stored).toArray(String[]::new),
                queues.stream().map(from::get).toArray(Long[]::new),
                // Jobs that were deleted before they were due are dead rows in the future.
                queues.stream()
                        .map(queue -> queue.equals(JobRows.SCHEDULED) ? highest : Long.MAX_VALUE)
                        .toArray(Long[]::new));
    }
}
