package dev.inlay.formats.bakery;

import dev.inlay.workflow.ActivityFailure;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;

/** Reads stored values and failures. The writer had the parameters of both methods in the other order. */
@Workflow(value = "Order", version = 2, formerNames = "Purchase")
class Order extends Scenario {

    Order(WorkflowContext flow, Desk desk) {
        super(flow, desk);
    }

    @Run
    public String run(String product, Delivery delivery) {
        trace.add(delivery.at() + " to " + desk.postpone(delivery).at());
        try {
            desk.weigh();
        } catch (ActivityFailure failure) {
            trace.add("no flour " + failure.is(Desk.NoFlour.class));
            trace.add(desk.pack("slow box", product));
            trace.add("shortage " + failure.is(Desk.Shortage.class));
        }
        return trace();
    }

    @Signal
    public void address(String street, String city) {
        trace.add(street + " in " + city);
    }
}
