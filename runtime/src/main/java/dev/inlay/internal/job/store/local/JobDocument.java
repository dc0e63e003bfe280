package dev.inlay.internal.job.store.local;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The JSON document of a stored job.
 *
 * @param actorType null for a job of the application
 * @param retry the interval of a constant failure policy
 * @param drop whether the failure policy is not to repeat triggers
 */
record JobDocument(
        String name,
        @Nullable String actorType,
        @Nullable String actorId,
        @Nullable String schedule,
        @Nullable String dueTime,
        @Nullable String ttl,
        @Nullable Integer repeats,
        String dataType,
        byte[] data,
        @Nullable Duration retry,
        @Nullable Integer maxRetries,
        boolean drop,
        Instant created,
        Instant due,
        int triggered,
        int attempts,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Instant retryAt) {

    /** Of jobs and of their index. Documents of version 1 do not name it. */
    static final int VERSION = 1;

    static byte[] encode(StoredJob stored) {
        return JsonCodec.standard().encode(of(stored));
    }

    static JobDocument of(StoredJob stored) {
        JobSpec job = stored.job();
        JobTarget.Actor actor = job.key().target() instanceof JobTarget.Actor target ? target : null;
        FailurePolicy.Constant constant = job.failurePolicy() instanceof FailurePolicy.Constant policy ? policy : null;
        return new JobDocument(
                job.key().name(),
                actor == null ? null : actor.type(),
                actor == null ? null : actor.id(),
                job.schedule(),
                job.dueTime(),
                job.ttl(),
                job.repeats(),
                job.data().type(),
                job.data().value(),
                constant == null ? null : constant.interval(),
                constant == null ? null : constant.maxRetries(),
                job.failurePolicy() instanceof FailurePolicy.Drop,
                stored.created(),
                stored.due(),
                stored.triggered(),
                stored.attempts(),
                stored.retryAt());
    }

    /**
     * @param key its key in the store, for messages
     * @throws NewerFormatException if a later release has written it
     * @throws RuntimeException if the bytes are not the document of a job
     */
    static StoredJob decode(String key, byte[] json) {
        NewerFormatException.checkDocument(
                "the job with the key '" + key + "'", JsonCodec.standard().decode(json, Object.class), VERSION);
        JobDocument document = JsonCodec.standard().decode(json, JobDocument.class);
        if (document == null) {
            throw new IllegalArgumentException("null is not a job");
        }
        return document.stored();
    }

    /** @throws IllegalArgumentException if a field is missing that the scheduler relies on */
    StoredJob stored() {
        if (Stream.<@Nullable Object>of(name, dataType, data, created, due).anyMatch(Objects::isNull)) {
            throw new IllegalArgumentException("a field is missing (expected: name, dataType, data, created and due)");
        }
        return new StoredJob(job(), created, due, triggered, attempts, retryAt);
    }

    private JobSpec job() {
        JobTarget target =
                actorType == null || actorId == null ? JobTarget.APPLICATION : JobTarget.actor(actorType, actorId);
        return new JobSpec(
                new JobKey(target, name),
                schedule,
                dueTime,
                ttl,
                repeats,
                new JobData(dataType, data),
                failurePolicy());
    }

    private @Nullable FailurePolicy failurePolicy() {
        if (drop) {
            return new FailurePolicy.Drop();
        }
        return retry == null ? null : new FailurePolicy.Constant(retry, maxRetries);
    }
}
