package dev.inlay.internal.telemetry;

import dev.inlay.message.MessageHeaders;
import org.jspecify.annotations.Nullable;

/** Headers into which tracing writes. They are copied on the first write. Not thread-safe. */
public final class TraceHeaders {

    /** The W3C header with the trace context. */
    public static final String TRACE_PARENT = "traceparent";

    /** The value that Dapr sends without a tracer. Applications log it, and recognize calls from the runtime by it. */
    public static final String NO_TRACE = "00-00000000000000000000000000000000-0000000000000000-00";

    private final MessageHeaders original;
    private final boolean readOnly;
    private MessageHeaders.@Nullable Builder changed;

    TraceHeaders(MessageHeaders original, boolean readOnly) {
        this.original = original;
        this.readOnly = readOnly;
    }

    /** The trace context; {@link #NO_TRACE} without one. */
    public static String traceParent(MessageHeaders headers) {
        String parent = headers.first(TRACE_PARENT);
        return parent == null ? NO_TRACE : parent;
    }

    /** Adds {@link #NO_TRACE} if there is no trace context. */
    public static MessageHeaders withTraceParent(MessageHeaders headers) {
        return headers.contains(TRACE_PARENT)
                ? headers
                : headers.toBuilder().set(TRACE_PARENT, NO_TRACE).build();
    }

    /** Replaces all values of a header. */
    public void set(String name, String value) {
        if (readOnly) {
            return;
        }
        MessageHeaders.Builder builder = changed;
        if (builder == null) {
            builder = original.toBuilder();
            changed = builder;
        }
        builder.set(name, value);
    }

    /** The headers including all changes. */
    MessageHeaders headers() {
        return changed == null ? original : changed.build();
    }
}
