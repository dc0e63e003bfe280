package dev.inlay.internal.job.client;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The JSON document of a change that waits in an outbox.
 *
 * @param name that of the job, or the prefix
 * @param retry the interval of a constant failure policy
 * @param drop whether the failure policy is not to repeat triggers
 */
record JobChange(
        Operation operation,
        String name,
        @Nullable String schedule,
        @Nullable String dueTime,
        @Nullable String ttl,
        @Nullable Integer repeats,
        byte[] data,
        @Nullable Duration retry,
        @Nullable Integer maxRetries,
        boolean drop) {

    /** Documents of version 1 do not name it. */
    private static final int VERSION = 1;

    /** In the metadata, so that the document stays as all releases read it. */
    private static final String DATA_TYPE = "inlay-job-data-type";

    /** Their names are stored. */
    enum Operation {
        SCHEDULE,
        SCHEDULE_IF_ABSENT,
        DELETE,
        DELETE_ALL,
        /** Of a task with options. A release that would ignore them cannot read this name, and keeps the change. */
        ENQUEUE;

        static Operation ofTask(JobSpec task) {
            return EnvelopeCodec.decodeBeginning(task.data().type()).hasOptions() ? ENQUEUE : SCHEDULE_IF_ABSENT;
        }
    }

    /** @param due replaces the due time of the job */
    static JobChange scheduling(Operation operation, JobSpec job, @Nullable Instant due) {
        FailurePolicy.Constant constant = job.failurePolicy() instanceof FailurePolicy.Constant policy ? policy : null;
        return new JobChange(
                operation,
                job.key().name(),
                job.schedule(),
                due == null ? null : due.toString(),
                job.ttl(),
                job.repeats(),
                job.data().value(),
                constant == null ? null : constant.interval(),
                constant == null ? null : constant.maxRetries(),
                job.failurePolicy() instanceof FailurePolicy.Drop);
    }

    static JobChange deleting(Operation operation, String name) {
        return new JobChange(operation, name, null, null, null, null, new byte[0], null, null, false);
    }

    static JobChange of(PublishRequest stored) {
        JsonCodec json = JsonCodec.standard();
        NewerFormatException.checkDocument("a change of a job", json.decode(stored.data(), Object.class), VERSION);
        return Objects.requireNonNull(json.decode(stored.data(), JobChange.class));
    }

    /** One key for all jobs, because the deletion of a prefix must not overtake the change of any name. */
    PublishRequest toEvent(String dataType) {
        return toEvent(JobChanges.DESTINATION, Map.of(BrokerMessage.KEY, "jobs"), dataType);
    }

    /** Tasks with the same key must not overtake each other, because their order decides which one is the duplicate. */
    PublishRequest toTaskEvent(String dataType) {
        return toEvent(
                JobChanges.TASKS,
                TaskNames.hasKey(name) ? Map.of(BrokerMessage.KEY, topic(operation, name)) : Map.of(),
                dataType);
    }

    private PublishRequest toEvent(String destination, Map<String, String> order, String dataType) {
        Map<String, String> metadata = new HashMap<>(order);
        if (!dataType.isEmpty()) {
            metadata.put(DATA_TYPE, dataType);
        }
        return new PublishRequest(
                destination,
                topic(operation, name),
                JsonCodec.standard().encode(this),
                "application/json",
                metadata,
                MessageHeaders.empty());
    }

    /** The type of the job's data, which has the context of its creator. */
    static String dataTypeOf(PublishRequest stored) {
        return stored.metadata().getOrDefault(DATA_TYPE, "");
    }

    /** Lets an outbox find the changes of a job. A hash fits every column, and a collision only delays a change. */
    static String topic(Operation operation, String name) {
        return operation == Operation.DELETE_ALL
                ? JobOutbox.ANY_JOB
                : "job-" + Integer.toHexString(Objects.hashCode(name));
    }

    Mono<Void> applyTo(TaskWriter tasks, String dataType) {
        RawJobClient jobs = tasks.jobs();
        return switch (operation) {
            case SCHEDULE -> jobs.schedule(job(dataType), true);
            case SCHEDULE_IF_ABSENT -> tasks.storeUnchecked(job(dataType)).then();
            case ENQUEUE -> tasks.store(job(dataType)).then();
            case DELETE -> jobs.delete(name);
            case DELETE_ALL -> jobs.deleteAll(name);
        };
    }

    private JobSpec job(String dataType) {
        FailurePolicy constant = retry == null ? null : new FailurePolicy.Constant(retry, maxRetries);
        return new JobSpec(
                new JobKey(JobTarget.APPLICATION, name),
                schedule,
                dueTime,
                ttl,
                repeats,
                new JobData(dataType, data),
                drop ? new FailurePolicy.Drop() : constant);
    }
}
