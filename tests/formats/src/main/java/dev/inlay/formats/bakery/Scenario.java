package dev.inlay.formats.bakery;

import dev.inlay.workflow.Signal;
import dev.inlay.workflow.WorkflowContext;
import java.util.ArrayList;
import java.util.List;

/** What all stored workflows have. Their result is a trace of their steps. */
abstract class Scenario {

    final WorkflowContext flow;
    final Desk desk;
    final List<String> trace = new ArrayList<>();
    private boolean mayGo;

    Scenario(WorkflowContext flow, Desk desk) {
        this.flow = flow;
        this.desk = desk;
    }

    @Signal
    public void go() {
        mayGo = true;
    }

    void awaitGo() {
        flow.await(() -> mayGo);
    }

    void work(String what) {
        trace.add(desk.work(what));
    }

    String trace() {
        return String.join(", ", trace);
    }
}
