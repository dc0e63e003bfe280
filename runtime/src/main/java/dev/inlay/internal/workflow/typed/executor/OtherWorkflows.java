package dev.inlay.internal.workflow.typed.executor;

import com.google.protobuf.Message;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.workflow.core.WorkflowException;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.bytecode.CallStack;
import dev.inlay.internal.workflow.typed.client.CallEvents;
import dev.inlay.internal.workflow.typed.client.MessageActivities;
import dev.inlay.internal.workflow.typed.client.Recorder;
import dev.inlay.internal.workflow.typed.declaration.ActivityMethod;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.declaration.Signature;
import dev.inlay.protocol.internal.workflow.CreateInstanceRequest;
import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.InvalidWorkflowException;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowFailure;
import java.lang.annotation.Annotation;
import java.util.Base64;
import java.util.function.Consumer;
import org.slf4j.LoggerFactory;

/** The signals and starts that a run sends, as {@link MessageActivities}. Only for the code of the workflow. */
record OtherWorkflows(WorkflowGeneration run, RunParts parts, Catalog catalog, JsonCodec codec) {

    <W> void signal(Class<W> type, String id, Consumer<W> signal) {
        EventRaisedEvent event = CallEvents.event(record(type, Signal.class, signal), "");
        boolean isChild = parts.branches().calls().stream()
                .anyMatch(call -> call.work() instanceof ChildCall child
                        && child.childId().equals(id));
        send(
                CallStack.ofContext("signal"),
                MessageActivities.SIGNAL,
                id,
                encode(event),
                parts.journal().now().toString(),
                isChild);
    }

    <W> void start(Class<W> type, String id, StartOptions options, Consumer<W> runMethod) {
        CreateInstanceRequest request;
        try {
            request = CallEvents.request(id, options, record(type, dev.inlay.workflow.Run.class, runMethod));
        } catch (WorkflowException invalid) {
            throw parts.stall(invalid);
        }
        send(
                CallStack.ofContext("start"),
                MessageActivities.START,
                id,
                encode(request),
                parts.journal().now().toString(),
                CallEvents.timeoutMillis(options),
                options.toleratesExisting());
    }

    /** The code must not take a call that cannot be converted for the failure of a step. */
    private <W> Recorder.Call record(Class<W> type, Class<? extends Annotation> kind, Consumer<W> function) {
        try {
            return catalog.recorder().record(type, kind, function, codec);
        } catch (CodecException | InvalidWorkflowException e) {
            throw parts.stall(e);
        }
    }

    private static String encode(Message message) {
        return Base64.getEncoder().encodeToString(message.toByteArray());
    }

    private void send(CallStack stack, ActivityMethod activity, Object... arguments) {
        boolean isProtected = parts.cancellation().isProtected(stack);
        parts.cancellation().throwIfInterrupted(isProtected, null);
        Signature signature = activity.signature();
        OpenCall call = new OpenCall(
                parts.journal().nextId(),
                parts.branches().current(),
                isProtected,
                parts.tasks()
                        .activity(
                                activity,
                                "",
                                signature.writeArguments(arguments, codec),
                                "",
                                ActivityOptions.defaults()));
        parts.branches().add(call);
        String refusal = String.valueOf(signature.readResult(parts.resultOf(call), codec));
        if (!refusal.isEmpty() && activity.equals(MessageActivities.SIGNAL) && call.owner().isCompensating) {
            // A compensation must succeed if there is nothing to undo.
            if (!parts.journal().isReplaying()) {
                LoggerFactory.getLogger(OtherWorkflows.class)
                        .warn(
                                "A compensation of the workflow '{}' goes on without its signal: {}",
                                run.instanceId(),
                                refusal);
            }
        } else if (!refusal.isEmpty()) {
            throw new WorkflowFailure(WorkflowCallException.class.getName(), refusal, null);
        }
    }
}
