package dev.inlay.controlplane.scheduler.store;

import com.google.protobuf.Any;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedTriggerStore;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A model of the database, which several replicas can share. It passes the same tests as the real ones. */
public final class InMemoryJobs {

    private static final String SCHEDULED = "scheduled";
    private static final String TARGET = "target:";

    private final SortedMap<String, Row> rows = new TreeMap<>();
    private final SortedMap<String, Replica> replicas = new TreeMap<>();
    private final Consumer<Trigger> finished;
    private final SortedMap<String, Map.Entry<String, Instant>> contents = new TreeMap<>();
    private long runs;

    public InMemoryJobs() {
        this(finished -> {});
    }

    /** @param finished is called when the end of a trigger has been recorded */
    public InMemoryJobs(Consumer<Trigger> finished) {
        this.finished = finished;
    }

    /** The failure of a call that the database has executed. */
    public static RuntimeException lostReply() {
        return new StoreException(new SQLException("the connection was closed"), true);
    }

    private record Row(
            Trigger trigger,
            Instant dueAt,
            String queue,
            @Nullable Any data) {

        Row in(String other) {
            return new Row(trigger, dueAt, other, data);
        }
    }

    /**
     * The database as a replica sees it.
     *
     * @param connection delays or interrupts calls
     */
    public JobStore connect(UnaryOperator<Mono<?>> connection) {
        return new Client(connection);
    }

    /** The keys of jobs that should have been triggered by then. */
    public List<String> dueBefore(Instant time) {
        return rows.values().stream()
                .filter(row -> row.dueAt().isBefore(time))
                .map(row -> row.trigger().key() + " in " + row.queue())
                .toList();
    }

    private final class Client implements JobStore {

        private final UnaryOperator<Mono<?>> connection;
        private Replica self = new Replica("", 0, "", 0);

        Client(UnaryOperator<Mono<?>> connection) {
            this.connection = connection;
        }

        @SuppressWarnings("unchecked")
        private <T> Mono<T> call(Supplier<T> work) {
            return (Mono<T>) connection.apply(Mono.fromSupplier(work));
        }

        private Mono<Void> run(Runnable work) {
            return call(() -> {
                        work.run();
                        return true;
                    })
                    .then();
        }

        private String own() {
            return "replica:" + self.run();
        }

        private void returnAbandoned() {
            List<String> owned = replicas.values().stream()
                    .map(each -> "replica:" + each.run())
                    .toList();
            rows.replaceAll((key, row) ->
                    row.queue().startsWith("replica:") && !owned.contains(row.queue()) ? row.in(SCHEDULED) : row);
        }

        @Override
        public Mono<Replica> join(String id, String address) {
            return call(() -> {
                self = new Replica(id, ++runs, address, 0);
                replicas.put(id, self);
                returnAbandoned();
                return self;
            });
        }

        @Override
        public Mono<List<Replica>> renew() {
            return call(() -> {
                returnAbandoned();
                replicas.computeIfPresent(
                        self.id(),
                        (id, known) -> known.isSameRun(self)
                                ? new Replica(id, known.run(), known.address(), known.renewals() + 1)
                                : known);
                return List.copyOf(replicas.values());
            });
        }

        @Override
        public Mono<Boolean> isRegistered(long run) {
            return call(() -> replicas.values().stream().anyMatch(each -> each.run() == run));
        }

        @Override
        public Mono<Void> expel(Replica replica) {
            return run(() -> {
                replicas.values().remove(replica);
                returnAbandoned();
            });
        }

        @Override
        public Mono<Void> leave() {
            return run(() -> {
                replicas.values().removeIf(each -> each.isSameRun(self));
                returnAbandoned();
            });
        }

        @Override
        public Mono<Boolean> create(Trigger first, boolean isDue, @Nullable Any data, boolean overwrite) {
            return call(() -> {
                if (!overwrite && rows.containsKey(first.key())) {
                    return false;
                }
                String ofDue = first.target().isOfMethod() ? TARGET + first.queueTarget() : own();
                rows.put(
                        first.key(),
                        new Row(
                                first.withTarget(JobKeys.target(first.job().getMetadata())),
                                first.progress().due(),
                                isDue ? ofDue : SCHEDULED,
                                data));
                return true;
            });
        }

        @Override
        public Mono<NamedJob> get(String key) {
            return call(() -> rows.containsKey(key) ? complete(rows.get(key)) : null);
        }

