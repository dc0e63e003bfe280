package com.example.post;

import dev.inlay.workflow.Query;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.util.ArrayList;
import java.util.List;

/** Collects its signals, and never ends. */
@Workflow
public class Mailbox {

    private final WorkflowContext flow;
    private final List<String> letters = new ArrayList<>();

    Mailbox(WorkflowContext flow) {
        this.flow = flow;
    }

    @Run
    public void run() {
        flow.await(() -> false);
    }

    @Signal
    public void add(String letter) {
        letters.add(letter);
    }

    @Query
    public List<String> letters() {
        return letters;
    }
}
