package dev.inlay.controlplane.scheduler;

import dev.inlay.internal.job.model.QueueTarget;
import dev.inlay.internal.job.trigger.LimitUsage;
import dev.inlay.internal.job.trigger.TriggerDelivery;
import dev.inlay.internal.job.trigger.TriggerDispatcher;
import dev.inlay.internal.job.trigger.TriggerListener;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import java.time.Duration;

/** The metrics of the scheduler, with Dapr's names. Thread-safe. */
final class SchedulerMetrics implements TriggerListener {

    private static final String PREFIX = "dapr_scheduler_";
    private static final String TYPE = "type";
    private static final String CONCURRENCY_KEY = "concurrency_key";
    private static final double[] LATENCY_BUCKETS = {0, 100, 500, 1_000, 5_000, 10_000};

    private final ProgramMetrics.Count created;
    private final ProgramMetrics.Count rejected;
    private final ProgramMetrics.Count deleted;
    private final ProgramMetrics.Count bulkDeleted;
    private final ProgramMetrics.Count triggered;
    private final ProgramMetrics.Count failed;
    private final ProgramMetrics.Count undelivered;
    private final ProgramMetrics.Count throttled;
    private final ProgramMetrics.Count errors;
    private final ProgramMetrics.Distribution latency;
    private final ProgramMetrics.Level connected;
    private final ProgramMetrics.Level running;
    private final ProgramMetrics.Level waiting;

    SchedulerMetrics(ProgramMetrics metrics) {
        this.created = metrics.counter(PREFIX + "jobs_created_total", "Jobs that were scheduled.", TYPE);
        this.rejected = metrics.counter(PREFIX + "jobs_created_failed_total", "Jobs that were rejected.", TYPE);
        this.deleted = metrics.counter(PREFIX + "jobs_deleted_total", "Jobs that were deleted.", TYPE);
        this.bulkDeleted =
                metrics.counter(PREFIX + "jobs_bulk_deleted_total", "Requests that deleted jobs by a prefix.");
        this.triggered = metrics.counter(PREFIX + "jobs_triggered_total", "Successful triggers.", TYPE);
        this.failed = metrics.counter(PREFIX + "jobs_failed_total", "Failed triggers.", TYPE);
        this.undelivered =
                metrics.counter(PREFIX + "jobs_undelivered_total", "Triggers that no application accepted.", TYPE);
        this.throttled = metrics.counter(
                PREFIX + "concurrency_throttled_total",
                "Triggers that were delayed by a concurrency limit.",
                CONCURRENCY_KEY);
        this.errors = metrics.counter(
                PREFIX + "sidecar_errors_total", "Failed connections and rejected identities.", "reason");
        this.latency = metrics.distribution(
                PREFIX + "trigger_latency",
                "Time until the result of a trigger, in milliseconds.",
                LATENCY_BUCKETS,
                TYPE);
        this.connected = metrics.gauge(PREFIX + "sidecars_connected", "Open streams of applications.");
        this.running = metrics.gauge(
                PREFIX + "concurrency_inflight", "Running triggers with a concurrency limit.", CONCURRENCY_KEY);
        this.waiting = metrics.gauge(
                PREFIX + "concurrency_pending", "Triggers that wait for a concurrency limit.", CONCURRENCY_KEY);
        connected.set(0);
    }

    void created(QueueTarget target) {
        created.increment(type(target));
    }

    void rejected(QueueTarget target) {
        rejected.increment(type(target));
    }

    void deleted(QueueTarget target) {
        deleted.increment(type(target));
    }

    void bulkDeleted() {
        bulkDeleted.increment();
    }

    /** An application has no right to do what it requested. */
    void unauthorized() {
        errors.increment("auth_failed");
    }

    /** The connection of an application was interrupted. */
    void disconnected() {
        errors.increment("recv_failed");
    }

    @Override
    public void finished(TriggerDelivery delivery, boolean succeeded, Duration time) {
        String type = type(delivery.trigger().target());
        (succeeded ? triggered : failed).increment(type);
        latency.record((double) time.toMillis(), type);
    }

    @Override
    public void undelivered(QueueTarget target) {
        undelivered.increment(type(target));
    }

    @Override
    public void throttled(QueueTarget target, String concurrencyKey) {
        throttled.increment(label(target, concurrencyKey));
    }

    /** Updates the levels. */
    void sample(TriggerDispatcher dispatcher) {
        connected.set(dispatcher.streams());
        for (LimitUsage usage : dispatcher.limitUsage()) {
            String label = label(usage.target(), usage.concurrencyKey());
            running.set(usage.running(), label);
            waiting.set(usage.waiting(), label);
        }
    }

    private static String type(QueueTarget target) {
        return target instanceof QueueTarget.ActorType ? "actor" : "job";
    }

    private static String label(QueueTarget target, String concurrencyKey) {
        String type = target.owner();
        return concurrencyKey.isEmpty() ? type : type + ":" + concurrencyKey;
    }
}