        private NamedJob complete(Row row) {
            NamedJob.Builder job = row.trigger().job().toBuilder();
            if (row.data() != null) {
                job.getJobBuilder().setData(row.data());
            }
            return job.build();
        }

        private SortedMap<String, Row> range(String prefix) {
            KeyRange range = KeyRange.of(prefix);
            return rows.subMap(range.from(), range.to());
        }

        @Override
        public Mono<List<NamedJob>> list(String prefix) {
            return call(() -> KeyRange.withoutTasks(prefix).stream()
                    .flatMap(range -> rows.subMap(range.from(), range.to()).values().stream())
                    .map(this::complete)
                    .toList());
        }

        @Override
        public Mono<Void> delete(String key) {
            return run(() -> rows.remove(key));
        }

        @Override
        public Mono<Void> deleteAll(String prefix) {
            return run(() -> range(prefix).clear());
        }

        private List<Row> queue(String name) {
            return rows.values().stream()
                    .filter(row -> row.queue().equals(name))
                    .sorted(Comparator.comparing(Row::dueAt))
                    .toList();
        }

        private boolean isRegistered() {
            return replicas.values().stream().anyMatch(self::isSameRun);
        }

        private List<Trigger> claim(List<Row> found, int limit) {
            List<Trigger> claimed = new ArrayList<>();
            found.stream().limit(isRegistered() ? limit : 0).forEach(row -> {
                rows.put(row.trigger().key(), row.in(own()));
                claimed.add(row.trigger());
            });
            return claimed;
        }

        @Override
        public Mono<Claimed> claimDue(Instant now, int limit) {
            return call(() -> {
                List<Trigger> claimed = claim(
                        queue(SCHEDULED).stream()
                                .filter(row -> !row.dueAt().isAfter(now))
                                .toList(),
                        limit);
                List<Row> left = queue(SCHEDULED);
                return new Claimed(
                        claimed,
                        left.isEmpty() || !isRegistered() ? null : left.get(0).dueAt());
            });
        }

        @Override
        public Mono<List<Trigger>> claimed() {
            return call(() -> queue(own()).stream().map(Row::trigger).toList());
        }

        @Override
        public Mono<List<Trigger>> scan(String after, int limit) {
            return call(() -> rows.tailMap(after + "\0").values().stream()
                    .limit(limit)
                    .map(Row::trigger)
                    .toList());
        }

        @Override
        public FailedTriggerStore failedTriggers() {
            throw new UnsupportedOperationException("the model keeps no failed triggers");
        }

        @Override
        public JobListing listing() {
            throw new UnsupportedOperationException("the model is not searched");
        }

        @Override
        public Mono<List<Trigger>> claimParked(QueueTarget target, int limit) {
            return call(() -> claim(queue(TARGET + target), limit));
        }

        @Override
        public Mono<List<QueueTarget>> parkedTargets() {
            return call(() -> rows.values().stream()
                    .map(Row::queue)
                    .filter(queue -> queue.startsWith(TARGET))
                    .map(queue -> QueueTarget.parse(queue.substring(TARGET.length())))
                    .map(target -> target instanceof QueueTarget.Key
                            ? target.asMethod().withAnyKey()
                            : target)
                    .distinct()
                    .toList());
        }

        @Override
        public Mono<List<String>> parkedKeys(QueueTarget methodTarget, String after, int limit) {
            String prefix = TARGET + methodTarget.asMethod().withKey("");
            return call(() -> rows.values().stream()
                    .map(Row::queue)
                    .filter(queue -> queue.startsWith(prefix) && queue.compareTo(prefix + after) > 0)
                    .map(queue -> queue.substring(prefix.length()))
                    .distinct()
                    .sorted()
                    .limit(limit)
                    .toList());
        }

        /** The job of a trigger that this replica has claimed. */
        private Optional<Row> claimed(Trigger trigger) {
            return Optional.ofNullable(rows.get(trigger.key()))
                    .filter(row -> row.queue().equals(own())
                            && row.trigger().generation() == trigger.generation()
                            && row.trigger().progress().triggered()
                                    == trigger.progress().triggered()
                            && row.trigger().progress().failures()
                                    == trigger.progress().failures());
        }

        @Override
        public Mono<Void> park(Trigger trigger) {
            return run(() ->
                    claimed(trigger).ifPresent(row -> rows.put(trigger.key(), row.in(TARGET + trigger.queueTarget()))));
        }

