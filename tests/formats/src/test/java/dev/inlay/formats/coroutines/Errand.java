package dev.inlay.formats.coroutines;

import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.util.List;

/** Takes the steps that it is given. It is also the child of other workflows. */
@Workflow("Errand")
class Errand extends Scenario {

    Errand(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(List<String> steps) {
        for (String step : steps) {
            if (step.equals("wait")) {
                awaitGo();
                trace.add(signals.toString());
            } else {
                work(step);
            }
        }
        return trace();
    }

    /** Its queue admits one workflow at a time. */
    @Workflow(value = "QueuedErrand", queue = "errands")
    static class Queued extends Errand {

        Queued(WorkflowContext flow, Desk desk) {
            super(flow, desk);
        }
    }
}
