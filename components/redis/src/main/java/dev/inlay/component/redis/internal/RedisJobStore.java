package dev.inlay.component.redis.internal;

import com.google.protobuf.Any;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.internal.job.model.DocumentStore;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.FailedJobs;
import dev.inlay.internal.job.store.FailedTriggerStore;
import dev.inlay.internal.job.store.JobListing;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.store.ListTooLongException;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.job.store.QueuedFailedTriggers;
import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.internal.job.store.Replica;
import dev.inlay.internal.job.store.StoreException;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The jobs of one application in Redis; {@code jobs.lua} describes the keys. A script holds up all clients of the server, so an operation
 * on any number of jobs is split into pages, and is atomic only for each page.
 *
 * <p>Redis counts the writes of each run. That shows a loss without {@code INFO}, which some services deny.
 */
final class RedisJobStore implements JobStore {

    private static final Logger LOG = LoggerFactory.getLogger(RedisJobStore.class);

    private static final int ALL = Integer.MAX_VALUE;
    private static final int LOAD_BATCH = 32;

    private final JobScript script;
    private final FailedTriggerStore failed;

    private volatile Replica self = new Replica("", 0, "", 0);
    private volatile boolean hasLostWrites;

    RedisJobStore(JobScript script) {
        this.script = script;
        this.failed = new QueuedFailedTriggers(new RedisFailedQueues(script, listing()), listing(), documents());
    }

    @Override
    public Mono<Replica> join(String id, String address) {
        return script.call("join", id, address)
                .map(reply -> new Replica(id, reply.number(), address, 0))
                .delayUntil(joined -> releaseAbandoned())
                .doOnNext(joined -> {
                    script.continueAs(joined.run(), 0);
                    self = joined;
                    hasLostWrites = false;
                });
    }

    @Override
    public Mono<List<Replica>> renew() {
        return Mono.defer(() -> {
            Replica own = self;
            return script.call("renew", own.id()).flatMap(reply -> {
                boolean isBehind = reply.flag();
                long writes = reply.number();
                boolean hasAbandoned = reply.flag();
                List<Replica> all = new ArrayList<>();
                while (reply.hasNext()) {
                    all.add(new Replica(reply.text(), reply.number(), reply.text(), reply.number()));
                }
                all.sort(Comparator.comparing(Replica::id));
                // Runs grow, so an earlier one is back only if the latest registration was lost.
                boolean isLost =
                        isBehind || all.stream().anyMatch(each -> each.id().equals(own.id()) && each.run() < own.run());
                return (hasAbandoned ? releaseAbandoned().thenReturn(all) : Mono.just(all)).doOnNext(renewed -> {
                    hasLostWrites = isLost;
                    if (isLost) {
                        // Each loss is reported once.
                        script.continueAs(own.run(), writes);
                    }
                });
            });
        });
    }

    private Mono<Void> releaseAbandoned() {
        return script.call("release").repeat().takeUntil(reply -> !reply.flag()).then();
    }

    @Override
    public boolean mayHaveLostWrites() {
        return hasLostWrites;
    }

    @Override
    public Mono<Boolean> isRegistered(long run) {
        return script.call("isRegistered", Long.toString(run)).map(reply -> reply.flag());
    }

    @Override
    public Mono<Void> expel(Replica replica) {
        return script.call("remove", replica.id(), replica.run(), replica.renewals())
                .then(releaseAbandoned());
    }

    @Override
    public Mono<Void> leave() {
        return Mono.fromSupplier(() -> self)
                .flatMap(own -> script.call("remove", own.id(), own.run()))
                .then(releaseAbandoned());
    }

    @Override
    public Mono<Boolean> create(Trigger first, boolean isDue, @Nullable Any data, boolean overwrite) {
        String ofDue = first.target().isOfMethod() ? QueueNames.parked(first.queueTarget()) : "";
        List<Object> arguments = new ArrayList<>(List.of(
                first.key(),
                JobEncoding.time(first.progress().due()),
                JobEncoding.body(first, data),
                isDue ? ofDue : QueueNames.SCHEDULED,
                overwrite));
        if (data != null) {
            arguments.add(data.toByteArray());
        }
        return script.call("create", arguments).map(ScriptReply::flag);
    }

