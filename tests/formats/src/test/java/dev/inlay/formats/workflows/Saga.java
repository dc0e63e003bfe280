package dev.inlay.formats.workflows;

import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowCancellation;
import dev.inlay.workflow.WorkflowContext;
import dev.inlay.workflow.WorkflowFailure;

/** Workflows that fail or are cancelled. */
@Workflow("Saga")
class Saga extends Scenario {

    Saga(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(String scenario) {
        flow.onFailure(() -> desk.work("undo first"));
        desk.work("first");
        switch (scenario) {
            case "wait" -> awaitGo();
            case "in-flight" -> desk.work("slow");
            case "child" -> flow.child(Saga.class).run("in-flight");
            case "cleanup" -> cleanUp();
            case "finally" -> {
                try {
                    desk.work("slow");
                } finally {
                    desk.work("unlock");
                }
            }
            case "compensate" -> {
                flow.onFailure(() -> desk.work("slow undo"));
                flow.compensate();
            }
            case "slow undo", "flaky undo", "refused undo" -> {
                flow.onFailure(() -> desk.work(scenario));
                flow.onFailure(() -> desk.work("undo third"));
                desk.work("refused");
            }
            default -> throw new WorkflowFailure("no scenario " + scenario);
        }
        return desk.work("last");
    }

    private void cleanUp() {
        try {
            flow.sleep(LONG);
        } catch (WorkflowCancellation cancellation) {
            desk.work("slow cleanup");
            throw cancellation;
        } finally {
            desk.work("unlock");
        }
    }
}
