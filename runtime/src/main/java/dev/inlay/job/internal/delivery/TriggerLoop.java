package dev.inlay.job.internal.delivery;

import com.google.protobuf.Any;
import dev.inlay.internal.schedule.DeclineTimeout;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.Outcome;
import dev.inlay.internal.schedule.TriggerLog;
import dev.inlay.internal.schedule.TriggerRule;
import dev.inlay.job.internal.store.JobStore;
import dev.inlay.job.internal.store.StoreException;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.JobTimes;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.time.Durations;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.util.retry.Retry;

/**
 * Triggers due jobs: claims them from the database, lets the {@link Dispatcher} decide who gets them, sends them, and records
 * their results.
 *
 * <p>It wakes up when the next job is due, and at least every second, because another replica may have stored or left a job.
 * All state belongs to one thread; the public methods can be called on any and do not block.
 */
public final class TriggerLoop {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.scheduler.server");

    static final int CLAIM_BATCH = 500;

    private static final Duration MAX_SLEEP = Duration.ofSeconds(1);
    private static final Duration PARKED_CHECK = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    /** Until each trigger that was declined here has been due again. */
    private static final Duration YIELD_TIME = TriggerRule.MAX_REDELIVERY_AFTER_DECLINE.multipliedBy(2);

    private static final long MIN_YIELD_MILLIS = 100;
    private static final long MAX_YIELD_MILLIS = 300;

    private final JobStore store;
    private final JobTimes times;
    private final TriggerListener listener;
    private final TimeSource time;
    private final Scheduler.Worker loop;
    private final Dispatcher dispatcher;
    private final SendBudget budget;
    private final LostClaims lostClaims;
    private final DeclineTimeout declines = new DeclineTimeout();
    private final Map<Long, Outbox> outboxes = new HashMap<>();
    private final Set<String> parkedTargets = new LinkedHashSet<>();
    private final Disposable.Swap alarm = Disposables.swap();
    private final Disposable.Swap parkedCheck = Disposables.swap();
    private final Sinks.Empty<Void> idle = Sinks.empty();
    private Instant alarmAt = Instant.MAX;
    private Instant yieldsUntil = Instant.MIN;
    private boolean hasOtherReplicas;
    private long lastStream;
    private int pendingWrites;
    private boolean isClaiming;
    private boolean isClaimingParked;
    private boolean isCheckingParked;
    private boolean isRunning;
    private boolean isFailing;
    private volatile boolean isStopping;
    private volatile boolean isClosed;

    /**
     * @param claimedBytes the memory for claimed triggers, without their data
     * @param sentBytes the memory for data that are being sent
     * @param thread a scheduler with one thread; the caller closes it
     */
    public TriggerLoop(
            JobStore store,
            JobTimes times,
            TriggerListener listener,
            long claimedBytes,
            long sentBytes,
            Scheduler thread,
            TimeSource time) {
        this.store = store;
        this.times = times;
        this.listener = listener;
        this.time = time;
        this.loop = thread.createWorker();
        this.dispatcher = new Dispatcher(claimedBytes, time);
        this.budget = new SendBudget(sentBytes);
        this.lostClaims = new LostClaims(time);
    }

    /** The stream of an application. */
    public final class Connection {

        private final long id;

        private Connection(long id) {
            this.id = id;
        }

        /** The connection can send again. */
        public void ready() {
            loop.schedule(() -> flush(id));
        }

        /** The application has returned the result of a delivery. Unknown ones are ignored. */
        public void finish(long delivery, Outcome outcome) {
            loop.schedule(() -> apply(dispatcher.finish(id, delivery, outcome)));
        }

        /**
         * The application has declined a job, and other instances of it are connected only to other replicas. For a while, this one
         * claims a little late. Otherwise the replica with the fastest clock would claim the job each time.
         */
        public void yieldToOtherReplicas() {
            loop.schedule(() -> yieldsUntil = time.now().plus(YIELD_TIME));
        }

        /** The application accepts other targets from now on. The results of its running triggers still count. */
        public void change(Subscription subscription) {
            loop.schedule(() -> apply(dispatcher.change(id, subscription)));
        }

