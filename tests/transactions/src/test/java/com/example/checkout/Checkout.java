package com.example.checkout;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ReadOnly;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.data.EnableStateRepositories;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Activity;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.stereotype.Service;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.function.ThrowingConsumer;
import reactor.core.publisher.Mono;

/** The same transactional work, for each kind of caller. Only the first attempt of an order has the ending that the order names. */
@SpringBootApplication
@EnableStateRepositories
@Import(Clients.class)
class Checkout {

    @Autowired
    @Lazy
    Till till;

    /** Spring names the transaction after a generated subclass. */
    @Durable(attempts = 2, backoff = "10ms")
    @Transactional
    public void taskOfConfiguration(Order order) throws IOException {
        till.pay(order);
    }

    record Order(String id, Ending ending) {

        String attempt(int number) {
            return id + "-" + number;
        }
    }

    @Service
    static class Till {

        final Map<String, Integer> attempts = new ConcurrentHashMap<>();
        final Set<String> unlockedEarly = ConcurrentHashMap.newKeySet();

        @Autowired
        Clients clients;

        @Autowired
        DataSource database;

        void pay(Order order) throws IOException {
            int attempt = attempts.merge(order.id(), 1, Integer::sum);
            clients.use(order.attempt(attempt));
            if (!clients.isLocked(order.attempt(attempt))) {
                unlockedEarly.add(order.id());
            }
            (attempt == 1 ? order.ending() : Ending.COMMIT).apply(database);
        }
    }

    @Service
    static class Methods {

        @Autowired
        Till till;

        @Transactional
        public void request(Order order) throws IOException {
            till.pay(order);
        }

        @Transactional(noRollbackFor = IOException.class)
        public void tolerantRequest(Order order) throws IOException {
            till.pay(order);
        }

        @Transactional
        public void requestWithoutInbox(String order) throws IOException {
            till.clients.state.save(order, "paid");
            till.clients.send(order);
            Ending.CHECKED_EXCEPTION.apply(till.database);
        }

        @Durable(attempts = 2, backoff = "10ms")
        @Transactional
        public void task(Order order) throws IOException {
            till.pay(order);
        }

        @Job(value = "order-*", attempts = 2, backoff = "10ms")
        @Transactional
        public void job(Order order) throws IOException {
            till.pay(order);
        }

        @Topic(name = "orders")
        @Transactional
        public void listener(Order order) throws IOException {
            till.pay(order);
        }
    }

    /** Its transaction begins in a service. */
    @Service
    static class Delegating {

        @Autowired
        Methods methods;

        @Topic(name = "delegated")
        public void listener(Order order) throws IOException {
            try {
                methods.request(order);
            } catch (IOException e) {
                if (!order.id().equals("catching")) {
                    throw e;
                }
            }
        }
    }

    @Activities
    static class Steps {

        @Autowired
        Till till;

        @Activity(attempts = 2, backoff = "10ms")
        @Transactional
        public void pay(Order order) throws IOException {
            till.pay(order);
        }
    }

    @Workflow("Purchase")
    static class Purchase {

        private final Steps steps;

        Purchase(Steps steps) {
            this.steps = steps;
        }

        @Run
        public void run(Order order) {
            ThrowingConsumer.<Order>of(steps::pay).accept(order);
        }
    }

    @Workflow("Delivery")
    static class Delivery {

        private final WorkflowContext flow;
        private String address;

        Delivery(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public String run() {
            flow.await(() -> address != null);
            return address;
        }

        @Signal
        public void sendTo(String address) {
            this.address = address;
        }
    }

    /** Declares a transactional method for an actor without having the annotation of one. */
    abstract static class Desk {

        Till till;

        @Transactional
        public void inherited(String order) throws IOException {
            till.clients.state.save(order, "paid");
            Ending.CHECKED_EXCEPTION.apply(till.database);
        }
    }

    @Actor("Courier")
    static class Courier extends Desk {

        private final WorkflowClient workflows;
        private final JobClient jobs;

        Courier(Till till, WorkflowClient workflows, JobClient jobs) {
            this.jobs = jobs;
            this.till = till;
            this.workflows = workflows;
        }

        public void blocking(String order) {
            BlockingWorkflowClient client =
                    order.contains("immediately") ? workflows.immediately().blocking() : workflows.blocking();
            client.signal(
                    Delivery.class,
                    client.start(Delivery.class, order, Delivery::run),
                    delivery -> delivery.sendTo("home"));
            Basket.check(order);
        }

        public Mono<Void> reactive(String order) {
            return workflows
                    .start(Delivery.class, order, Delivery::run)
                    .then(workflows.signal(Delivery.class, order, delivery -> delivery.sendTo("home")))
                    .then(Mono.fromRunnable(() -> Basket.check(order)));
        }

        public void signal(String order) {
            workflows.blocking().signal(Delivery.class, order, delivery -> delivery.sendTo("nowhere"));
        }

        public void save(String key) {
            (key.equals("immediately") ? till.clients.state.immediately() : till.clients.state).save(key, "saved");
        }

        public Mono<Void> deleteTask(String name) {
            return jobs.delete(name);
        }
    }

    /** Has no transaction of the database, so its clients wait for the end of the turn. */
    @Actor("Basket")
    static class Basket {

        private final Clients clients;
        private final PublishClient reactiveEvents;
        private final JobClient reactiveJobs;

        Basket(Clients clients, PublishClient reactiveEvents, JobClient reactiveJobs) {
            this.clients = clients;
            this.reactiveEvents = reactiveEvents;
            this.reactiveJobs = reactiveJobs;
        }

        public void blocking(String order) {
            clients.send(order);
            check(order);
        }

        public Mono<Void> reactive(String order) {
            return Mono.delay(Duration.ofMillis(1))
                    .then(reactiveEvents.publish("pubsub", "paid", order))
                    .then(reactiveJobs.enqueue(Clients.class, all -> all.mail(order)))
                    .then(reactiveJobs.schedule("survey-" + order, JobOptions.after(Duration.ZERO), order))
                    .then(Mono.fromRunnable(() -> check(order)));
        }

        @ReadOnly
        public void readOnly(String order) {
            blocking(order);
        }

        private static void check(String order) {
            if (order.endsWith("failed")) {
                throw new IllegalStateException("the basket is empty");
            }
        }
    }
}
