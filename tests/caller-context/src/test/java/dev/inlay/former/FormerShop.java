package dev.inlay.former;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;

/** Adds an actor and a workflow to an application. */
@AutoConfigurationPackage
public class FormerShop {

    @Actor("Basket")
    public static class Basket {
        private final ActorState<String> item;

        Basket(ActorState<String> item) {
            this.item = item;
        }

        public String add(String added) {
            return item.update("", before -> added);
        }

        @Reminder(dueTime = "24h")
        void expire() {}
    }

    @Workflow("Dunning")
    public static class Dunning {
        private final WorkflowContext flow;

        Dunning(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public void run() {
            flow.sleep(Duration.ofDays(1));
        }
    }
}
