package dev.inlay.internal.app;

import com.google.protobuf.Any;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.StringValue;
import com.google.protobuf.UnsafeByteOperations;
import com.google.protobuf.Value;
import dev.inlay.codec.CodecException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicy;
import dev.inlay.scheduler.FailurePolicy;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Converts the parts of jobs that the APIs, the application and the scheduler have in common. */
public final class JobMessages {

    /** What JSON becomes in Dapr's HTTP API. */
    public static final String VALUE_TYPE = "type.googleapis.com/google.protobuf.Value";

    private static final String STRING_TYPE = "type.googleapis.com/google.protobuf.StringValue";

    private JobMessages() {}

    /**
     * Writes a job to a message of the API or of the scheduler. Both have the same fields, but for the name.
     *
     * @return the message
     */
    public static <M extends Message.Builder> M write(JobSpec job, M message) {
        if (message instanceof dev.inlay.protocol.internal.scheduler.Job.Builder stored) {
            writeStored(job, stored);
            return message;
        }
        set(message, "schedule", job.schedule());
        set(message, "due_time", job.dueTime());
        set(message, "ttl", job.ttl());
        set(message, "repeats", job.repeats());
        set(message, "data", job.data().isPresent() ? data(job.data()) : null);
        FailurePolicy policy = job.failurePolicy();
        set(message, "failure_policy", policy == null ? null : FailurePolicyMessages.policy(policy));
        return message;
    }

    /** Without reflection, because building the descriptors would add more than a hundred classes to each start with jobs. */
    private static void writeStored(JobSpec job, dev.inlay.protocol.internal.scheduler.Job.Builder message) {
        if (job.schedule() != null) {
            message.setSchedule(job.schedule());
        }
        if (job.dueTime() != null) {
            message.setDueTime(job.dueTime());
        }
        if (job.ttl() != null) {
            message.setTtl(job.ttl());
        }
        if (job.repeats() != null) {
            message.setRepeats(job.repeats());
        }
        if (job.data().isPresent()) {
            message.setData(data(job.data()));
        }
        if (job.failurePolicy() != null) {
            message.setFailurePolicy(FailurePolicyMessages.policy(job.failurePolicy()));
        }
    }

    private static JobSpec readStored(JobKey key, dev.inlay.protocol.internal.scheduler.Job message) {
        return new JobSpec(
                key,
                message.hasSchedule() ? message.getSchedule() : null,
                message.hasDueTime() ? message.getDueTime() : null,
                message.hasTtl() ? message.getTtl() : null,
                message.hasRepeats() ? message.getRepeats() : null,
                message.hasData() ? data(message.getData()) : JobData.NONE,
                message.hasFailurePolicy() ? FailurePolicyMessages.policy(message.getFailurePolicy()) : null);
    }

    private static void set(Message.Builder message, String field, @Nullable Object value) {
        if (value != null) {
            message.setField(message.getDescriptorForType().findFieldByName(field), value);
        }
    }

    /** Reads a job from a message of the API or of the scheduler. */
    public static JobSpec read(JobKey key, Message message) {
        if (message instanceof dev.inlay.protocol.internal.scheduler.Job stored) {
            return readStored(key, stored);
        }
        Any data = field(message, "data", Any.class);
        JobFailurePolicy policy = field(message, "failure_policy", JobFailurePolicy.class);
        return new JobSpec(
                key,
                field(message, "schedule", String.class),
                field(message, "due_time", String.class),
                field(message, "ttl", String.class),
                field(message, "repeats", Integer.class),
                data == null ? JobData.NONE : data(data),
                policy == null ? null : FailurePolicyMessages.policy(policy));
    }

    private static <T> @Nullable T field(Message message, String name, Class<T> type) {
        FieldDescriptor field = message.getDescriptorForType().findFieldByName(name);
        return message.hasField(field) ? type.cast(message.getField(field)) : null;
    }

    /** The message for data. The bytes are not copied. */
    public static Any data(JobData data) {
        return Any.newBuilder()
                .setTypeUrl(data.type())
                .setValue(UnsafeByteOperations.unsafeWrap(data.value()))
                .build();
    }

    public static JobData data(Any message) {
        return new JobData(message.getTypeUrl(), message.getValue().toByteArray());
    }

    /**
     * The data for a JSON document: a {@code Value} as in Dapr, or the text itself if a {@code Value} cannot hold it.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static JobData ofJson(byte[] json) {
        try {
            Value value = JsonValues.ofJson(json);
            return value == null
                    ? new JobData("", JsonText.compact(json))
                    : new JobData(VALUE_TYPE, value.toByteArray());
        } catch (IOException | CodecException e) {
            throw new IllegalArgumentException("the data of a job are not JSON: " + e.getMessage(), e);
        }
    }

    /** Whether the data are a JSON document, which {@link #body} returns. */
    public static boolean isJson(JobData data) {
        return data.type().equals(VALUE_TYPE) && data.value().length > 0;
    }

    /** The data as an application with HTTP gets them: JSON, texts and bytes without their message, others as they are. */
    public static byte[] body(JobData data) {
        try {
            return switch (data.type()) {
                case VALUE_TYPE -> data.value().length == 0 ? data.value() : JsonValues.toJson(data.value());
                case STRING_TYPE ->
                    StringValue.parseFrom(data.value()).getValueBytes().toByteArray();
                case ReminderData.BYTES ->
                    BytesValue.parseFrom(data.value()).getValue().toByteArray();
                default -> data.value();
            };
        } catch (IOException e) {
            return data.value();
        }
    }
}
