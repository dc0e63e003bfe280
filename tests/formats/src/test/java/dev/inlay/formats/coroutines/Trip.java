package dev.inlay.formats.coroutines;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.ActivityOptions;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Task;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;
import java.util.List;

/** Workflows that are cancelled, time out or are retried. */
@Workflow("Trip")
class Trip extends Scenario {

    Trip(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(String scenario) {
        switch (scenario) {
            case "caught" -> catchCancellation();
            case "withdrawn" -> catchBeforeStep();
            case "finally" -> cleanUp();
            case "uncancellable" -> protect();
            case "saga" -> saga();
            case "continued" -> flow.continueAsNew("saga");
            case "attempts" -> exhaustAttempts();
            case "children" -> children();
            case "start-over" -> startOver();
            default -> throw new WorkflowFailure("no scenario " + scenario);
        }
        return trace();
    }

    private void catchCancellation() {
        Task<?> branch = flow.async(() -> {
            try {
                flow.sleep(LONG);
            } catch (WorkflowCancellation cancellation) {
                work("slow branch");
            }
        });
        try {
            flow.sleep(LONG);
        } catch (WorkflowCancellation cancellation) {
            work("caught");
        }
        awaitGo();
        branch.join();
        work("last");
    }

    private void catchBeforeStep() {
        try {
            awaitGo();
            work("never");
        } catch (WorkflowCancellation cancellation) {
            work("slow caught");
        }
    }

    private void cleanUp() {
        flow.onFailure(() -> work("undo"));
        try {
            work("slow");
        } finally {
            work("slow unlock");
        }
        work("never");
    }

    private void protect() {
        flow.onFailure(() -> work("undo"));
        flow.uncancellable(() -> {
            awaitGo();
            work("protected");
        });
        work("never");
    }

    private void saga() {
        flow.onFailure(() -> work("slow undo"));
        work("first");
        awaitGo();
    }

    private void exhaustAttempts() {
        try {
            flow.withOptions(desk, ActivityOptions.defaults().attempts(41).timeout(LONG))
                    .work("flaky and broken");
        } catch (ActivityFailure failure) {
            trace.add(failure.reason());
        }
    }

    private void children() {
        work("reserve " + flow.uuid());
        trace.add(flow.child(Errand.class).run(List.of("first child")));
        trace.add(flow.child(Errand.class, flow.id() + "-named").run(List.of("before", "slow bug")));
        trace.add(flow.child(Errand.class).run(List.of("last child")));
        work("ship " + flow.uuid());
    }

    private void startOver() {
        flow.onFailure(() -> work("undo"));
        trace.add(flow.child(Errand.class, flow.id() + "-early").run(List.of("early child")));
        awaitGo();
        work("slow");
        trace.add(flow.child(Errand.class, flow.id() + "-late").run(List.of("bug")));
    }
}