    @Override
    public Mono<NamedJob> get(String key) {
        return script.call("get", key, ALL)
                .flatMapIterable(RedisJob::allOf)
                .singleOrEmpty()
                .map(RedisJob::job);
    }

    @Override
    public Mono<List<NamedJob>> list(String prefix) {
        return Mono.defer(() -> {
            AtomicLong bytes = new AtomicLong();
            return Flux.fromIterable(KeyRange.withoutTasks(prefix))
                    .concatMap(range -> script.jobs("between", "", range.from(), range.to(), ALL))
                    .<NamedJob>handle((stored, sink) -> {
                        if (bytes.addAndGet(stored.bytes()) > ListTooLongException.MAX_BYTES) {
                            sink.error(new ListTooLongException());
                        } else {
                            sink.next(stored.job());
                        }
                    })
                    .collectList();
        });
    }

    @Override
    public Mono<List<Trigger>> scan(String after, int limit) {
        return script.jobs("list", after, "", limit, 0)
                .take(limit)
                .map(RedisJob::trigger)
                .collectList();
    }

    @Override
    public Mono<Void> delete(String key) {
        return script.call("delete", key).then();
    }

    @Override
    public Mono<Void> deleteAll(String prefix) {
        return script.pages("deleteAll", "", List.of(prefix), reply -> reply).then();
    }

    @Override
    public Mono<Claimed> claimDue(Instant now, int limit) {
        return script.call("claimDue", JobEncoding.time(now), limit).map(reply -> {
            String next = reply.text();
            return new Claimed(triggers(RedisJob.allOf(reply)), next.isEmpty() ? null : JobEncoding.time(next));
        });
    }

    @Override
    public Mono<List<Trigger>> claimed() {
        return script.jobs("claimed", "").collectList().map(RedisJobStore::triggers);
    }

    @Override
    public Mono<List<Trigger>> claimParked(QueueTarget target, int limit) {
        return script.call("claimParked", QueueNames.parked(target), limit)
                .map(reply -> triggers(RedisJob.allOf(reply)));
    }

    private static List<Trigger> triggers(List<RedisJob> claimed) {
        return claimed.stream()
                .flatMap(job -> ifReadable(job.key(), job::trigger).stream())
                .sorted(Comparator.comparing(trigger -> trigger.progress().due()))
                .toList();
    }

    /** A damaged job must not stop the others. It stays claimed until this run ends. */
    private static <T> Optional<T> ifReadable(String key, Supplier<T> reader) {
        try {
            return Optional.of(reader.get());
        } catch (StoreException | IllegalArgumentException e) {
            LOG.error("Job {} is not triggered: {} (cure: replace or delete it)", key, e.getMessage());
            return Optional.empty();
        }
    }

    @Override
    public Mono<List<QueueTarget>> parkedTargets() {
        return script.call("parkedTargets")
                .map(reply -> texts(reply).stream().map(QueueTarget::parse).toList());
    }

    @Override
    public Mono<List<String>> parkedKeys(QueueTarget methodTarget, String after, int limit) {
        return script.call("parkedKeys", QueueNames.ofKeys(methodTarget), after, limit)
                .map(RedisJobStore::texts);
    }

    private static List<String> texts(ScriptReply reply) {
        List<String> texts = new ArrayList<>();
        while (reply.hasNext()) {
            texts.add(reply.text());
        }
        return texts;
    }

    @Override
    public Mono<Void> park(Trigger trigger) {
        return script.call(
                        "park", trigger.key(), JobEncoding.identity(trigger), QueueNames.parked(trigger.queueTarget()))
                .then();
    }

    @Override
    public Mono<List<Optional<Any>>> load(List<Trigger> triggers) {
        return Flux.fromIterable(triggers)
                .buffer(LOAD_BATCH)
                .concatMap(this::loadBatch)
                .concatMapIterable(data -> data)
                .collectList();
    }

    private Mono<List<Optional<Any>>> loadBatch(List<Trigger> triggers) {
        List<String> identities = triggers.stream()
                .flatMap(trigger -> Stream.of(trigger.key(), JobEncoding.identity(trigger)))
                .toList();
        return script.call("load", identities).map(reply -> {
            List<Optional<Any>> loaded = new ArrayList<>();
            for (Trigger trigger : triggers) {
                boolean isClaimed = reply.flag();
                byte[] data = reply.bytes();
                loaded.add(
                        isClaimed
                                ? ifReadable(
                                        trigger.key(), () -> RedisJob.parseData(UnsafeByteOperations.unsafeWrap(data)))
                                : Optional.empty());
            }
            return loaded;
        });
    }

