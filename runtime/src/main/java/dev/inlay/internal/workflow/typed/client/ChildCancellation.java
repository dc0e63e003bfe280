package dev.inlay.internal.workflow.typed.client;

import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.internal.workflow.core.WorkflowGeneration;
import dev.inlay.internal.workflow.typed.activity.ActivityBean;
import dev.inlay.internal.workflow.typed.activity.Attempt;
import dev.inlay.internal.workflow.typed.declaration.ActivityMethod;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.protocol.internal.workflow.WorkflowInstance;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.WorkflowCallException;
import dev.inlay.workflow.WorkflowClient;
import java.nio.charset.StandardCharsets;
import reactor.core.publisher.Mono;

/** The activity by which a workflow passes its cancellation on. Its retries also reach a child whose start is under way. */
@Activities
public interface ChildCancellation {

    ActivityMethod ACTIVITY = ActivityMethod.named(ChildCancellation.class, "cancel");

    @Activity(value = WorkflowClass.RESERVED_PREFIX + "cancel-child", attempts = Activity.UNLIMITED, backoff = "100ms")
    Mono<Void> cancel(String childId);

    static String input(String childId) {
        return new String(JsonText.string(childId), StandardCharsets.UTF_8);
    }

    static ActivityBean bean(LazyWorkflows block, WorkflowClient client) {
        ChildCancellation bean = id -> isChildOf(
                        Attempt.current().workflowId(), Attempt.current().executionId(), id, block)
                .flatMap(isChild -> isChild ? client.cancel(id) : Mono.empty())
                .onErrorComplete(error -> error instanceof WorkflowCallException refused
                        && refused.reason() == WorkflowCallException.Reason.ENDED);
        return new ActivityBean(ChildCancellation.class, bean, method -> null);
    }

    /** The id that a parent has chosen may belong to another workflow. If that has ended, the child may be about to replace it. */
    private static Mono<Boolean> isChildOf(String parentId, String executionId, String id, LazyWorkflows block) {
        return block.engine()
                .client()
                .read(id)
                .mapNotNull(found -> {
                    WorkflowGeneration run = found.run();
                    if (run == null) {
                        return null;
                    }
                    WorkflowInstance parent = run.start().getParentInstance().getWorkflowInstance();
                    boolean isChild = parent.getInstanceId().equals(parentId)
                            && Events.agree(Events.executionId(parent), executionId);
                    return isChild || !found.hasEnded() ? Boolean.valueOf(isChild) : null;
                })
                .switchIfEmpty(
                        Mono.error(() -> new IllegalStateException("the child '" + id + "' has not started yet")));
    }
}
