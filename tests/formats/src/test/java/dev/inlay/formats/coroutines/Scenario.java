package dev.inlay.formats.coroutines;

import dev.inlay.workflow.Query;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * What all stored workflows have. Their result is a trace, which shows in which order their branches have run. The fixture holds their
 * histories, so the steps of the subclasses must never change.
 */
abstract class Scenario {

    /** Has passed when the tests open the fixture. */
    static final Duration SHORT = Duration.ofMinutes(10);

    static final Duration LONG = Duration.ofDays(3);

    final WorkflowContext flow;
    final Desk desk;
    final List<String> signals = new ArrayList<>();
    final List<String> trace = new ArrayList<>();

    Scenario(WorkflowContext flow, Desk desk) {
        this.flow = flow;
        this.desk = desk;
    }

    @Signal
    public void send(String signal) {
        signals.add(signal);
    }

    @Query
    public String trace() {
        return String.join(", ", trace);
    }

    void work(String what) {
        trace.add(desk.work(what));
    }

    void awaitGo() {
        flow.await(() -> signals.contains("go"));
    }
}
