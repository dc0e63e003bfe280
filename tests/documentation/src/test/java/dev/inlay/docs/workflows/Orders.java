package dev.inlay.docs.workflows;

import dev.inlay.docs.workflows.Shop.Order;
import dev.inlay.workflow.BlockingWorkflowClient;
import org.springframework.stereotype.Service;

@Service
class Orders {

    private final BlockingWorkflowClient workflows;

    Orders(BlockingWorkflowClient workflows) {
        this.workflows = workflows;
    }

    void place(Order order) {
        workflows.start(OrderWorkflow.class, order.id(), workflow -> workflow.run(order));
    }

    void approve(String id) {
        workflows.signal(OrderWorkflow.class, id, OrderWorkflow::approve);
    }
}