        /** The stream has ended. Its triggers are delivered again. Can be called again. */
        public void close() {
            loop.schedule(() -> disconnect(id));
        }
    }

    /** Starts to claim due jobs. The replica must have joined. */
    public void start() {
        loop.schedule(() -> {
            isRunning = !isStopping;
            lostClaims.start();
            wakeAt(time.now());
            claimNextParked();
            parkedCheck.update(loop.schedulePeriodically(
                    this::tick, PARKED_CHECK.toMillis(), PARKED_CHECK.toMillis(), TimeUnit.MILLISECONDS));
        });
    }

    /**
     * Stops to claim due jobs. Completes when the claimed ones are done; the caller decides how long that may take.
     */
    public Mono<Void> stop() {
        return Mono.defer(() -> {
            isStopping = true;
            loop.schedule(() -> {
                isRunning = false;
                alarm.dispose();
                parkedCheck.dispose();
                checkIdle();
            });
            return idle.asMono();
        });
    }

    /** Ends the connections of all applications. Claimed triggers stay claimed. */
    public void close() {
        loop.schedule(() -> {
            isClosed = true;
            dispatcher.forgetTriggers();
            outboxes.values().forEach(Outbox::close);
            outboxes.clear();
        });
    }

    private void disconnect(long stream) {
        Outbox outbox = outboxes.remove(stream);
        if (outbox != null) {
            outbox.close();
            apply(dispatcher.disconnect(stream));
        }
    }

    /** Stores a job, and triggers it when it is due; see {@link JobStore#create}. */
    public Mono<Boolean> create(Trigger first, @Nullable Any data, boolean overwrite) {
        return Mono.defer(() -> {
            Instant due = first.progress().due();
            boolean isDue = !isStopping && !due.isAfter(time.now());
            if (!isDue) {
                return store.create(first, false, data, overwrite)
                        .doOnNext(created -> loop.schedule(() -> wakeAt(due)));
            }
            LostClaims.Transit transit = lostClaims.inTransit(first);
            return store.create(first, true, data, overwrite)
                    .doOnNext(created -> loop.schedule(() -> {
                        transit.end();
                        if (created) {
                            apply(dispatcher.trigger(List.of(first)));
                        }
                    }))
                    .doOnError(error -> {
                        transit.end();
                        lostClaims.check(error);
                    })
                    // The job is claimed even if the caller does not wait.
                    .cache();
        });
    }

    /** Connects an application. Triggers can arrive before this method returns. */
    public Connection connect(Subscription subscription, Outlet outlet) {
        Connection connection = new Connection(nextStream());
        loop.schedule(() -> {
            outboxes.put(connection.id, new Outbox(outlet, budget, this::load, this::send));
            apply(dispatcher.connect(connection.id, subscription));
        });
        return connection;
    }

    private synchronized long nextStream() {
        return ++lastStream;
    }

    /** Forgets the claimed triggers, because other replicas have taken them over. */
    public void forgetTriggers() {
        loop.schedule(dispatcher::forgetTriggers);
    }

    /** Looks for triggers that this replica has claimed without its knowledge, and delivers them. Those in progress are not repeated. */
    public void recoverClaims() {
        lostClaims.suspect();
    }

    /** See {@link Dispatcher#share}. */
    public void share(int replicas, int index) {
        loop.schedule(() -> {
            hasOtherReplicas = replicas > 1;
            apply(dispatcher.share(replicas, index));
        });
    }

    /** Reads the state of the dispatcher on its thread. */
    public void inspect(Consumer<Dispatcher> reader) {
        loop.schedule(() -> reader.accept(dispatcher));
    }

