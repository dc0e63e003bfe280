package dev.inlay.formats.bakery;

import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import java.util.List;

/** Has children. */
@Workflow("Shift")
class Shift extends Scenario {

    enum Kind {
        PARENT_OF_FAILING,
        FAILING,
        FIRST_RUN,
        SECOND_RUN,
        SHORT,
        WAITING
    }

    Shift(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(Kind kind) {
        switch (kind) {
            case PARENT_OF_FAILING ->
                trace.add(flow.child(Shift.class, "resumed").run(Kind.FAILING));
            case FAILING -> {
                work("first");
                work("bug");
            }
            case FIRST_RUN -> {
                flow.child(Shift.class).run(Kind.SHORT);
                flow.any(List.of(
                        flow.async(() -> flow.child(Shift.class, "left-open").run(Kind.WAITING)),
                        flow.timer(Duration.ofHours(1))));
                return flow.continueAsNew(Kind.SECOND_RUN);
            }
            case SECOND_RUN, WAITING -> awaitGo();
            case SHORT -> trace.add("short");
        }
        return trace();
    }
}
