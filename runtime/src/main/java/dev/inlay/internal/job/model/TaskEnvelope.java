package dev.inlay.internal.job.model;

import dev.inlay.job.OnDuplicate;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a task carries beside its arguments. Another job has only the context. {@link EnvelopeCodec} stores it as the type of the job's data,
 * which passes through every scheduler, outbox and move, and which no handler gets.
 *
 * @param stamp identifies the parameters that the method had when the task was enqueued
 * @param key the key against duplicates, if the name of the task has only a hash of it
 * @param concurrencyKey a result of {@link TaskNames#concurrencyKey}
 * @param context that of the job's creator
 * @param encryptedContext stands in for the context while the job is stored
 */
public record TaskEnvelope(
        @Nullable String stamp,
        @Nullable String label,
        @Nullable String key,
        @Nullable String concurrencyKey,
        OnDuplicate onDuplicate,
        Map<String, String> context,
        @Nullable String encryptedContext) {

    public static final TaskEnvelope NONE = ofContext(Map.of());

    public static TaskEnvelope ofContext(Map<String, String> context) {
        return new TaskEnvelope(null, null, null, null, OnDuplicate.DROP, context, null);
    }

    public TaskEnvelope withStamp(@Nullable String other) {
        return new TaskEnvelope(other, label, key, concurrencyKey, onDuplicate, context, encryptedContext);
    }

    /** With the texts by which a search finds the task. */
    public TaskEnvelope withTexts(@Nullable String otherLabel, @Nullable String otherKey) {
        return new TaskEnvelope(stamp, otherLabel, otherKey, concurrencyKey, onDuplicate, context, encryptedContext);
    }

    public TaskEnvelope withOptions(@Nullable String otherConcurrencyKey, OnDuplicate choice) {
        return new TaskEnvelope(stamp, label, key, otherConcurrencyKey, choice, context, encryptedContext);
    }

    public TaskEnvelope withContext(Map<String, String> plain, @Nullable String encrypted) {
        return new TaskEnvelope(stamp, label, key, concurrencyKey, onDuplicate, plain, encrypted);
    }

    /** Whether Dapr's scheduler would ignore an option. */
    public boolean hasOptions() {
        return concurrencyKey != null || onDuplicate != OnDuplicate.DROP;
    }
}
