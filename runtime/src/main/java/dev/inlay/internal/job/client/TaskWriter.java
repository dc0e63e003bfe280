package dev.inlay.internal.job.client;

import dev.inlay.error.JobError;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.model.DuplicateRule;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.job.run.SchedulerSupport;
import dev.inlay.internal.job.run.TaskListener;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.job.JobException;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskReceipt.Outcome;
import dev.inlay.scheduler.JobSchedulerException;
import reactor.core.publisher.Mono;

/**
 * Stores a task as its {@link OnDuplicate} says. A read and a write suffice: a task that is seen waiting begins later, and a task that
 * replaces another one is kept from running beside it by the scheduler.
 */
record TaskWriter(RawJobClient jobs, JobScheduler scheduler, JobRegistry registry) {

    Mono<Outcome> store(JobSpec task) {
        SchedulerSupport support = registry.tasks().support();
        Mono<Outcome> write =
                support.isInDoubtFor(task) ? explained(support.check(task)).then(write(task)) : write(task);
        return observed(task, write);
    }

    /** For a task that an outbox has accepted without options, or a named job. A scheduler that ignores {@code onFailure} must not block it. */
    Mono<Outcome> storeUnchecked(JobSpec job) {
        return observed(job, write(job));
    }

    private Mono<Outcome> observed(JobSpec task, Mono<Outcome> write) {
        TaskListener listener = registry.tasks().listener();
        return listener == null ? write : listener.storing(task, write);
    }

    private Mono<Outcome> write(JobSpec task) {
        OnDuplicate choice = EnvelopeCodec.decodeBeginning(task.data().type()).onDuplicate();
        if (choice == OnDuplicate.DROP) {
            return insert(task).defaultIfEmpty(Outcome.DROPPED);
        }
        return forDuplicate(task, choice)
                .delayUntil(outcome -> outcome == Outcome.DROPPED ? Mono.empty() : jobs.schedule(task, true))
                .switchIfEmpty(insert(task))
                // Another caller has taken the key since the read.
                .repeatWhenEmpty(conflicts -> conflicts);
    }

    /** Empty if another task has the key. */
    private Mono<Outcome> insert(JobSpec task) {
        return jobs.schedule(task, false).thenReturn(Outcome.ENQUEUED).onErrorComplete(JobException::isDuplicate);
    }

    /** Empty if no task has the key. */
    private Mono<Outcome> forDuplicate(JobSpec task, OnDuplicate choice) {
        return explained(registry.control(ControlCall.POSITION, task.key().name()))
                .map(stored -> DuplicateRule.outcome(choice, stored.isClaimed()));
    }

    /** What {@link #store} would do now. */
    Mono<Outcome> predict(JobSpec task) {
        OnDuplicate choice = EnvelopeCodec.decodeBeginning(task.data().type()).onDuplicate();
        Mono<Outcome> duplicate = choice == OnDuplicate.DROP
                ? explained(scheduler.get(task.key())).map(stored -> Outcome.DROPPED)
                : forDuplicate(task, choice);
        return duplicate.defaultIfEmpty(Outcome.ENQUEUED);
    }

    static <T> Mono<T> explained(Mono<T> call) {
        return call.onErrorMap(JobSchedulerException.class, error -> JobException.of(JobError.SCHEDULE, error));
    }
}
