package dev.inlay.docs.workflows;

import dev.inlay.docs.workflows.Shop.Order;
import dev.inlay.docs.workflows.Shop.Receipt;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.util.List;

@Workflow("ChargeAll")
class ChargeAll {

    private final WorkflowContext flow;
    private final Payments payments;

    ChargeAll(WorkflowContext flow, Payments payments) {
        this.flow = flow;
        this.payments = payments;
    }

    @Run
    public List<Receipt> run(List<Order> orders) {
        return flow.all(orders.stream()
                .map(order -> flow.async(() -> payments.charge(order)))
                .toList());
    }
}