    private void apply(List<Effect> effects) {
        Set<Long> streams = new LinkedHashSet<>();
        for (Effect effect : effects) {
            if (effect instanceof Effect.Send send) {
                Outbox outbox = outboxes.get(send.delivery().stream());
                if (outbox != null) {
                    outbox.add(send.delivery());
                    streams.add(send.delivery().stream());
                }
            } else if (effect instanceof Effect.Finish finish) {
                finish(finish.delivery(), finish.outcome());
            } else if (effect instanceof Effect.Park park) {
                park(park.trigger());
            } else if (effect instanceof Effect.ClaimParked claim) {
                claimParked(claim.target());
            } else if (effect instanceof Effect.Throttled throttled) {
                listener.throttled(throttled.target(), throttled.concurrencyKey());
            }
        }
        streams.forEach(this::flush);
    }

    private void flush(long stream) {
        Outbox outbox = outboxes.get(stream);
        if (outbox != null) {
            outbox.flush();
        }
    }

    private void send(Outlet outlet, Delivery delivery, Optional<Any> data) {
        if (data.isEmpty()) {
            apply(dispatcher.drop(delivery));
        } else if (dispatcher.isRunning(delivery)) {
            outlet.send(delivery, data.get());
        }
    }

    private void load(List<Trigger> triggers, Consumer<List<Optional<Any>>> result) {
        retry(store.load(triggers)).subscribe(data -> loop.schedule(() -> result.accept(data)), this::abandoned);
    }

    private void finish(Delivery delivery, Outcome reported) {
        Instant now = time.now();
        Trigger trigger = delivery.trigger();
        Outcome outcome = declines.apply(trigger.key(), trigger.progress(), reported, now);
        if (!outcome.isAttempt()) {
            listener.undelivered(trigger.target());
        } else {
            listener.finished(delivery, outcome.isDelivered(), Duration.between(delivery.began(), now));
        }
        TriggerRule.Step step = times.after(trigger, outcome, delivery.began(), now);
        String fault = step.fault();
        if (fault != null) {
            TriggerLog.suspended(nameOf(trigger), fault);
        }
        if (step.isUsedUp()) {
            TriggerLog.usedUp(nameOf(trigger), outcome);
        }
        NextAttempt next = step.next();
        write(
                trigger,
                step.isUsedUp() ? store.fail(trigger, next, now, outcome.reason()) : store.finish(trigger, next),
                () -> {
                    if (next != null) {
                        wakeAt(next.at());
                    }
                });
    }

    private static String nameOf(Trigger trigger) {
        JobMetadata metadata = trigger.job().getMetadata();
        return TriggerLog.nameOf(JobKeys.jobKey(trigger.job().getName(), metadata)) + " of " + metadata.getNamespace()
                + "/" + metadata.getAppId();
    }

    private void park(Trigger trigger) {
        listener.undelivered(trigger.target());
        write(trigger, store.park(trigger), () -> {
            // An application may have connected in the meantime.
            if (dispatcher.accepts(trigger.target())) {
                claimParked(trigger.target());
            }
        });
    }

    private void write(Trigger trigger, Mono<Void> write, Runnable then) {
        LostClaims.Transit transit = lostClaims.inTransit(trigger);
        pendingWrites++;
        retry(write)
                .subscribe(
                        none -> {},
                        error -> LOG.error("The result of a trigger could not be stored", error),
                        () -> loop.schedule(() -> {
                            pendingWrites--;
                            transit.end();
                            then.run();
                            checkIdle();
                        }));
    }