        @Override
        public Mono<List<Optional<Any>>> load(List<Trigger> triggers) {
            return call(() -> triggers.stream()
                    .map(trigger -> claimed(trigger)
                            .filter(row -> isRegistered())
                            .map(row -> Objects.requireNonNullElse(row.data(), Any.getDefaultInstance())))
                    .toList());
        }

        @Override
        public Mono<Void> finish(Trigger trigger, @Nullable NextAttempt next) {
            return run(() -> claimed(trigger).ifPresent(row -> {
                // With the same progress, the trigger only waits.
                if (next == null || !next.progress().equals(trigger.progress())) {
                    finished.accept(trigger);
                }
                rows.remove(trigger.key());
                if (next != null) {
                    rows.put(trigger.key(), new Row(with(trigger, next.progress()), next.at(), SCHEDULED, row.data()));
                }
            }));
        }

        @Override
        public Mono<Boolean> fail(Trigger trigger, @Nullable NextAttempt next, Instant now, String reason) {
            return finish(trigger, next).thenReturn(true);
        }

        @Override
        public Mono<Void> keep(Trigger trigger, Any data, Instant now, String reason) {
            return Mono.empty();
        }

        @Override
        public Mono<QueuedJob> find(String key) {
            return call(() -> rows.get(key)).map(this::queued);
        }

        private QueuedJob queued(Row row) {
            return new QueuedJob(row.trigger(), QueueNames.placeOf(row.queue()), row.dueAt());
        }

        @Override
        public Mono<Boolean> reschedule(Trigger trigger, Instant due) {
            return call(() -> {
                Row row = rows.get(trigger.key());
                if (row == null
                        || !row.queue().equals(SCHEDULED)
                        || !row.trigger().attempt().equals(trigger.attempt())) {
                    return false;
                }
                Progress old = trigger.progress();
                rows.put(
                        trigger.key(),
                        new Row(
                                with(trigger, new Progress(old.created(), due, old.triggered(), old.failures())),
                                due,
                                SCHEDULED,
                                row.data()));
                return true;
            });
        }

        @Override
        public Mono<Boolean> exchange(QueuedJob found, Trigger other, Any data) {
            return call(() -> {
                Row row = rows.get(found.trigger().key());
                if (row == null || !queued(row).isAsFarAs(found)) {
                    return false;
                }
                rows.remove(found.trigger().key());
                rows.put(other.key(), new Row(other, other.progress().due(), SCHEDULED, data));
                return true;
            });
        }

        @Override
        public Mono<Backlog> backlog(QueueTarget target, int limit) {
            return call(() -> {
                List<Instant> due = rows.values().stream()
                        .filter(row -> row.queue().startsWith(TARGET)
                                && QueueTarget.parse(row.queue().substring(TARGET.length()))
                                        .withoutKey()
                                        .equals(target))
                        .map(Row::dueAt)
                        .sorted()
                        .limit(limit)
                        .toList();
                return new Backlog(due.size(), due.isEmpty() ? null : due.get(0));
            });
        }

        @Override
        public Mono<Long> countParked(QueueTarget target) {
            return backlog(target, Integer.MAX_VALUE).map(Backlog::count);
        }

        @Override
        public DocumentStore documents() {
            return new StoredDocuments();
        }

        private final class StoredDocuments implements DocumentStore {

            @Override
            public Mono<List<Document>> read(KeyRange range, int limit) {
                return call(() -> contents.subMap(range.from(), range.to()).entrySet().stream()
                        .limit(limit)
                        .map(each -> new Document(each.getKey(), each.getValue().getKey()))
                        .toList());
            }

            @Override
            public Mono<Boolean> write(String key, @Nullable String expected, String content, Instant expiry) {
                return call(() -> {
                    if (expected != null
                            && !expected.equals(
                                    contents.containsKey(key)
                                            ? contents.get(key).getKey()
                                            : "")) {
                        return false;
                    }
                    contents.put(key, Map.entry(content, expiry));
                    return true;
                });
            }

            @Override
            public Mono<Void> delete(KeyRange range) {
                return run(() -> contents.subMap(range.from(), range.to()).clear());
            }

            @Override
            public Mono<Void> expire(Instant now) {
                return run(() ->
                        contents.values().removeIf(each -> !each.getValue().isAfter(now)));
            }
        }

        private static Trigger with(Trigger trigger, Progress progress) {
            return new Trigger(
                    trigger.key(),
                    trigger.generation(),
                    trigger.target(),
                    progress,
                    trigger.job(),
                    trigger.dataBytes());
        }
    }
}
