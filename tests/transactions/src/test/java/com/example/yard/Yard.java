package com.example.yard;

import dev.inlay.InlayRuntime;
import dev.inlay.RuntimeOptions;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorClient;
import dev.inlay.binding.Binding;
import dev.inlay.job.Durable;
import dev.inlay.job.Job;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.InlayRuntimeCustomizer;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Signal;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.test.util.ReflectionTestUtils;
import org.springframework.transaction.support.TransactionTemplate;

/** Has each kind of background work, and notes which instance does it. The property {@code instance} names that. */
@EnableAutoConfiguration(
        excludeName = {
            "org.springframework.boot.autoconfigure.r2dbc.R2dbcAutoConfiguration",
            "org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration",
            "org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration",
            "org.springframework.boot.hibernate.autoconfigure.HibernateJpaAutoConfiguration"
        })
@Import({Yard.Work.class, Yard.Packing.class, Yard.Desk.class})
class Yard {

    /** The instances listen only here, so one that announces another address cannot be reached. */
    static final String ADDRESS = "127.0.0.1";

    @Bean
    InlayRuntimeCustomizer listenAddress() {
        return builder -> {
            RuntimeOptions options =
                    (RuntimeOptions) Objects.requireNonNull(ReflectionTestUtils.getField(builder, "options"));
            ReflectionTestUtils.setField(builder, "options", options.withInternalListenAddress(ADDRESS));
        };
    }

    @Bean
    @ConditionalOnProperty("clock-skew")
    InlayRuntimeCustomizer wrongClock(@Value("${clock-skew}") Duration skew) {
        return builder ->
                builder.time(TimeSource.system().withClock(() -> Instant.now().plus(skew)));
    }

    public static class Work {

        final Set<String> done = ConcurrentHashMap.newKeySet();

        @Topic(name = "orders")
        public void ordered(String id) {
            done.add("event " + id);
        }

        @Job("mail-*")
        public void mail(String id) {
            done.add("job " + id);
        }

        @Job(value = "stocktaking", cron = "${stocktaking:0 0 0 1 1 *}")
        public void takeStock() {}

        @Durable
        public void invoice(String id) {
            done.add("task " + id);
        }

        @Binding("clock")
        public void tick() {
            done.add("binding");
        }
    }

    @Activities
    public static class Packing {

        private final Work work;

        Packing(Work work) {
            this.work = work;
        }

        public void pack(String id) {
            work.done.add("workflow " + id);
        }
    }

    @Workflow("Order")
    public static class Order {

        private final WorkflowContext flow;
        private final Packing packing;
        private boolean isApproved;

        Order(WorkflowContext flow, Packing packing) {
            this.flow = flow;
            this.packing = packing;
        }

        @Run
        public void run(String id) {
            flow.await(() -> isApproved);
            flow.sleep(Duration.ofSeconds(1));
            packing.pack(id);
        }

        @Signal
        public void approve() {
            isApproved = true;
        }
    }

    @Actor("Shelf")
    public interface Shelf {

        String host();
    }

    @Actor("Shelf")
    public static class ShelfActor implements Shelf {

        private final Desk desk;

        ShelfActor(Desk desk) {
            this.desk = desk;
        }

        @Override
        public String host() {
            return desk.context().getEnvironment().getRequiredProperty("instance");
        }
    }

    /** An instance as a test uses it. */
    record Desk(
            ConfigurableApplicationContext context,
            InlayRuntime runtime,
            Work work,
            WorkflowClient workflows,
            JobClient jobs,
            PublishClient events,
            TransactionTemplate transactions) {

        /** Starts one piece of each kind of work. */
        void order(String id) {
            workflows.blocking().start(Order.class, id, order -> order.run(id));
            workflows.blocking().signal(Order.class, id, Order::approve);
            orderWithoutWorkflow(id);
        }

        void orderWithoutWorkflow(String id) {
            jobs.blocking().schedule("mail-" + id, JobOptions.after(Duration.ZERO), id);
            jobs.blocking().enqueue(Work.class, target -> target.invoice(id));
            events.blocking().publish("pubsub", "orders", id);
        }

        void commit(String id) {
            transactions.executeWithoutResult(status -> order(id));
        }

        List<String> hostsOfShelves() {
            return IntStream.range(0, 20)
                    .mapToObj(id -> runtime.client(ActorClient.class)
                            .proxy(Shelf.class, "shelf-" + id)
                            .host())
                    .toList();
        }
    }
}
