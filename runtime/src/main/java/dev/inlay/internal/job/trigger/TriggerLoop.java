package dev.inlay.internal.job.trigger;

import com.google.protobuf.Any;
import dev.inlay.internal.concurrent.RateLimit;
import dev.inlay.internal.delivery.Jitter;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * The engine of every scheduler. It claims due jobs from a {@link JobStore}, lets the {@link TriggerDispatcher} decide who gets them, sends
 * them, and records their results.
 *
 * <p>It wakes up when the next job is due, and polls the store unless that is {@linkplain JobStore#isLocal local}. All state belongs to one
 * thread; the public methods can be called on any and do not block.
 */
public final class TriggerLoop {

    private static final Duration TICK = Duration.ofSeconds(1);

    /** When a job is tried again that is running on another replica. With a jitter, because two replicas may have refused each other. */
    private static final Duration OVERLAP_DELAY = Duration.ofSeconds(1);

    private final JobStore store;
    private final JobTimes times;
    private final TriggerListener listener;
    private final TimeSource time;
    private final LoopThread thread;
    private final TriggerDispatcher dispatcher;
    private final LostClaims lostClaims;
    private final ClaimAlarm alarm;
    private final Pauses pauses;
    private final ConcurrencyPermits permits;
    private final ConcurrencyKeys keys;
    private final MethodQueues methods;
    private final RemovedMethods removed;
    private final ParkedClaims parked;
    private final DueClaims due;
    private final SendQueues outboxes;
    private final TriggerResults results;
    private final NameExclusion names;
    private final AtomicLong lastStream = new AtomicLong();
    private final Disposable.Swap ticks = Disposables.swap();
    private final Sinks.Empty<Void> idle = Sinks.empty();
    private @Nullable ReplicaLease lease;
    private boolean isTickScheduled;
    private volatile boolean isStopping;

    /**
     * @param claimedBytes the memory for claimed triggers, without their data
     * @param sentBytes the memory for data that are being sent
     * @param scheduler provides the thread; the caller closes it
     */
    public TriggerLoop(
            JobStore store,
            JobTimes times,
            TriggerListener listener,
            long claimedBytes,
            long sentBytes,
            Scheduler scheduler,
            TimeSource time) {
        this.store = store;
        this.times = times;
        this.listener = listener;
        this.time = time;
        this.thread = new LoopThread(scheduler, time);
        this.dispatcher = new TriggerDispatcher(claimedBytes, time);
        this.lostClaims = new LostClaims(time);
        this.alarm = new ClaimAlarm(thread, time, this::claimDue);
        this.pauses = new Pauses(store, this::pausesChanged, time);
        this.permits = new ConcurrencyPermits(store, thread, time);
        this.keys = new ConcurrencyKeys(store, dispatcher, time);
        this.methods = new MethodQueues(dispatcher, pauses, permits, time, this::claimParked);
        this.removed = new RemovedMethods(store, dispatcher, methods, thread, time);
        this.parked =
                new ParkedClaims(store, dispatcher, lostClaims, alarm, thread, methods, keys, removed, this::dispatch);
        this.due = new DueClaims(
                store, dispatcher, lostClaims, parked, alarm, thread, time, claimed -> dispatch(claimed, null));
        this.outboxes = new SendQueues(store, dispatcher, thread, sentBytes, this::drop);
        this.names = new NameExclusion(store, dispatcher, thread, outboxes::sendAll, this::deferOverlap, time);
        this.results =
                new TriggerResults(store, times, listener, lostClaims, names, alarm, thread, time, this::afterChange);
    }

    /** The stream of an application. */
    public final class Connection {

        private final long id = lastStream.incrementAndGet();

        private Connection() {}

        /** The connection can send again. */
        public void ready() {
            thread.execute(() -> outboxes.flush(id));
        }

        /** Only from within {@link Outlet#send}. */
        public TriggerClaim claimOf(TriggerDelivery delivery) {
            return lease == null ? TriggerClaim.PERMANENT : new StoredClaim(delivery, lease, store, times, time);
        }

        /** The application has returned the result of a delivery. Unknown ones are ignored. */
        public void finish(long delivery, TriggerOutcome outcome) {
            thread.execute(() -> apply(dispatcher.finish(id, delivery, outcome)));
        }

        /**
         * The application has declined a job, and other instances of it are connected only to other replicas. For a while, this one
         * claims a little late. Otherwise the replica with the fastest clock would claim the job each time.
         */
        public void yieldToOtherReplicas() {
            thread.execute(alarm::yieldToOtherReplicas);
        }

        /** The application accepts other targets from now on. The results of its running triggers still count. */
        public void change(TriggerSubscription subscription) {
            thread.execute(() -> streamsChanged(dispatcher.change(id, subscription)));
        }

        /** The stream has ended. Its triggers are delivered again. Can be called again. */
        public void close() {
            thread.execute(() -> {
                if (outboxes.close(id)) {
                    streamsChanged(dispatcher.disconnect(id));
                    names.deliveriesEnded();
                }
            });
        }
    }

    /** Starts to claim due jobs. The replica must have joined. */
    public void start() {
        RateLimit errors = new RateLimit(Duration.ofMinutes(1), time);
        Mono<Void> load = pauses.reload().doOnError(error -> {
            if (errors.tryAcquire()) {
                LoopThread.LOG.error("No job is triggered until the paused ones can be read: {}", error.getMessage());
            }
        });
        thread.read(load.thenReturn(true), loaded -> {
            if (!isStopping) {
                lostClaims.start();
                alarm.start();
                parked.claimNext();
                scheduleTick();
            }
        });
    }

    /** Stops to claim due jobs. Completes when the claimed ones are done; the caller decides how long that may take. */
    public Mono<Void> stop() {
        return Mono.defer(() -> {
            isStopping = true;
            thread.execute(() -> {
                alarm.stop();
                ticks.dispose();
                afterChange();
            });
            return idle.asMono();
        });
    }

    /** Ends the connections of all applications. Claimed triggers stay claimed. */
    public void close() {
        thread.execute(() -> {
            thread.close();
            dispatcher.forgetTriggers();
            outboxes.closeAll();
        });
    }

    /** Stores a job, and triggers it when it is due; see {@link JobStore#create}. */
    public Mono<Boolean> create(Trigger first, @Nullable Any data, boolean overwrite) {
        return Mono.defer(() -> {
            Instant at = first.progress().due();
            Trigger routed = methods.route(first);
            boolean isDue = !at.isAfter(time.now());
            if (isDue && routed.target().isOfMethod()) {
                return store.create(routed, true, data, overwrite).doOnNext(created -> {
                    wakeFor(routed.queueTarget());
                    if (store.isLocal()) {
                        // No poll would notice that nobody runs it.
                        thread.execute(() -> removed.parking(routed, false));
                    }
                });
            }
            if (isStopping || !isDue || !(pauses.areKnown() || first.target() instanceof QueueTarget.ActorType)) {
                return store.create(first, false, data, overwrite).doOnNext(created -> wakeAt(at));
            }
            LostClaims.Transit transit = lostClaims.inTransit(first);
            return store.create(first, true, data, overwrite)
                    .doOnNext(created -> thread.execute(() -> {
                        transit.end();
                        if (created) {
                            deliver(List.of(first), null);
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

    /** Claims due jobs at that time, or earlier. To be called after a job was scheduled in the store. */
    public void wakeAt(Instant at) {
        if (!alarm.ringsBy(at)) {
            thread.execute(() -> alarm.wakeAt(at));
        }
    }

    /** To be called after a job was parked in the store for this target. */
    public void wakeFor(QueueTarget target) {
        thread.execute(() -> parked.claimIfAccepted(target));
    }

    /** Completes when this replica acts on the pauses that are in the store now. */
    public Mono<Void> reloadPauses() {
        return pauses.reload().then(Mono.create(done -> thread.execute(done::success)));
    }

    /** The triggers that are sent from now on depend on this lease. */
    public void joined(ReplicaLease current) {
        thread.execute(() -> lease = current);
    }

    /** The runs of the replicas that a renewal has found. */
    public void registered(long own, Set<Long> all) {
        thread.execute(() -> {
            permits.registered(own, all);
            names.registered(own, all);
            keys.registered(own, all);
            removed.setReplicas(all.size());
            methods.refillAll();
        });
    }

    /** Connects an application. Triggers can arrive before this method returns. */
    public Connection connect(TriggerSubscription subscription, Outlet outlet) {
        Connection connection = new Connection();
        thread.execute(() -> {
            outboxes.open(connection.id, outlet);
            streamsChanged(dispatcher.connect(connection.id, subscription));
        });
        return connection;
    }

    /** Forgets the claimed triggers, because other replicas have taken them over. */
    public void forgetTriggers() {
        thread.execute(() -> {
            dispatcher.forgetTriggers();
            permits.forget();
            names.forget();
            keys.forget();
        });
    }

    /** Looks for triggers that this replica has claimed without its knowledge, and delivers them. Those in progress are not repeated. */
    public void recoverClaims() {
        lostClaims.suspect();
    }

    /** See {@link TriggerDispatcher#share}. */
    public void share(int replicas, int index) {
        thread.execute(() -> {
            alarm.setHasOtherReplicas(replicas > 1);
            apply(dispatcher.share(replicas, index));
        });
    }

    /** Reads the state of the dispatcher on its thread. */
    public void inspect(Consumer<TriggerDispatcher> reader) {
        thread.execute(() -> reader.accept(dispatcher));
    }

    private void claimDue() {
        due.claim();
    }

    private void claimParked(QueueTarget target) {
        parked.claim(target);
    }

    private void pausesChanged() {
        thread.execute(methods::refillAll);
    }

    private void streamsChanged(List<Effect> effects) {
        methods.streamsChanged();
        apply(effects);
    }

    private void drop(TriggerDelivery unsent) {
        apply(dispatcher.drop(unsent));
        names.ended(unsent);
        methods.left(unsent.trigger());
        methods.refill(unsent.trigger().target());
    }

    private void deferOverlap(TriggerDelivery unsent, boolean isNameTaken) {
        if (dispatcher.isRunning(unsent)) {
            results.defer(
                    unsent.trigger(),
                    isNameTaken
                            ? time.now().plus(Jitter.shorten(OVERLAP_DELAY, 0.8))
                            : unsent.trigger().progress().due());
            drop(unsent);
        }
    }

    private void dispatch(List<Trigger> claimed, @Nullable QueueTarget parkedFor) {
        deliver(lostClaims.withoutTransits(claimed), parkedFor);
    }

    /** @param parkedFor the target from whose queue the triggers come; null if they were not parked */
    private void deliver(List<Trigger> claimed, @Nullable QueueTarget parkedFor) {
        List<Effect> effects = new ArrayList<>();
        List<Trigger> withoutMethod = new ArrayList<>();
        for (Trigger each : claimed) {
            Trigger trigger = methods.route(each);
            boolean hasMethod = trigger.target().isOfMethod();
            if (hasMethod && !admits(trigger, parkedFor)) {
                removed.parking(trigger, parkedFor != null);
                effects.add(new Effect.Park(trigger));
            } else if (pauses.hasJob(trigger)) {
                results.defer(trigger, pauses.recheckTime(time.now()));
                thread.execute(() -> methods.left(trigger));
            } else if (hasMethod) {
                effects.addAll(dispatcher.trigger(List.of(trigger)));
            } else {
                withoutMethod.add(trigger);
            }
        }
        effects.addAll(dispatcher.trigger(withoutMethod));
        apply(effects);
    }

    /** A task with a concurrency key must come from the claim that has reserved its key. */
    private boolean admits(Trigger trigger, @Nullable QueueTarget parkedFor) {
        QueueTarget target = trigger.target();
        return trigger.isLimitedByKey()
                ? target.asMethod().withAnyKey().equals(parkedFor) && methods.admits(target, true)
                : methods.admits(target, target.equals(parkedFor));
    }

    private void apply(List<Effect> effects) {
        List<TriggerDelivery> sent = new ArrayList<>();
        for (Effect effect : effects) {
            switch (effect) {
                case Effect.Send send -> {
                    if (names.acquire(send.delivery())) {
                        sent.add(send.delivery());
                    }
                }
                case Effect.Finish finish -> {
                    results.finish(finish.delivery(), finish.outcome());
                    names.ended(finish.delivery());
                    methods.left(finish.delivery().trigger());
                    methods.runEnded(finish.delivery().trigger().target(), finish.outcome());
                }
                case Effect.Park park -> {
                    // An application may connect during the write.
                    results.park(
                            park.trigger(),
                            () -> parked.claimIfAccepted(park.trigger().queueTarget()));
                }
                case Effect.ClaimParked claim -> {
                    methods.backlogGrew(claim.target());
                    if (store.isLocal() && claim.target().isOfMethod()) {
                        // No poll would find the tasks with a concurrency key.
                        methods.backlogGrew(claim.target().asMethod().withAnyKey());
                    }
                    parked.claim(claim.target());
                }
                case Effect.Throttled throttled -> listener.throttled(throttled.target(), throttled.concurrencyKey());
            }
        }
        outboxes.sendAll(sent);
        afterChange();
    }

    private void afterChange() {
        if (alarm.isRunning()) {
            scheduleTick();
        } else if (isStopping && !results.hasPendingWrites() && dispatcher.claimed() == 0) {
            idle.tryEmitEmpty();
        }
    }

    /** A local store needs ticks only for throttled triggers, so virtual time can skip years. */
    private void scheduleTick() {
        if (!isTickScheduled && (!store.isLocal() || dispatcher.hasWaiting())) {
            isTickScheduled = true;
            ticks.replace(thread.schedule(this::tick, TICK.toNanos()));
        }
    }

    private void tick() {
        isTickScheduled = false;
        apply(dispatcher.tick());
        if (!store.isLocal()) {
            outboxes.checkStalled(time.nanoTime());
            parked.poll();
            pauses.poll();
        }
    }
}
