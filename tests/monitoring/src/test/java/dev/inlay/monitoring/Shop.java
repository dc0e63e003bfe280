package dev.inlay.monitoring;

import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.Reminder;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateClient;
import dev.inlay.state.StateOptions;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowFailure;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** An application with the starter, Spring MVC and a database, in which each building block succeeds and fails. */
@SpringBootApplication(proxyBeanMethods = false)
@RestController
class Shop {

    private static final String FAILING = "failing";

    private final StateClient state;
    private final PublishClient events;
    private final JobClient jobs;
    private final ActorClient actors;
    private final WorkflowClient workflows;
    private final InvokeClient calls;
    private final TransactionTemplate transaction;

    Shop(
            StateClient state,
            PublishClient events,
            JobClient jobs,
            ActorClient actors,
            WorkflowClient workflows,
            InvokeClient calls,
            TransactionTemplate transaction) {
        this.state = state;
        this.events = events;
        this.jobs = jobs;
        this.actors = actors;
        this.workflows = workflows;
        this.calls = calls;
        this.transaction = transaction;
    }

    void work() {
        events.blocking().publish("pubsub", "returns", "unwanted");
        state.blocking().save("order", 1);
        assertThatExceptionOfType(EtagMismatchException.class)
                .isThrownBy(() -> state.blocking().save("order", 2, StateOptions.DEFAULT.withEtag("7")));
        for (String input : List.of("good", FAILING)) {
            transaction.executeWithoutResult(status -> events.blocking().publish("pubsub", "orders", input));
            jobs.blocking().schedule("report-" + input, JobOptions.after(Duration.ZERO), input);
            jobs.blocking().enqueue(Payouts.class, payouts -> payouts.pay(input));
            actors.proxy(Cart.class, input).add("good");
        }
        assertThatException().isThrownBy(() -> actors.proxy(Cart.class, "good").add(FAILING));
        for (String input : List.of("good", FAILING, "stuck")) {
            workflows.blocking().start(Order.class, input, order -> order.run(input));
        }
        assertThatException().isThrownBy(() -> calls.blocking().get(Warehouse.APP_ID, "/failing", String.class));
        assertThatException().isThrownBy(() -> calls.blocking().get("missing", "/", String.class));
    }

    private static void handle(String input) {
        if (input.equals(FAILING)) {
            throw new IllegalStateException("the test asks for a failure");
        }
    }

    @Topic(name = "orders")
    void ordered(String input) {
        handle(input);
    }

    @Topic(name = "returns", deadLetterTopic = "rejected")
    void returned(String input) {
        throw new DropEventException("the test asks for a dead letter");
    }

    @Job("report-*")
    void report(String input) {
        handle(input);
    }

    @Component
    static class Payouts {

        @Durable(value = "pay", attempts = 1)
        public void pay(String input) {
            handle(input);
        }
    }

    @GetMapping("/failing")
    ResponseEntity<Void> failing() {
        return ResponseEntity.internalServerError().build();
    }

    @Actor("Cart")
    interface Cart {

        int add(String input);
    }

    @Actor("Cart")
    static class CartActor {

        private final String id;

        CartActor(ActorContext context) {
            this.id = context.id();
        }

        public int add(String input) {
            handle(input);
            return 1;
        }

        @Reminder(dueTime = "1ms")
        void expire() {
            handle(id);
        }
    }

    @Activities
    static class Payments {

        public void charge(String input) {
            if (input.equals(FAILING)) {
                throw new WorkflowFailure("the card was declined");
            }
        }
    }

    @Workflow("Order")
    static class Order {

        private final Payments payments;

        Order(Payments payments) {
            this.payments = payments;
        }

        @Run
        public String run(String input) {
            payments.charge(input);
            if (input.equals("stuck")) {
                throw new IllegalStateException("the test asks for a stuck workflow");
            }
            return input;
        }
    }
}
