package dev.inlay.spring.move;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.ActorClient;
import dev.inlay.internal.schedule.FailedTrigger;
import dev.inlay.internal.schedule.FailedTriggers;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.spring.move.MovingShop.Counter;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowCriteria;
import dev.inlay.workflow.WorkflowInfo;
import java.util.List;
import org.springframework.context.ConfigurableApplicationContext;

/** A running instance of {@link MovingShop}. */
record Shop(ConfigurableApplicationContext context) implements AutoCloseable {

    BlockingStateClient state() {
        return context.getBean(StateClient.class).blocking();
    }

    Counter counter(String id) {
        return context.getBean(ActorClient.class).proxy(Counter.class, id);
    }

    BlockingJobClient jobs() {
        return context.getBean(JobClient.class).blocking();
    }

    FailedTriggers failed() {
        return context.getBean(InlayRuntime.class).client(FailedTriggers.class);
    }

    List<FailedTrigger> failures() {
        return failed().list(10).block(AbstractMoveTests.LIMIT).triggers();
    }

    BlockingWorkflowClient workflows() {
        return context.getBean(WorkflowClient.class).blocking();
    }

    List<String> orders() {
        return workflows().find(WorkflowCriteria.named("Order"), 10).stream()
                .map(WorkflowInfo::id)
                .toList();
    }

    BlockingPublishClient events() {
        return context.getBean(PublishClient.class).blocking();
    }

    @Override
    public void close() {
        context.close();
    }
}
