package com.example.bank;

import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowFailure;

/** Unlike an {@link Errand}, it fails with its activity. */
@Workflow
public class StrictErrand {

    private final Teller teller;

    StrictErrand(Teller teller) {
        this.teller = teller;
    }

    @Run
    public String run(String id) {
        try {
            return String.valueOf(teller.perform(id));
        } catch (Exception failure) {
            throw new WorkflowFailure(String.valueOf(failure.getMessage()));
        }
    }
}
