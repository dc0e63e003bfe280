package dev.inlay.internal.workflow;

import com.google.protobuf.StringValue;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.TaskFailureDetails;
import dev.inlay.protocol.internal.workflow.TraceContext;
import io.micrometer.tracing.Span;
import io.micrometer.tracing.propagation.Propagator;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The spans of workflows, with Dapr's names and attributes. All are children of the span of the start, whose context is in the history. The
 * span of a run is created at its end, so it outlasts crashes and needs no memory. Thread-safe.
 */
record WorkflowSpans(Propagator propagator) {

    static final String TRACE_PARENT = "traceparent";
    static final String TRACE_STATE = "tracestate";

    private static final int MAX_ERROR_LENGTH = 500;

    /** Records a failure in a span. */
    private static final class TaskFailure extends RuntimeException {

        private static final long serialVersionUID = 1;

        TaskFailure(String message) {
            super(message.substring(0, Math.min(message.length(), MAX_ERROR_LENGTH)), null, false, false);
        }
    }

    boolean areEnabled() {
        return propagator != Propagator.NOOP;
    }

    /** @param caller without a trace parent for a new trace */
    Span start(TraceContext caller, String name, String instanceId, Instant now) {
        return span(caller, "create_orchestration||" + name, "orchestration", instanceId, now)
                .kind(Span.Kind.CLIENT)
                .tag("durabletask.task.name", name)
                .start();
    }

    Span activity(ActivityInvocation activity, Instant now) {
        String name = activity.task().getTaskScheduled().getName();
        return span(
                        activity.task().getTaskScheduled().getParentTraceContext(),
                        "activity||" + name,
                        "activity",
                        activity.instanceId(),
                        now)
                .kind(Span.Kind.SERVER)
                .tag("durabletask.task.name", name)
                .tag("durabletask.task.task_id", activity.task().getEventId())
                .start();
    }

    Span run(WorkflowGeneration run, Instant began, String status) {
        return span(
                        run.start().getParentTraceContext(),
                        "orchestration||" + run.name(),
                        "orchestration",
                        run.instanceId(),
                        began)
                .kind(Span.Kind.SERVER)
                .tag("durabletask.task.name", run.name())
                .tag("durabletask.runtime_status", status)
                .start();
    }

    Span timer(WorkflowGeneration run, HistoryEvent timer) {
        return span(
                        run.start().getParentTraceContext(),
                        "timer",
                        "timer",
                        run.instanceId(),
                        Events.instant(timer.getTimestamp()))
                .tag(
                        "durabletask.fire_at",
                        Events.instant(timer.getTimerCreated().getFireAt()).toString())
                .tag("durabletask.task.task_id", timer.getEventId())
                .start();
    }

    private Span.Builder span(TraceContext parent, String name, String type, String instanceId, Instant start) {
        Map<String, String> headers = Map.of(
                TRACE_PARENT,
                parent.getTraceParent(),
                TRACE_STATE,
                parent.getTraceState().getValue());
        return propagator
                .extract(headers, (carrier, key) -> emptyToNull(carrier.get(key)))
                .name(name)
                .startTimestamp(micros(start), TimeUnit.MICROSECONDS)
                .tag("durabletask.type", type)
                .tag("durabletask.task.instance_id", instanceId);
    }

    private static @Nullable String emptyToNull(@Nullable String value) {
        return value == null || value.isEmpty() ? null : value;
    }

    /** Null if the span is not sampled, so that the history stays small. */
    @Nullable TraceContext contextOf(Span span) {
        Map<String, String> headers = new HashMap<>();
        propagator.inject(span.context(), headers, (carrier, key, value) -> headers.put(key, value));
        String parent = headers.get(TRACE_PARENT);
        return parent == null || !Boolean.TRUE.equals(span.context().sampled())
                ? null
                : context(parent, headers.get(TRACE_STATE));
    }

    static TraceContext context(@Nullable String parent, @Nullable String state) {
        TraceContext.Builder context = TraceContext.newBuilder().setTraceParent(parent == null ? "" : parent);
        return (state == null ? context : context.setTraceState(StringValue.of(state))).build();
    }

    /** Dapr's SDK for Go sends the ids of trace and span in two fields, instead of a trace parent. */
    static TraceContext withTraceParent(TraceContext context) {
        return context.getTraceParent().contains("-") || context.getSpanID().isEmpty()
                ? context
                : context.toBuilder()
                        .setTraceParent("00-" + context.getTraceParent() + "-" + context.getSpanID() + "-01")
                        .clearSpanID()
                        .build();
    }

    static void fail(Span span, TaskFailureDetails failure) {
        span.error(new TaskFailure(failure.getErrorMessage()));
    }

    static void end(Span span, Instant now) {
        span.end(micros(now), TimeUnit.MICROSECONDS);
    }

    private static long micros(Instant time) {
        return TimeUnit.SECONDS.toMicros(time.getEpochSecond()) + TimeUnit.NANOSECONDS.toMicros(time.getNano());
    }
}
