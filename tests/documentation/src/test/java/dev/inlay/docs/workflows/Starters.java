package dev.inlay.docs.workflows;

import dev.inlay.docs.workflows.Shop.Order;
import dev.inlay.job.Job;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.StartOptions;
import java.time.Clock;
import java.time.LocalDate;
import java.util.List;
import org.springframework.stereotype.Component;

@Component
class Starters {

    private final BlockingWorkflowClient workflows;
    private final Clock clock;

    Starters(BlockingWorkflowClient workflows, Clock clock) {
        this.workflows = workflows;
        this.clock = clock;
    }

    @Topic(name = "orders")
    void ordered(Order order) {
        workflows.start(OrderWorkflow.class, StartOptions.withId(order.id()).unlessExists(), each -> each.run(order));
    }

    @Job(cron = "0 0 3 * * *", zone = "UTC")
    void nightly() {
        StartOptions today =
                StartOptions.withId("billing-" + LocalDate.now(clock)).unlessExists();
        workflows.start(BillingWorkflow.class, today, billing -> billing.run(List.of()));
    }
}
