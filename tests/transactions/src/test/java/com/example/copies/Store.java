package com.example.copies;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.StateKey;
import dev.inlay.job.Durable;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.stereotype.Service;

/** An application whose instances hold an actor, a workflow, claims and subscriptions in memory. */
@SpringBootApplication
class Store {

    public interface Wallet {
        void deposit(int amount);

        /** Changes two values, and keeps their sum. */
        void save(int amount);

        int savings();

        int total();
    }

    @Actor("Wallet")
    public static class WalletActor implements Wallet {

        private final ActorState<Integer> cash;
        private final ActorState<Integer> savings;

        WalletActor(ActorState<Integer> cash, @StateKey("savings") ActorState<Integer> savings) {
            this.cash = cash;
            this.savings = savings;
        }

        @Override
        public void deposit(int amount) {
            cash.update(0, before -> before + amount);
        }

        @Override
        public void save(int amount) {
            deposit(-amount);
            savings.update(0, before -> before + amount);
        }

        @Override
        public int savings() {
            return savings.get().orElse(0);
        }

        @Override
        public int total() {
            return cash.get().orElse(0) + savings();
        }
    }

    @Workflow("Purchase")
    public static class Purchase {

        private final WorkflowContext flow;
        private String items = "";

        Purchase(WorkflowContext flow) {
            this.flow = flow;
        }

        @Run
        public String run() {
            flow.await(Duration.ofDays(3), () -> items.endsWith("."));
            return items;
        }

        @Signal
        public void add(String item) {
            items += item;
        }
    }

    @Service
    public static class Mails {

        private final Queue<String> sent = new ConcurrentLinkedQueue<>();
        private final CompletableFuture<Void> finished = new CompletableFuture<>();

        public Queue<String> sent() {
            return sent;
        }

        @Durable
        public void send(String mail) {
            sent.add(mail);
        }

        @Durable
        public void sendSlowly(String mail) {
            sent.add(mail);
            finished.join();
        }

        public void finish() {
            finished.complete(null);
        }

        @Topic(name = "orders")
        public void ordered(String order) {
            sent.add("ordered " + order);
        }

        @Topic(name = "refunds")
        public void refunded(String order) {
            sent.add("refunded " + order);
        }
    }
}
