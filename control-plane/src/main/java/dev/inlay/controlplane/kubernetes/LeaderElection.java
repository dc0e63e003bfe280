package dev.inlay.controlplane.kubernetes;

import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/**
 * Elects one leader among the replicas with a Lease, with the same intervals as Dapr's operator. A replica takes part
 * until it is disposed: after it has lost the lease or the connection to the API server it can become the leader again.
 * While there is no leader, a warning and a metric report it. Thread-safe.
 */
public final class LeaderElection implements Disposable {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.leader");

    /**
     * A leader that could not renew the lease for this long gives up leadership, before another replica can take over.
     */
    private static final Duration RENEW_DEADLINE = Duration.ofSeconds(10);

    private static final Duration RETRY_PERIOD = Duration.ofSeconds(2);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration MIN_REQUEST_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration RELEASE_TIMEOUT = Duration.ofSeconds(2);

    /** There should be a leader after this time: it is longer than the duration of a lease. */
    private static final Duration MAX_TIME_WITHOUT_LEADER = Duration.ofSeconds(20);

    private final LeaseLock lock;
    private final String qualifiedName;
    private final String lease;
    private final String self;
    private final Runnable onStartedLeading;
    private final Runnable onStoppedLeading;
    private final TimeSource time;
    private final ProgramMetrics.Level leadingGauge;
    private final ProgramMetrics.Level ledGauge;
    private final Sinks.Many<Boolean> changes = Sinks.many().unicast().onBackpressureBuffer();
    private final Disposable.Swap attempts = Disposables.swap();
    private volatile boolean leading;
    private volatile boolean startedLeading;
    private volatile long renewedAt;
    private long leaderSeenAt;
    private boolean warned;

    /** @param holder empty if the lease could not be acquired */
    private record Attempt(
            long startedAt, String holder, @Nullable RuntimeException failure) {}

    /**
     * Creates a replica that does not take part yet.
     *
     * @param lease the name of the lease, such as {@code operator.dapr.io}
     * @param self the unique name of this replica, such as that of its pod
     * @param onStartedLeading called when this replica becomes the leader, again if it fails; may block
     * @param onStoppedLeading called when this replica stops being the leader; may block
     */
    public LeaderElection(
            KubernetesClient client,
            String namespace,
            String lease,
            String self,
            Runnable onStartedLeading,
            Runnable onStoppedLeading,
            ProgramMetrics metrics,
            TimeSource time) {
        this(() -> client, namespace, lease, self, onStartedLeading, onStoppedLeading, metrics, time);
    }

    LeaderElection(
            Supplier<KubernetesClient> client,
            String namespace,
            String lease,
            String self,
            Runnable onStartedLeading,
            Runnable onStoppedLeading,
            ProgramMetrics metrics,
            TimeSource time) {
        this.lock = new LeaseLock(client, namespace, lease, self, time);
        this.qualifiedName = namespace + "/" + lease;
        this.lease = lease;
        this.self = self;
        this.onStartedLeading = onStartedLeading;
        this.onStoppedLeading = onStoppedLeading;
        this.time = time;
        this.leadingGauge = metrics.gauge("inlay_leader_election_leading", "1 if this replica is the leader.", "lease");
        this.ledGauge = metrics.gauge(
                "inlay_leader_election_led", "1 if there is a leader, this replica or another one.", "lease");
        this.leaderSeenAt = time.nanoTime();
        leadingGauge.set(0, lease);
        ledGauge.set(0, lease);
    }

    /** Starts to take part. */
    public void start() {
        var unused = changes.asFlux().concatMap(change -> runCallback()).subscribe();
        attempts.update(Mono.defer(() -> Mono.fromCallable(this::attempt)
                        .subscribeOn(Schedulers.boundedElastic())
                        .timeout(requestTimeout(), time.scheduler())
                        .onErrorResume(timeout -> Mono.just(new Attempt(
                                time.nanoTime(),
                                "",
                                new IllegalStateException("the API server does not answer", timeout)))))
                .doOnNext(this::evaluate)
                .then(Mono.defer(() -> Mono.delay(RETRY_PERIOD, time.scheduler())))
                .repeat()
                .subscribe());
    }

