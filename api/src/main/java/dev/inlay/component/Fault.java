package dev.inlay.component;

import org.jspecify.annotations.Nullable;

/**
 * An error in a manifest.
 *
 * @param source where the manifest is
 * @param field the path of the field, as {@code spec.metadata[redisHost]}; empty for the whole document
 * @param problem what is wrong, and what is expected
 * @param daprMessage what Dapr logs for it; null if that is not known
 * @param isConflict whether the manifest would be valid without another one, which has the same fault
 */
public record Fault(
        ResourceSource source,
        String field,
        String problem,
        @Nullable String daprMessage,
        boolean isConflict) {

    /** A fault of one manifest alone. */
    public Fault(ResourceSource source, String field, String problem, @Nullable String daprMessage) {
        this(source, field, problem, daprMessage, false);
    }

    /** A fault without a message of Dapr. */
    public Fault(ResourceSource source, String field, String problem) {
        this(source, field, problem, null);
    }

    /** The fault with Dapr's message in front, because alerts may search the log for it. */
    public String withDaprMessage() {
        return daprMessage == null ? toString() : daprMessage + ": " + this;
    }

    @Override
    public String toString() {
        return field.isEmpty() ? source + ": " + problem : source + ": " + field + ": " + problem;
    }
}
