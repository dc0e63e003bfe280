package com.example.bank;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;

/** Calls one activity, and returns its result or the type of its failure. */
@Workflow
class Errand {

    private final WorkflowContext flow;
    private final Teller teller;
    private final ReactiveTeller reactive;

    Errand(WorkflowContext flow, Teller teller, ReactiveTeller reactive) {
        this.flow = flow;
        this.teller = teller;
        this.reactive = reactive;
    }

    @Run
    public String run(boolean isReactive, boolean hasTimeout) {
        String id = flow.id();
        try {
            if (id.endsWith("-with-options")) {
                return String.valueOf(flow.withOptions(
                                teller, ActivityOptions.defaults().attempts(1).timeout(Duration.ofMillis(100)))
                        .perform(id));
            } else if (isReactive) {
                return String.valueOf((hasTimeout ? reactive.hurry(id) : reactive.perform(id)).block());
            }
            return String.valueOf(hasTimeout ? teller.hurry(id) : teller.perform(id));
        } catch (ActivityFailure failure) {
            return failure.type();
        } catch (Exception other) {
            throw new IllegalStateException(other);
        }
    }
}
