package dev.inlay.internal.job.run;

import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobInventory;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.core.publisher.Mono;

/** Refuses a task whose options the scheduler would ignore, because it is Dapr's. Thread-safe. */
public final class SchedulerSupport {

    /** The caller may be in a transaction, whose outbox is meant to outlast a scheduler that is down. */
    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private final JobRegistry registry;
    private final JobScheduler scheduler;
    private final TimeSource time;
    private volatile boolean isConfirmed;

    SchedulerSupport(JobRegistry registry, JobScheduler scheduler, TimeSource time) {
        this.registry = registry;
        this.scheduler = scheduler;
        this.time = time;
    }

    /** Whether the task needs a {@link #check}. A scheduler in this process needs none. */
    public boolean isInDoubtFor(JobSpec task) {
        if (isConfirmed
                || !(EnvelopeCodec.decodeBeginning(task.data().type()).hasOptions()
                        || registry.hasFailureMethod(task.key().name()))) {
            return false;
        }
        isConfirmed = scheduler.extension(JobInventory.class) != null;
        return !isConfirmed;
    }

    /** Fails with {@link JobSchedulerException}, also if the scheduler does not answer. */
    public Mono<Void> check(JobSpec task) {
        // The schedulers that know this call also know the options.
        return registry.control(ControlCall.POSITION, task.key().name())
                .doOnSuccess(found -> isConfirmed = true)
                .onErrorMap(
                        SchedulerSupport::isUnsupported,
                        error -> new JobSchedulerException(
                                JobSchedulerException.Reason.FAILED,
                                "the scheduler is Dapr's, and knows no concurrency keys, no choice for a duplicate and no onFailure (cure: Inlay's scheduler, of this release or a later one)",
                                error.getCause()))
                .then();
    }

    /** Fails only with the refusal of a scheduler that answers in time. The outbox checks the task again after the commit. */
    public Mono<Void> checkInTransaction(JobSpec task) {
        return check(task)
                .timeout(TIMEOUT, time.uncontrolled().scheduler())
                .onErrorComplete(error -> !isUnsupported(error));
    }

    private static boolean isUnsupported(Throwable error) {
        return error.getCause() instanceof UnsupportedOperationException;
    }
}
