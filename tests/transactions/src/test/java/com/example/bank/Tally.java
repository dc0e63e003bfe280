package com.example.bank;

import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;

/** Returns its input, followed by its signals up to a full stop. */
@Workflow
public class Tally {

    private final WorkflowContext flow;
    private String signals = "";

    Tally(WorkflowContext flow) {
        this.flow = flow;
    }

    @Run
    public String run(String first) {
        flow.await(() -> signals.endsWith("."));
        return first + signals;
    }

    @Signal
    public void add(String text) {
        signals += text;
    }
}
