package dev.inlay.formats.bakery;

import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.ActivityContext;
import dev.inlay.workflow.WorkflowFailure;

/** The activities. The results of the writer ended with {@code @then}. */
@Activities("Desk")
class Desk {

    static class Shortage extends RuntimeException {}

    /** The writer's class had the name {@code OutOfFlour}. */
    static class NoFlour extends Shortage {}

    private final Calls calls;

    Desk(Calls calls) {
        this.calls = calls;
    }

    @Activity(attempts = 1)
    public String work(String what) {
        calls.add(ActivityContext.current().workflowId(), what);
        return what + "@now";
    }

    /** The writer had the parameters in the other order. */
    public String pack(String box, String product) {
        return work(box + " with " + product);
    }

    public Delivery postpone(Delivery delivery) {
        throw new WorkflowFailure("the result of this call is stored");
    }

    @Activity(attempts = 1)
    public void weigh() {
        throw new WorkflowFailure("the failure of this call is stored");
    }
}
