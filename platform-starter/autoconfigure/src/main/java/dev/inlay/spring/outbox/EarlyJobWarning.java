package dev.inlay.spring.outbox;

import dev.inlay.job.JobClient;
import dev.inlay.job.internal.JobChanges;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Warns once that a job was changed before the commit of the caller's transaction. Thread-safe. */
final class EarlyJobWarning {

    private static final Logger LOG = LoggerFactory.getLogger(EarlyJobWarning.class);

    private final String cause;
    private final String cure;
    private final AtomicBoolean hasWarned = new AtomicBoolean();

    EarlyJobWarning(String cause, String cure) {
        this.cause = cause;
        this.cure = cure;
    }

    void log() {
        if (!hasWarned.getAndSet(true)) {
            LOG.warn(
                    "A job was scheduled or deleted in a transaction, but the change does not wait for the commit, because {}."
                            + " A job can run before its data is committed, and a rollback does not take the change back"
                            + " (cure: {}; to keep this behaviour, set inlay.outbox.jobs=false)",
                    cause,
                    cure);
        }
    }

    /** A client that makes every change at once, and logs this warning in a transaction. */
    JobClient immediateClient(JobChanges changes) {
        Mono<Boolean> waitsForCommit = Mono.defer(
                        () -> hasWarned.get() ? Mono.just(false) : CallerTransaction.isInAny())
                .map(isActive -> {
                    if (isActive) {
                        log();
                    }
                    return false;
                });
        return changes.client((topic, change) -> waitsForCommit);
    }
}