    /** Results must not get lost while the database is unavailable: the job would be triggered again. */
    private <T> Mono<T> retry(Mono<T> call) {
        return call.retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_DELAY)
                .filter(error -> error instanceof StoreException && !isClosed)
                .scheduler(time.scheduler()));
    }

    private void checkIdle() {
        if (!isRunning && pendingWrites == 0 && dispatcher.claimed() == 0) {
            idle.tryEmitEmpty();
        }
    }

    private void wakeAt(Instant at) {
        if (!at.isBefore(alarmAt) || !isRunning) {
            return;
        }
        alarmAt = at;
        if (!isClaiming) {
            long nanos = Durations.nanosUntil(time.now(), at.plusMillis(yieldMillis()));
            alarm.update(loop.schedule(this::claimDue, nanos, TimeUnit.NANOSECONDS));
        }
    }

    /** With jitter, because each version may decline the jobs of the other one. */
    private long yieldMillis() {
        return hasOtherReplicas && time.now().isBefore(yieldsUntil)
                ? ThreadLocalRandom.current().nextLong(MIN_YIELD_MILLIS, MAX_YIELD_MILLIS)
                : 0;
    }

    private void claimDue() {
        if (isClaiming || !isRunning) {
            return;
        }
        isClaiming = true;
        alarmAt = Instant.MAX;
        if (!isClaimingParked && lostClaims.isSearchDue()) {
            recover();
            return;
        }
        store.claimDue(time.now(), CLAIM_BATCH)
                .subscribe(claimed -> loop.schedule(() -> claimed(claimed)), error -> loop.schedule(() -> fail(error)));
    }

    /** No other claim is under way. */
    private void recover() {
        lostClaims.beginSearch(dispatcher.triggers());
        store.claimed()
                .subscribe(
                        claimed -> loop.schedule(() -> {
                            claimed(new JobStore.Claimed(
                                    lostClaims.endSearch(claimed, dispatcher.triggers()), time.now()));
                            claimNextParked();
                        }),
                        error -> loop.schedule(() -> {
                            lostClaims.abortSearch();
                            fail(error);
                        }));
    }

    private void claimed(JobStore.Claimed claimed) {
        if (isFailing) {
            isFailing = false;
            LOG.info("The database of the scheduler is available again");
        }
        apply(dispatcher.trigger(lostClaims.withoutTransits(claimed.triggers())));
        Instant latest = time.now().plus(MAX_SLEEP);
        Instant next = claimed.nextDue();
        continueAt(next == null || next.isAfter(latest) ? latest : next);
    }

    private void fail(Throwable error) {
        lostClaims.check(error);
        if (!isFailing) {
            isFailing = true;
            LOG.error(
                    "Due jobs cannot be read, trying again every {} s: {}",
                    RETRY_DELAY.toSeconds(),
                    error.getMessage());
        }
        continueAt(time.now().plus(RETRY_DELAY));
    }

    /** Sets the alarm again. Jobs that were stored while it was off may be due earlier. */
    private void continueAt(Instant at) {
        isClaiming = false;
        Instant earliest = alarmAt.isBefore(at) ? alarmAt : at;
        alarmAt = Instant.MAX;
        wakeAt(earliest);
    }

    private void tick() {
        apply(dispatcher.tick());
        long now = time.nanoTime();
        outboxes.values().forEach(outbox -> outbox.checkStalled(now, LOG::warn));
        checkParked();
    }

    /** Another replica may have parked triggers that an application accepts which is only connected to this one. */
    private void checkParked() {
        // While the database is silent, the checks would pile up in front of the other reads.
        if (isCheckingParked) {
            return;
        }
        isCheckingParked = true;
        store.parkedTargets()
                .doOnTerminate(() -> loop.schedule(() -> isCheckingParked = false))
                .subscribe(
                        targets -> loop.schedule(() ->
                                targets.stream().filter(dispatcher::accepts).forEach(this::claimParked)),
                        error -> LOG.debug("Parked triggers cannot be read, trying again", error));
    }

    private void claimParked(String target) {
        parkedTargets.add(target);
        claimNextParked();
    }

    private void claimNextParked() {
        if (isClaimingParked || lostClaims.isUnsettled() || !isRunning || parkedTargets.isEmpty()) {
            return;
        }
        String target = parkedTargets.iterator().next();
        parkedTargets.remove(target);
        isClaimingParked = true;
        retry(store.claimParked(target, CLAIM_BATCH).doOnError(lostClaims::check))
                .subscribe(
                        triggers -> loop.schedule(() -> {
                            isClaimingParked = false;
                            apply(dispatcher.trigger(lostClaims.withoutTransits(triggers)));
                            if (triggers.size() == CLAIM_BATCH && dispatcher.accepts(target)) {
                                parkedTargets.add(target);
                            }
                            claimNextParked();
                        }),
                        this::abandoned);
    }

    private void abandoned(Throwable error) {
        if (!isClosed) {
            LOG.error("Triggers cannot be read", error);
        }
    }
}
