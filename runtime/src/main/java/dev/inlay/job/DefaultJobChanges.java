package dev.inlay.job;

import dev.inlay.error.ErrorCode.GrpcStatus;
import dev.inlay.error.InlayException;
import dev.inlay.job.internal.JobChanges;
import dev.inlay.job.internal.JobOutbox;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.time.TimeSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** {@link JobChanges} of the runtime's scheduler. */
record DefaultJobChanges(DefaultJobClient immediate, TimeSource time) implements JobChanges {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultJobChanges.class);

    @Override
    public JobClient client(JobOutbox outbox) {
        return new TransactionalJobClient(immediate, outbox, time);
    }

    @Override
    public Mono<Void> apply(PublishRequest stored) {
        return Mono.defer(() -> {
            JobChange change = JobChange.of(stored);
            return change.applyTo(immediate.jobs()).onErrorResume(DefaultJobChanges::isInvalid, error -> {
                LOG.error("The committed change of the job '{}' is skipped: {}", change.name(), error.getMessage());
                return Mono.empty();
            });
        });
    }

    private static boolean isInvalid(Throwable error) {
        return error instanceof InlayException rejected && rejected.grpcStatus() == GrpcStatus.INVALID_ARGUMENT;
    }
}
