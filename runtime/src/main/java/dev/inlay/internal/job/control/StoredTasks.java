package dev.inlay.internal.job.control;

import dev.inlay.internal.job.model.JobNameTable;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.FailureReport;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobRun;
import dev.inlay.job.TaskInfo;
import dev.inlay.job.TaskState;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads the jobs and failed triggers of an application for one search, and tells their states. */
final class StoredTasks {

    /** How many jobs a search for a part of a text reads: in each queue, and in all queues of a kind together. */
    private static final int MAX_OF_QUEUE = 1000;

    private static final int MAX_OF_QUEUES = 5000;
    private static final int MIN_OF_QUEUE = 50;
    private static final int CONCURRENT_READS = 10;

    private final ApplicationStore store;
    private final JobListing listing;
    private final TaskFilter filter;
    private final Predicate<TaskInfo> matcher;
    private final JobNameTable<String> methodsOfJobs = new JobNameTable<>();
    private final Map<String, JobRun> running = new HashMap<>();
    private final Map<String, TaskText> textsOfRunning = new HashMap<>();
    private final Instant now;
    private volatile boolean isComplete = true;

    private StoredTasks(ApplicationStore store, TaskFilter filter, List<RunningJobs.Reported> instances) {
        this.store = store;
        this.listing = store.listing();
        this.filter = filter;
        this.matcher = filter.matcher();
        this.now = store.time().now().truncatedTo(ChronoUnit.MICROS);
        filter.methodsOfJobs().forEach(methodsOfJobs::putForPattern);
        instances.forEach(instance -> running.putAll(instance.active().running()));
        instances.forEach(instance -> textsOfRunning.putAll(instance.active().texts()));
    }

    static Mono<StoredTasks> open(ApplicationStore store, TaskFilter filter) {
        filter.methods().forEach(ApplicationStore::checkName);
        return RunningJobs.alive(store).collectList().map(instances -> new StoredTasks(store, filter, instances));
    }

    /** Whether no limit has cut what was read so far. */
    boolean isComplete() {
        return isComplete;
    }

    void cut() {
        isComplete = false;
    }

    /** The first elements, and a note if there are more. */
    <T> Flux<T> atMost(int limit, Flux<T> all) {
        return all.take(limit + 1L).index().handle((each, sink) -> {
            if (each.getT1() < limit) {
                sink.next(each.getT2());
            } else {
                cut();
            }
        });
    }

    Flux<String> failedQueues() {
        return store.jobs()
                .failedTriggers()
                .queues(store.failedPrefix(), now)
                .flatMapIterable(queues -> queues)
                .filter(queue -> filter.hasMethod(QueueNames.methodOfFailed(queue)));
    }

    /** The queues in which due jobs wait for a method, without those of concurrency keys. */
    Flux<String> parkedQueues() {
        String ofApplication = QueueNames.parked(store.target());
        return Flux.just(
                        ofApplication,
                        QueueNames.PARKED_FOR_METHOD + store.target().text())
                .concatMap(listing::queues)
                .concatMapIterable(queues -> queues)
                .filter(queue ->
                        filter.hasMethod(QueueNames.targetOf(queue).asMethod().name()))
                .concatWithValues(ofApplication);
    }

    private Flux<String> claimedQueues() {
        return listing.queues(QueueNames.CLAIMED)
                .flatMapIterable(queues -> queues)
                .filter(queue -> QueueNames.placeOf(queue) == QueuedJob.Place.CLAIMED);
    }

    /** Each concurrency key has a queue, so only a sample of these tasks can be sorted. */
    private Flux<JobListing.Listed> waitingForKeys(boolean withData) {
        Flux<String> prefixes = filter.methods().isEmpty()
                ? Flux.just(QueueNames.PARKED_FOR_KEY + store.target().text())
                : Flux.fromIterable(filter.methods())
                        .map(method -> QueueNames.ofKeys(store.target().taskMethod(method)));
        return prefixes.concatMap(prefix -> atMost(
                JobListing.PAGE,
                listing.inQueues(prefix, JobListing.PAGE + 1, withData).flatMapIterable(found -> found)));
    }

    /** The due jobs that are in no queue of a method: those that nobody has claimed yet, and those that wait in an instance. */
    Flux<FoundTask> dueOutsideOfMethods() {
        return claimedQueues()
                .concatWithValues(QueueNames.SCHEDULED)
                .concatMap(queue -> walk(TaskState.DUE, queue, null, JobListing.PAGE));
    }

