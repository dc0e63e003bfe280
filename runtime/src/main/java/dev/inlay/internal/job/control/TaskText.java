package dev.inlay.internal.job.control;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.encryption.Ciphertext;
import dev.inlay.internal.encryption.Keyring;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.TaskEnvelope;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.store.ListedData;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.schedule.JobData;
import java.nio.charset.StandardCharsets;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What people know a task by. The label, and a key that the name has only as a hash, are in its {@link TaskEnvelope}.
 *
 * @param arguments JSON
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record TaskText(
        @Nullable String key,
        @Nullable String label,
        @Nullable String arguments) {

    public static final TaskText NONE = new TaskText(null, null, null);

    /** Larger arguments would use up the history. */
    private static final int MAX_KEPT_ARGUMENTS = 256;

    /** Without the key, the arguments of a task stay encrypted, for the application to decrypt. */
    static TaskText of(String job, ListedData data, boolean withArguments, Keyring keys) {
        byte[] value = withArguments ? keys.decryptIfPossible(data.data().value()) : new byte[0];
        if (Ciphertext.withFingerprint(value) != null) {
            return of(
                    job,
                    data.type(),
                    job.startsWith(TaskNames.PREFIX) ? new String(value, StandardCharsets.US_ASCII) : null);
        }
        byte[] body = JobMessages.body(new JobData(data.data().type(), value));
        return of(
                job,
                data.type(),
                body.length > 0 && JsonText.isDocument(body) ? new String(body, StandardCharsets.UTF_8) : null);
    }

    /** What the history keeps of a task that has succeeded; null for nothing. */
    public static @Nullable TaskText forHistory(String job, JobData data, boolean withArguments) {
        if (!job.startsWith(TaskNames.PREFIX)) {
            return null;
        }
        TaskText text =
                of(job, ListedData.of(data), withArguments && data.value().length <= MAX_KEPT_ARGUMENTS, Keyring.NONE);
        return text.equals(NONE) ? null : text;
    }

    public static TaskText withoutArguments(String job, String dataType) {
        return of(job, dataType, null);
    }

    private static TaskText of(String job, String dataType, @Nullable String arguments) {
        TaskEnvelope envelope = EnvelopeCodec.decodeBeginning(dataType);
        return new TaskText(
                envelope.key() == null ? TaskNames.keyOf(job) : envelope.key(), envelope.label(), arguments);
    }

    public TaskText mapArguments(UnaryOperator<String> change) {
        return arguments == null ? this : new TaskText(key, label, change.apply(arguments));
    }

    boolean hasKeyOrLabel() {
        return key != null || label != null;
    }

    /** Estimates the characters of its JSON. */
    public int size() {
        return 50 + length(key) + length(label) + length(arguments);
    }

    private static int length(@Nullable String text) {
        return text == null ? 0 : text.length();
    }
}
