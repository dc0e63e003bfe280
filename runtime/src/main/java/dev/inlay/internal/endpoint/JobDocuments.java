package dev.inlay.internal.endpoint;

import static dev.inlay.internal.endpoint.ProtobufJson.PRINTER;
import static dev.inlay.internal.endpoint.ProtobufJson.TYPES;

import com.fasterxml.jackson.core.JsonGenerator;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.error.JobError;
import dev.inlay.internal.app.FailurePolicyMessages;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicy;
import dev.inlay.scheduler.FailurePolicy;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads and writes jobs in the JSON form of Dapr's API, whose names are also accepted in snake case. */
final class JobDocuments {

    private static final byte[] NULL = {'n', 'u', 'l', 'l'};

    /** A request to schedule a job. */
    record Request(JobSpec job, boolean overwrite) {}

    private JobDocuments() {}

    /**
     * Reads the body of a request to schedule a job.
     *
     * @param name the name in the path
     */
    static Request read(String name, byte[] body) {
        try {
            Map<String, byte[]> fields = new HashMap<>(body.length == 0 ? Map.of() : JsonText.fields(body));
            fields.values().removeIf(value -> Arrays.equals(value, NULL));
            String second = value(fields, "name", "name", String.class);
            // Dapr rejects any name here, so a body with the job's own name can only be a response of GET.
            boolean isReadBack = name.equals(second);
            if (second != null && !second.isEmpty() && !isReadBack) {
                throw InlayException.of(JobError.NAME_TWICE);
            }
            JobSpec job = new JobSpec(
                    new JobKey(JobTarget.APPLICATION, name),
                    value(fields, "schedule", "schedule", String.class),
                    value(fields, "dueTime", "due_time", String.class),
                    value(fields, "ttl", "ttl", String.class),
                    value(fields, "repeats", "repeats", Integer.class),
                    isReadBack ? writtenData(fields.get("data")) : data(fields.get("data")),
                    policy(fields.getOrDefault("failurePolicy", fields.get("failure_policy"))));
            return new Request(job, Boolean.TRUE.equals(value(fields, "overwrite", "overwrite", Boolean.class)));
        } catch (CodecException | IllegalArgumentException | InvalidProtocolBufferException e) {
            throw new InlayException(
                    CommonError.MALFORMED_REQUEST, CommonError.MALFORMED_REQUEST.text(ErrorMessages.of(e)), e);
        }
    }

    private static <T> @Nullable T value(Map<String, byte[]> fields, String name, String snakeName, Class<T> type) {
        byte[] value = fields.getOrDefault(name, fields.get(snakeName));
        try {
            return value == null ? null : JsonCodec.standard().decode(value, type);
        } catch (CodecException e) {
            throw new CodecException(
                    name + " is " + new String(value, StandardCharsets.UTF_8) + " (expected: "
                            + type.getSimpleName().toLowerCase(Locale.ROOT) + ")",
                    e);
        }
    }

    private static JobData data(byte @Nullable [] json) {
        return json == null ? JobData.NONE : JobMessages.ofJson(json);
    }

    /** Reads what {@link #writeData} has written. */
    private static JobData writtenData(byte @Nullable [] json) {
        Map<String, byte[]> fields = json != null && json[0] == '{' ? JsonText.fields(json) : Map.of();
        if (json == null || !fields.keySet().equals(Set.of("@type", "value"))) {
            return data(json);
        } else if (Arrays.equals(fields.get("@type"), JsonText.string(JobMessages.VALUE_TYPE))) {
            return data(fields.get("value"));
        }
        try {
            Any.Builder message = Any.newBuilder();
            JsonFormat.parser().usingTypeRegistry(TYPES).merge(new String(json, StandardCharsets.UTF_8), message);
            return JobMessages.data(message.build());
        } catch (InvalidProtocolBufferException notAMessage) {
            return data(json);
        }
    }

    /** The failure policy of a job or reminder; null if there is none. */
    static @Nullable FailurePolicy policy(byte @Nullable [] json) throws InvalidProtocolBufferException {
        if (json == null) {
            return null;
        }
        JobFailurePolicy.Builder policy = JobFailurePolicy.newBuilder();
        JsonFormat.parser().ignoringUnknownFields().merge(new String(json, StandardCharsets.UTF_8), policy);
        return FailurePolicyMessages.policy(policy.build());
    }

    /** @param nextTime when the job is triggered next; null to leave it out */
    static void write(JsonGenerator json, JobSpec job, @Nullable Instant nextTime) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", job.key().name());
        writeText(json, "schedule", job.schedule());
        if (job.repeats() != null) {
            json.writeNumberField("repeats", job.repeats());
        }
        writeText(json, "dueTime", job.dueTime());
        writeText(json, "ttl", job.ttl());
        writeText(json, "nextTime", nextTime == null ? null : nextTime.toString());
        JobData data = EnvelopeCodec.withoutEnvelope(job.data());
        if (data.isPresent()) {
            json.writeFieldName("data");
            writeData(json, data);
        }
        if (job.failurePolicy() != null) {
            json.writeFieldName("failurePolicy");
            Json.writeDocument(
                    json,
                    PRINTER.print(FailurePolicyMessages.policy(job.failurePolicy()))
                            .getBytes(StandardCharsets.UTF_8));
        }
        json.writeEndObject();
    }

    private static void writeText(JsonGenerator json, String field, @Nullable String text) throws IOException {
        if (text != null) {
            json.writeStringField(field, text);
        }
    }

    private static void writeData(JsonGenerator json, JobData data) throws IOException {
        if (JobMessages.isJson(data)) {
            json.writeStartObject();
            json.writeStringField("@type", data.type());
            json.writeFieldName("value");
            Json.writeDocument(json, JobMessages.body(data));
            json.writeEndObject();
            return;
        }
        Json.writeDocument(json, message(data));
    }

    /** Data of a type that is not known here, as from an SDK, are written as they are if they are JSON, else in base64. */
    private static byte[] message(JobData data) {
        try {
            return PRINTER.print(JobMessages.data(data)).getBytes(StandardCharsets.UTF_8);
        } catch (InvalidProtocolBufferException unknownType) {
            return Json.isDocument(data.value())
                    ? data.value()
                    : JsonCodec.standard().encode(data.value());
        }
    }
}