    /**
     * The tasks of a state in their order, among others that were looked at. The data are not read.
     *
     * @param after null for the beginning
     * @param needed how many matches the caller takes at most
     */
    Flux<FoundTask> inOrder(TaskState state, @Nullable TaskPosition after, int needed) {
        int firstPage = Math.min(needed, JobListing.PAGE);
        Function<String, Flux<FoundTask>> walk = queue -> walk(state, queue, after, firstPage);
        return switch (state) {
            case RUNNING ->
                FoundTask.first(
                        claimedQueues()
                                .concatMap(queue -> listing.walk(queue, JobListing.Place.FIRST, JobListing.PAGE, false))
                                .map(step -> unordered(step.job(), state))
                                .concatWith(followed()),
                        after,
                        needed);
            case RETRYING -> walk.apply(QueueNames.SCHEDULED);
            case FAILED -> merge(failedQueues().map(walk));
            case DUE ->
                merge(Flux.concat(parkedQueues(), claimedQueues(), Mono.just(QueueNames.SCHEDULED))
                        .map(walk)
                        .concatWith(Mono.just(FoundTask.first(
                                waitingForKeys(false).map(job -> unordered(job, state)), after, needed))));
            case SCHEDULED ->
                ofSmallMethod()
                        .map(all -> FoundTask.first(
                                Flux.fromIterable(all).map(job -> unordered(job, state)), after, needed))
                        .defaultIfEmpty(Flux.defer(() -> walk.apply(QueueNames.SCHEDULED)))
                        .flatMapMany(tasks -> tasks);
            case SUCCEEDED -> new SucceededTasks(store, filter).inOrder(after, needed);
        };
    }

    private static Flux<FoundTask> merge(Flux<Flux<FoundTask>> queues) {
        return queues.collectList().flatMapMany(all -> JobListing.merge(all, FoundTask.ORDER));
    }

    /** All jobs of the method, whose few scheduled ones the queue may have behind any number of others. Empty if there are many. */
    private Mono<List<JobListing.Listed>> ofSmallMethod() {
        if (filter.methods().isEmpty() || filter.hasMethod(JobMethodStatus.OTHER)) {
            return Mono.empty();
        }
        Stream<String> patterns = filter.methodsOfJobs().entrySet().stream()
                .filter(job -> filter.hasMethod(job.getValue()))
                .map(job -> job.getKey().replaceFirst("\\*$", ""));
        return Flux.fromStream(Stream.concat(filter.methods().stream().map(TaskNames::prefixOf), patterns))
                .concatMap(prefix -> listing.withPrefix(store.keyPrefix() + prefix, JobListing.PAGE))
                .concatMapIterable(found -> found)
                .take(JobListing.PAGE)
                .collectList()
                .filter(all -> all.size() < JobListing.PAGE);
    }

    /** The queue of the scheduled jobs has the due ones first. */
    private Flux<FoundTask> walk(TaskState state, String queue, @Nullable TaskPosition after, int firstPage) {
        boolean isScheduled = queue.equals(QueueNames.SCHEDULED);
        JobListing.Place from = after == null || after.state() != state ? JobListing.Place.FIRST : after.placeIn(queue);
        Instant time = from.time();
        if (isScheduled && state != TaskState.DUE && (time == null || !time.isAfter(now))) {
            from = JobListing.Place.at(now.plus(1, ChronoUnit.MICROS));
        }
        return listing.walk(queue, from, firstPage, false)
                .takeWhile(step -> !isScheduled
                        || state != TaskState.DUE
                        || !step.job().at().isAfter(now))
                .map(step -> new FoundTask(
                        TaskPosition.inQueue(state, step),
                        matching(step.job(), state),
                        step.job().trigger().key()));
    }

    /** The tasks that may have the text, with their data, in any order. */
    Flux<FoundTask> withText() {
        boolean isDue = filter.has(TaskState.DUE);
        if (filter.state() == TaskState.SUCCEEDED) {
            return Flux.empty();
        }
        // The queues come first, because reading them deletes the failed triggers that have expired.
        Flux<JobListing.Listed> candidates = Flux.concat(
                filter.has(TaskState.FAILED) ? beginnings(failedQueues()) : Flux.empty(),
                new TaskLookup(store).candidates(filter, this::cut),
                isDue || filter.has(TaskState.RUNNING) ? beginnings(claimedQueues()) : Flux.empty(),
                isDue ? beginnings(parkedQueues()).concatWith(waitingForKeys(true)) : Flux.empty(),
                isDue || filter.has(TaskState.RETRYING) || filter.has(TaskState.SCHEDULED)
                        ? beginnings(Flux.just(QueueNames.SCHEDULED))
                        : Flux.empty());
        return candidates
                .distinct(job -> job.trigger().key())
                .map(job -> unordered(job, stateOf(job)))
                .map(found -> new FoundTask(found.position(), found.task(), null))
                .concatWith(followed());
    }

    /** The running tasks whose rows their duplicates have overwritten. Only the reports of their instances have them. */
    private Flux<FoundTask> followed() {
        return Flux.fromIterable(textsOfRunning.entrySet())
                .flatMap(each -> followed(each.getKey(), each.getValue()), CONCURRENT_READS);
    }

