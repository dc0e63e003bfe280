package dev.inlay.scale;

import dev.inlay.actor.Actor;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** Has something for each page of the dashboard. */
@Configuration(proxyBeanMethods = false)
@EnableAutoConfiguration
class LargeApplication {

    @Configuration(proxyBeanMethods = false)
    public static class Mails {

        @Durable("send")
        public void send() {}

        @Job("remind-*")
        public void remind() {}

        @Job(value = "nightly", cron = "0 0 3 * * *")
        public void report() {}

        @Topic(name = "orders")
        void ordered(String order) {}

        @Topic(name = "amounts")
        void counted(Integer amount) {}
    }

    @Actor("Cart")
    static class Cart {

        public int size() {
            return 0;
        }
    }

    @Workflow(value = "Order", queue = "orders")
    public static class Order {

        private final WorkflowContext flow;

        Order(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public String run() {
            flow.sleep(Duration.ofDays(1));
            return "done";
        }
    }
}
