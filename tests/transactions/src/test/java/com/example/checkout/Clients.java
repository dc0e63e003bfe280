package com.example.checkout;

import com.example.runs.Notes;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobOptions;
import dev.inlay.lock.BlockingHeldLock;
import dev.inlay.lock.BlockingLockClient;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.outbox.Inbox;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.beans.factory.annotation.Autowired;

/** Uses every client for an order, and tells which of the calls have had their effect. */
class Clients {

    static final Set<String> ALL = Set.of("row", "state", "entity", "inbox", "event", "task", "job", "workflow");

    private final Set<String> arrivals = ConcurrentHashMap.newKeySet();

    @Autowired
    Notes notes;

    @Autowired
    BlockingStateClient state;

    @Autowired
    Receipts receipts;

    @Autowired
    Inbox inbox;

    @Autowired
    BlockingPublishClient events;

    @Autowired
    BlockingJobClient jobs;

    @Autowired
    BlockingWorkflowClient workflows;

    @Autowired
    BlockingLockClient locks;

    void use(String order) {
        locks.withLock(order, Duration.ZERO, lock -> {
            notes.add(order, 1);
            return null;
        });
        state.save(order, "paid");
        receipts.save(new Receipts.Receipt(order));
        inbox.firstTime(order);
        send(order);
        workflows.start(Shipment.class, order, shipment -> shipment.run(order));
    }

    void send(String order) {
        events.publish("pubsub", "paid", order);
        jobs.enqueue(Clients.class, clients -> clients.mail(order));
        jobs.schedule("survey-" + order, JobOptions.after(Duration.ZERO), order);
    }

    /** Asks another thread, because the transaction itself can take its lock again. */
    boolean isLocked(String order) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            Optional<BlockingHeldLock> lock = locks.tryLock(order);
                            lock.ifPresent(BlockingHeldLock::close);
                            return lock.isEmpty();
                        },
                        work -> new Thread(work).start())
                .join();
    }

    Set<String> effects(String order) {
        Set<String> found = new HashSet<>(ALL);
        found.removeIf(effect -> !switch (effect) {
            case "row" -> !notes.runsOf(order).isEmpty();
            case "state" -> state.get(order, String.class).isPresent();
            case "entity" -> receipts.existsById(order);
            case "inbox" ->
                !notes.query("SELECT id FROM inlay_inbox WHERE id = '" + order + "'")
                        .isEmpty();
            case "workflow" -> workflows.get(order) != null;
            default -> arrivals.contains(effect + " " + order);
        });
        return found;
    }

    @Topic(name = "paid")
    public void paid(String order) {
        arrivals.add("event " + order);
    }

    @Durable
    public void mail(String order) {
        arrivals.add("task " + order);
    }

    @Job("survey-*")
    public void survey(String order) {
        arrivals.add("job " + order);
    }

    @Workflow("Shipment")
    static class Shipment {

        @Run
        public void run(String order) {}
    }
}