    private Mono<FoundTask> followed(String triggerId, TaskText text) {
        JobRun run = Objects.requireNonNull(running.get(triggerId));
        TaskInfo task = filter.describe(run, text.mapArguments(store.keys()::decryptIfPossible), TaskState.RUNNING);
        return !matcher.test(task)
                ? Mono.empty()
                : store.find(run.job())
                        .filter(stored ->
                                !stored.trigger().attempt().triggerId().equals(triggerId))
                        .map(other -> new FoundTask(
                                new TaskPosition(TaskState.RUNNING, run.started(), run.id()), task, null));
    }

    private Flux<JobListing.Listed> beginnings(Flux<String> queues) {
        return queues.collectList().flatMapMany(all -> {
            int each = Math.max(MIN_OF_QUEUE, Math.min(MAX_OF_QUEUE, MAX_OF_QUEUES / Math.max(1, all.size())));
            return Flux.fromIterable(all)
                    .concatMap(queue ->
                            atMost(each, listing.walk(queue, JobListing.Place.FIRST, each % JobListing.PAGE + 1, true)))
                    .map(JobListing.Step::job);
        });
    }

    private FoundTask unordered(JobListing.Listed job, TaskState state) {
        TaskInfo task = matching(job, state);
        String key = job.trigger().key();
        return new FoundTask(new TaskPosition(state, task == null ? job.at() : task.time(), key), task, key);
    }

    /** Adds what the data of a match tell, unless the task has ended meanwhile. */
    Mono<TaskInfo> completed(FoundTask found) {
        TaskInfo task = Objects.requireNonNull(found.task());
        String key = found.unread();
        return key == null
                ? Mono.just(task)
                : listing.withKey(key)
                        .map(job -> describe(job, task.state(), task.time(), task.runId()))
                        .defaultIfEmpty(task);
    }

    private TaskState stateOf(JobListing.Listed job) {
        if (QueueNames.isFailed(job.queue())) {
            return TaskState.FAILED;
        } else if (job.queue().equals(QueueNames.SCHEDULED) && job.at().isAfter(now)) {
            return job.trigger().progress().failures() > 0 ? TaskState.RETRYING : TaskState.SCHEDULED;
        }
        return runOf(job) == null ? TaskState.DUE : TaskState.RUNNING;
    }

    private @Nullable JobRun runOf(JobListing.Listed job) {
        return QueueNames.placeOf(job.queue()) == QueuedJob.Place.CLAIMED
                ? running.get(job.trigger().attempt().triggerId())
                : null;
    }

    private @Nullable TaskInfo matching(JobListing.Listed job, TaskState state) {
        if (stateOf(job) != state || !isOwn(job)) {
            return null;
        }
        JobRun run = runOf(job);
        TaskInfo task = describe(job, state, run == null ? job.at() : run.started(), run == null ? null : run.id());
        return matcher.test(task) ? task : null;
    }

    /** Leaves out other applications, the reminders that have not failed, and the tasks that a transaction has staged under a longer key. */
    private boolean isOwn(JobListing.Listed job) {
        Trigger trigger = job.trigger();
        return trigger.key().startsWith(store.failedPrefix())
                ? QueueNames.isFailed(job.queue()) || !(trigger.target() instanceof QueueTarget.ActorType)
                : trigger.key().equals(store.keyPrefix() + trigger.name()) && !ReservedJobs.contains(trigger.name());
    }

    private TaskInfo describe(JobListing.Listed job, TaskState state, Instant time, @Nullable String runId) {
        Trigger trigger = job.trigger();
        JobKey key = trigger.jobKey();
        TaskText text = TaskText.of(trigger.name(), job.data(), filter.withArguments(), store.keys());
        FailureReport report = FailedJobs.reportOf(trigger);
        return new TaskInfo(
                trigger.name(),
                methodOf(job, key),
                state,
                time,
                trigger.progress().failures(),
                text.key(),
                key.target() instanceof JobTarget.Actor actor ? actor.id() : text.label(),
                text.arguments(),
                runId,
                state == TaskState.FAILED
                        ? new TaskInfo.Failure(
                                FailedJobs.idOf(trigger.key()),
                                store.keys().decryptIfPossible(report.reason()),
                                store.keys().decryptIfPossible(report.stackTrace()))
                        : null);
    }

    private String methodOf(JobListing.Listed job, JobKey key) {
        if (QueueNames.isFailedOfMethod(job.queue())) {
            return QueueNames.methodOfFailed(job.queue());
        }
        String named = FailedJobs.methodOf(key);
        return named.equals(JobMethodStatus.OTHER)
                ? Objects.requireNonNullElse(methodsOfJobs.get(key.name()), named)
                : named;
    }
}
