package shop;

import dev.inlay.InlayRuntime;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.actor.ActorState;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobName;
import dev.inlay.job.JobOptions;
import dev.inlay.job.TaskOptions;
import dev.inlay.lock.LockClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.state.StateClient;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.stereotype.Service;

/** A member of a cluster that uses its building blocks until it is asked to end, and prints all that happens. */
@SpringBootApplication
public class Shop {

    @Actor("Counter")
    public interface Counter {
        int next();
    }

    @Actor("Counter")
    public static class CounterActor implements Counter {

        private final ActorState<Integer> count;

        CounterActor(ActorState<Integer> count) {
            this.count = count;
        }

        @Override
        public int next() {
            return count.update(0, before -> before + 1);
        }
    }

    @Activities("Payments")
    public static class Payments {

        public UUID reserve(UUID payment) {
            return payment;
        }

        public void capture(String id, UUID reserved, UUID payment) {
            if (!reserved.equals(payment)) {
                System.out.println("> failed to replay the UUID of " + id);
            }
            System.out.println("> paid " + id);
        }
    }

    /** Those that sleep while an instance joins or leaves are replayed by another one. */
    @Workflow(value = "Payment", queue = "payments")
    public static class Payment {

        private final WorkflowContext flow;
        private final Payments payments;
        private boolean isApproved;

        Payment(WorkflowContext flow, Payments payments) {
            this.flow = flow;
            this.payments = payments;
        }

        @Run
        public void run() {
            UUID payment = flow.uuid();
            UUID reserved = flow.async(() -> payments.reserve(payment)).join();
            flow.sleep(Duration.ofSeconds(3));
            flow.await(() -> isApproved);
            payments.capture(flow.id(), reserved, payment);
        }

        @Signal
        public void approve() {
            isApproved = true;
        }
    }

    public record Invoice(String order, int count) {}

    /** Either release runs the tasks of the other, and reads the state that it has saved. */
    @Service
    public static class Invoices {

        private final StateClient state;

        Invoices(StateClient state) {
            this.state = state;
        }

        @Durable
        public void send(Invoice invoice, String copyTo) {
            Optional<Integer> saved = state.blocking().get(invoice.order(), Integer.class);
            if (!saved.equals(Optional.of(invoice.count())) || !copyTo.equals("accounts")) {
                System.out.println("> failed to read " + invoice + " for " + copyTo + ": " + saved);
            }
            System.out.println("> invoiced " + invoice.order());
        }
    }

    @Topic(name = "orders")
    void ordered(String id) {
        System.out.println("> received " + id);
    }

    @Job("ship-*")
    void ship(@JobName String name) {
        System.out.println("> triggered " + name.substring("ship-".length()));
    }

    public static void main(String[] arguments) throws InterruptedException {
        SpringApplication application = new SpringApplication(Shop.class);
        // As a web server does, the load ends before the runtime stops.
        application.setRegisterShutdownHook(false);
        CountDownLatch stop = new CountDownLatch(1);
        Thread main = Thread.currentThread();
        try (ConfigurableApplicationContext context = application.run(arguments)) {
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                stop.countDown();
                try {
                    main.join();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }));
            var address = context.getBean(InlayRuntime.class).internalAddress();
            System.out.println("> port " + (address != null && address.port() != 0));
            for (int round = 0; !stop.await(10, TimeUnit.MILLISECONDS); round++) {
                try {
                    order(context, "counter" + round % 20);
                    if (round % 10 == 0) {
                        bill(context);
                    }
                } catch (RuntimeException e) {
                    System.out.println("> failed " + e);
                }
            }
        }
        System.out.println("> stopped");
    }

    private static void bill(ConfigurableApplicationContext context) {
        String id = UUID.randomUUID().toString();
        context.getBean(WorkflowClient.class).blocking().start(Payment.class, id, Payment::run);
        context.getBean(WorkflowClient.class).blocking().signal(Payment.class, id, Payment::approve);
        System.out.println("> billed " + id);
    }

    private static void order(ConfigurableApplicationContext context, String counter) {
        String id = UUID.randomUUID().toString();
        int count = context.getBean(ActorClient.class).proxy(Counter.class, counter).next();
        System.out.println("> counted " + counter + " " + count);
        context.getBean(LockClient.class).blocking().withLock(id, Duration.ofSeconds(30), lock -> {
            context.getBean(StateClient.class).blocking().save(id, count);
            return id;
        });
        context.getBean(PublishClient.class).blocking().publish("pubsub", "orders", id);
        context.getBean(JobClient.class).blocking().schedule("ship-" + id, JobOptions.after(Duration.ofSeconds(1)));
        // Later, so that tasks wait while instances come and go.
        context.getBean(JobClient.class)
                .blocking()
                .enqueue(
                        Invoices.class,
                        invoices -> invoices.send(new Invoice(id, count), "accounts"),
                        TaskOptions.after(Duration.ofSeconds(count % 3)));
        System.out.println("> ordered " + id);
    }
}