    private Duration requestTimeout() {
        if (!leading) {
            return REQUEST_TIMEOUT;
        }
        Duration remaining = RENEW_DEADLINE.minus(time.since(renewedAt));
        return remaining.compareTo(REQUEST_TIMEOUT) > 0
                ? REQUEST_TIMEOUT
                : remaining.compareTo(MIN_REQUEST_TIMEOUT) < 0 ? MIN_REQUEST_TIMEOUT : remaining;
    }

    /** Acquires or renews the lease, or finds its holder. Blocks; never fails. */
    void tryAcquireOrRenew() {
        evaluate(attempt());
    }

    private Attempt attempt() {
        long startedAt = time.nanoTime();
        try {
            String holder = lock.tryAcquireOrRenew();
            return holder.isEmpty()
                    ? new Attempt(
                            startedAt, "", new IllegalStateException("another replica has changed it at the same time"))
                    : new Attempt(startedAt, holder, null);
        } catch (RuntimeException e) {
            return new Attempt(startedAt, "", e);
        }
    }

    private void evaluate(Attempt last) {
        if (last.failure == null) {
            boolean ours = last.holder.equals(self);
            if (ours) {
                renewedAt = last.startedAt;
            }
            setLeading(ours, last.holder);
            leaderSeenAt = last.startedAt;
        } else {
            LOG.debug("Lease {} could not be acquired: {}", qualifiedName, last.failure.getMessage());
            if (leading && time.since(renewedAt).compareTo(RENEW_DEADLINE) >= 0) {
                setLeading(false, "unknown");
            }
        }
        reportMissingLeader(last.failure == null ? "" : String.valueOf(last.failure.getMessage()));
    }

    private void setLeading(boolean next, String holder) {
        if (leading == next) {
            return;
        }
        leading = next;
        leadingGauge.set(next ? 1 : 0, lease);
        if (next) {
            LOG.info("{} is now the leader ({})", self, lease);
        } else {
            LOG.warn("{} is no longer the leader ({}); the leader is {}", self, lease, holder);
        }
        changes.tryEmitNext(next);
    }

    private void reportMissingLeader(String reason) {
        boolean missing = time.since(leaderSeenAt).compareTo(MAX_TIME_WITHOUT_LEADER) >= 0;
        ledGauge.set(missing ? 0 : 1, lease);
        if (missing && !warned) {
            LOG.warn(
                    "Lease {} has had no leader for {} s, so the tasks of the leader are not done: {} (expected: an API"
                            + " server that answers, and permission to get, create and update Leases)",
                    qualifiedName,
                    time.since(leaderSeenAt).toSeconds(),
                    reason);
        } else if (!missing && warned) {
            LOG.info("Lease {} has a leader again", qualifiedName);
        }
        warned = missing;
    }

    /**
     * Runs the callbacks one after the other: a slow start finishes before the stop, and neither runs twice in a row.
     */
    private Mono<Void> runCallback() {
        return Mono.<Void>fromRunnable(() -> {
                    boolean next = leading;
                    if (next != startedLeading) {
                        (next ? onStartedLeading : onStoppedLeading).run();
                        startedLeading = next;
                    }
                })
                .subscribeOn(Schedulers.boundedElastic())
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_PERIOD)
                        .scheduler(time.scheduler())
                        .doBeforeRetry(failed -> LOG.warn(
                                "{} could not {} its tasks as the leader ({}), trying again: {}",
                                self,
                                startedLeading ? "stop" : "start",
                                lease,
                                failed.failure().toString())));
    }

    /** Whether this replica is the leader. */
    public boolean isLeading() {
        return leading && time.since(renewedAt).compareTo(LeaseLock.LEASE_DURATION) < 0;
    }

    /** Stops to take part. A leader releases the lease, which blocks for two seconds at most. */
    @Override
    public void dispose() {
        if (attempts.isDisposed()) {
            return;
        }
        attempts.dispose();
        changes.tryEmitComplete();
        if (leading) {
            leading = false;
            Mono.fromRunnable(lock::release)
                    .subscribeOn(Schedulers.boundedElastic())
                    .timeout(RELEASE_TIMEOUT, time.scheduler())
                    .doOnError(
                            error -> LOG.debug("Lease {} could not be released: {}", qualifiedName, error.toString()))
                    .onErrorResume(error -> Mono.empty())
                    .toFuture()
                    .join();
        }
    }

    @Override
    public boolean isDisposed() {
        return attempts.isDisposed();
    }
}
