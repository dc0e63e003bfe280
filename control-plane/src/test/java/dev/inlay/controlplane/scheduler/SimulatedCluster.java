package dev.inlay.controlplane.scheduler;

import com.google.protobuf.Any;
import dev.inlay.controlplane.scheduler.store.InMemoryJobs;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.job.trigger.Outlet;
import dev.inlay.internal.job.trigger.ReplicaRegistration;
import dev.inlay.internal.job.trigger.TriggerDelivery;
import dev.inlay.internal.job.trigger.TriggerListener;
import dev.inlay.internal.job.trigger.TriggerLoop;
import dev.inlay.internal.job.trigger.TriggerSubscription;
import dev.inlay.internal.schedule.NextAttempt;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/**
 * Replicas of the scheduler, applications and a database in virtual time. A ledger checks every event: an application must not
 * receive a trigger whose success has been recorded, and nothing is recorded that no application has returned.
 */
final class SimulatedCluster {

    static final TriggerListener NO_METRICS = new TriggerListener() {
        @Override
        public void finished(TriggerDelivery delivery, boolean succeeded, Duration latency) {}

        @Override
        public void undelivered(QueueTarget target) {}

        @Override
        public void throttled(QueueTarget target, String concurrencyKey) {}
    };

    private final Random random;
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final JobTimes times = new JobTimes(ZoneOffset.UTC);
    private final InMemoryJobs jobs = new InMemoryJobs(this::recorded);
    private final List<String> violations = new ArrayList<>();
    private final Set<String> returned = new HashSet<>();
    private final Set<String> recorded = new HashSet<>();
    private final Map<String, Integer> deliveries = new HashMap<>();
    private final List<App> apps = new ArrayList<>();
    private int mostRunning;
    private int mostRunningPerKey;
    private double successRate = 0.8;

    SimulatedCluster(long seed) {
        this.random = new Random(seed);
    }

    /** One due time of a job. */
    private static String dueTime(Trigger trigger) {
        return trigger.key() + "#" + trigger.generation() + "#"
                + trigger.progress().triggered();
    }

    private static String attempt(Trigger trigger) {
        return dueTime(trigger) + "#" + trigger.progress().failures();
    }

    private void recorded(Trigger trigger) {
        if (!returned.contains(attempt(trigger))) {
            violations.add(time.now() + " recorded without a result: " + attempt(trigger));
        }
        recorded.add(attempt(trigger));
    }

    private void delivered(Trigger trigger) {
        if (recorded.contains(attempt(trigger))) {
            violations.add(time.now() + " delivered after its result was recorded: " + attempt(trigger));
        }
        deliveries.merge(dueTime(trigger), 1, Integer::sum);
    }

    /** The most triggers that ran at the same time. */
    int mostRunning() {
        return mostRunning;
    }

    /** The same for the triggers with one concurrency key. */
    int mostRunningPerKey() {
        return mostRunningPerKey;
    }

    List<String> violations() {
        return violations;
    }

    /** The jobs that should have been triggered some seconds ago, but were not. */
    List<String> late() {
        return jobs.dueBefore(time.now().minusSeconds(3));
    }

    /** How often each due time of a job was delivered. */
    List<Integer> deliveries(String name) {
        return deliveries.entrySet().stream()
                .filter(entry -> entry.getKey().contains("||" + name + "#"))
                .sorted(Map.Entry.comparingByKey())
                .map(Map.Entry::getValue)
                .toList();
    }

    void run(Duration duration) {
        clock.advanceTimeBy(duration);
    }

    Instant now() {
        return time.now();
    }

    /** From now on applications return success. */
    void calmDown() {
        successRate = 1;
    }

    Replica replica(String id) {
        return new Replica(id);
    }

    /** A process that runs the scheduler. */
    final class Replica {

        private final JobStore store = jobs.connect(this::call);
        private final TriggerLoop triggers = new TriggerLoop(store, times, NO_METRICS, 16 << 20, 16 << 20, clock, time);
        private final ReplicaRegistration membership;
        private Duration pause = Duration.ZERO;
        private boolean isStopping;
        private boolean isDown;
        private boolean losesReply;

        private Replica(String id) {
            membership = new ReplicaRegistration(
                    store,
                    triggers,
                    id,
                    id + ":50006",
                    new ReplicaRegistration.Availability(() -> {}, reason -> {}),
                    () -> violations.add("replica " + id + " was replaced"),
                    time);
            membership.start();
        }

