package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.job.model.JobSource;
import dev.inlay.internal.job.model.MovableJob;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * One attempt to move all jobs of a source. Each is stored in the target before it is deleted from the source, and replaces none
 * there. So after a crash the move is simply repeated.
 */
final class JobTransfer {

    /** For each step. Longer than the timeout of calls to a scheduler, whose error says more. */
    static final Duration TIMEOUT = Duration.ofSeconds(35);

    private static final Logger LOG = LoggerFactory.getLogger(JobTransfer.class);

    private final String origin;
    private final JobScheduler target;
    private final AtomicInteger moved = new AtomicInteger();
    private final AtomicInteger rejected = new AtomicInteger();

    private JobTransfer(String origin, JobScheduler target) {
        this.origin = origin;
        this.target = target;
    }

    /**
     * @param origin names the source in the log
     * @return whether the source is empty now
     */
    static Mono<Boolean> run(JobSource source, String origin, JobScheduler target, TimeSource time) {
        return Mono.defer(() -> {
            JobTransfer transfer = new JobTransfer(origin, target);
            return source.forEach(job -> transfer.move(job).thenReturn(true))
                    .timeout(TIMEOUT, time.scheduler())
                    .then(Mono.fromSupplier(transfer::finish));
        });
    }

    private Mono<Void> move(MovableJob job) {
        return Mono.defer(() -> target.schedule(job.remainder(), false))
                .doOnSuccess(done -> moved.incrementAndGet())
                .onErrorResume(error -> hasReason(error, Reason.EXISTS), exists -> {
                    LOG.info(
                            "{} is already scheduled, so its copy in {} is deleted",
                            job.job().key(),
                            origin);
                    return Mono.empty();
                })
                .thenReturn(true)
                .onErrorResume(
                        error -> error instanceof IllegalArgumentException || hasReason(error, Reason.INVALID),
                        invalid -> {
                            rejected.incrementAndGet();
                            LOG.warn(
                                    "{} stays in {} and is not triggered: {} (cure: schedule it again, and delete it there)",
                                    job.job().key(),
                                    origin,
                                    ErrorMessages.of(invalid));
                            return Mono.empty();
                        })
                .flatMap(stored -> job.delete());
    }

    private static boolean hasReason(Throwable error, Reason reason) {
        return error instanceof JobSchedulerException failure && failure.reason() == reason;
    }

    private boolean finish() {
        if (moved.get() > 0) {
            LOG.info("Moved {} jobs and reminders here from {}", moved, origin);
        }
        return rejected.get() == 0;
    }
}