    @Override
    public Mono<Void> finish(Trigger trigger, @Nullable NextAttempt next) {
        return end("finish", trigger, next).then();
    }

    private Mono<ScriptReply> end(String operation, Trigger trigger, @Nullable NextAttempt next, Object... more) {
        List<Object> arguments = new ArrayList<>(List.of(trigger.key(), JobEncoding.identity(trigger)));
        arguments.addAll(List.of(more));
        if (next != null) {
            arguments.add(JobEncoding.time(next.at()));
            arguments.add(JobEncoding.progress(trigger.generation(), next.progress()));
        }
        return script.call(operation, arguments);
    }

    @Override
    public Mono<Void> keep(Trigger trigger, Any data, Instant now, String report) {
        return FailedJobs.keep(
                this,
                trigger,
                report,
                kept -> script.call(
                                "create",
                                List.<Object>of(
                                        kept.key(),
                                        JobEncoding.time(now),
                                        JobEncoding.body(kept, data),
                                        FailedJobs.queueOf(kept),
                                        false,
                                        data.toByteArray()))
                        .map(ScriptReply::flag));
    }

    @Override
    public Mono<Boolean> fail(Trigger trigger, @Nullable NextAttempt next, Instant now, String report) {
        return fail(trigger, FailedJobs.firstNumber(trigger), next, now, report);
    }

    private Mono<Boolean> fail(Trigger trigger, long number, @Nullable NextAttempt next, Instant now, String report) {
        return end(
                        "fail",
                        trigger,
                        next,
                        FailedJobs.queueOf(trigger),
                        FailedJobs.key(trigger, number),
                        JobEncoding.time(now),
                        JobEncoding.identity(
                                ThreadLocalRandom.current().nextLong(),
                                0,
                                trigger.progress().failures() + 1),
                        FailedJobs.definition(trigger, report).toByteArray())
                .flatMap(
                        reply -> reply.flag() ? fail(trigger, number + 1, next, now, report) : Mono.just(reply.flag()));
    }

    @Override
    public FailedTriggerStore failedTriggers() {
        return failed;
    }

    @Override
    public Mono<QueuedJob> find(String key) {
        return script.call("find", key).filter(ScriptReply::hasNext).map(reply -> {
            QueuedJob.Place place = QueueNames.placeOf(reply.text());
            RedisJob job = RedisJob.allOf(reply).get(0);
            return new QueuedJob(job.trigger(), place, JobEncoding.time(job.at()));
        });
    }

    @Override
    public Mono<Boolean> reschedule(Trigger trigger, Instant due) {
        return script.call("reschedule", trigger.key(), JobEncoding.identity(trigger), JobEncoding.time(due))
                .map(ScriptReply::flag);
    }

    @Override
    public Mono<Boolean> exchange(QueuedJob found, Trigger other, Any data) {
        Trigger trigger = found.trigger();
        return script.call(
                        "exchange",
                        trigger.key(),
                        JobEncoding.progress(trigger.generation(), trigger.progress()),
                        found.isClaimed(),
                        other.key(),
                        JobEncoding.time(other.progress().due()),
                        JobEncoding.body(other, data),
                        data.toByteArray())
                .map(ScriptReply::flag);
    }

    @Override
    public Mono<Backlog> backlog(QueueTarget target, int limit) {
        return script.call("count", QueueNames.parked(target), QueueNames.ofKeys(target))
                .map(reply -> {
                    long count = reply.number();
                    return new Backlog(Math.min(limit, count), count == 0 ? null : JobEncoding.time(reply.text()));
                });
    }

    @Override
    public Mono<Long> countParked(QueueTarget target) {
        return script.call("count", QueueNames.parked(target), QueueNames.ofKeys(target))
                .map(ScriptReply::number);
    }

    @Override
    public DocumentStore documents() {
        return new RedisJobDocuments(script);
    }

    @Override
    public JobListing listing() {
        return new RedisJobListing(script);
    }
}