        /** Each attempt meets the state of that moment. */
        private Mono<?> call(Mono<?> call) {
            return Mono.defer(() -> {
                if (isDown) {
                    return Mono.never();
                }
                if (losesReply) {
                    losesReply = false;
                    return call.then(Mono.error(InMemoryJobs::lostReply));
                }
                Duration delay = pause.plusMillis(random.nextInt(4));
                return call.delaySubscription(delay, clock)
                        .filter(result -> !isDown)
                        .switchIfEmpty(Mono.defer(() -> isDown ? Mono.never() : Mono.empty()));
            });
        }

        /** Ends without leaving the cluster. */
        void crash() {
            isDown = true;
            membership.stop();
            triggers.stop().subscribe();
        }

        /** Ends as after SIGTERM. */
        void stop() {
            isStopping = true;
            membership.stop();
            triggers.stop()
                    .timeout(Duration.ofSeconds(3), Mono.empty(), clock)
                    .then(Mono.fromRunnable(triggers::close))
                    .then(store.leave())
                    .subscribe(none -> {}, error -> {}, () -> isDown = true);
        }

        /** Delays all requests to the database, as if the process was suspended. */
        void pause(Duration delay) {
            pause = delay;
        }

        /** The database executes the next request, but the connection breaks before the reply. */
        void loseReply() {
            losesReply = true;
        }

        boolean isDown() {
            return isDown || isStopping;
        }

        void create(String name, String appId, Job job) {
            create(name, TestJobs.ofApp(appId), job);
        }

        void create(String name, JobMetadata metadata, Job job) {
            NextAttempt first = Objects.requireNonNull(times.first(job, time.now()));
            Trigger trigger =
                    TestJobs.trigger(name, metadata, job, first.progress().due());
            triggers.create(trigger, null, true).subscribe(created -> {}, error -> {});
        }

        void delete(String name, String appId) {
            store.delete(JobKeys.key(name, TestJobs.ofApp(appId))).subscribe();
        }

        App connect(String appId, MethodOffer... methods) {
            App app = new App(this, appId, List.of(methods));
            apps.add(app);
            return app;
        }
    }

    /** The stream of an application to one replica. */
    final class App implements Outlet {

        private final Replica replica;
        private final TriggerLoop.Connection connection;
        private boolean isClosed;
        private boolean declines;
        private final List<String> runningKeys = new ArrayList<>();
        private int received;

        private App(Replica replica, String appId, List<MethodOffer> methods) {
            this.replica = replica;
            this.connection = replica.triggers.connect(
                    new TriggerSubscription(Set.of(new QueueTarget.Application("default", appId)), List.of())
                            .withMethods(new QueueTarget.Application("default", appId), methods),
                    this);
        }

        @Override
        public boolean isReady() {
            return !isClosed;
        }

        @Override
        public void send(TriggerDelivery delivery, Any data) {
            if (isClosed || replica.isDown) {
                return;
            }
            if (declines) {
                connection.yieldToOtherReplicas();
                connection.finish(delivery.id(), TriggerOutcome.declined("no handler"));
                return;
            }
            delivered(delivery.trigger());
            String key = delivery.trigger().concurrencyKey();
            runningKeys.add(key);
            received++;
            List<String> running = apps.stream()
                    .filter(app -> !app.isClosed())
                    .flatMap(app -> app.runningKeys.stream())
                    .toList();
            mostRunning = Math.max(mostRunning, running.size());
            mostRunningPerKey = Math.max(mostRunningPerKey, key.isEmpty() ? 0 : Collections.frequency(running, key));
            boolean succeeds = random.nextDouble() < successRate;
            clock.schedule(
                    () -> {
                        runningKeys.remove(key);
                        if (!isClosed && !replica.isDown) {
                            returned.add(attempt(delivery.trigger()));
                            connection.finish(
                                    delivery.id(), succeeds ? TriggerOutcome.SUCCEEDED : TriggerOutcome.failed("no"));
                        }
                    },
                    1 + random.nextInt(300),
                    TimeUnit.MILLISECONDS);
        }

        @Override
        public void close() {
            isClosed = true;
        }

        /** Acts as an instance of a cluster that has no handlers. */
        void decline() {
            declines = true;
        }

        int received() {
            return received;
        }

        void disconnect() {
            isClosed = true;
            connection.close();
        }

        boolean isClosed() {
            return isClosed || replica.isDown;
        }
    }
}
