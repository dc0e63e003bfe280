package dev.inlay.benchmarks.soak;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowContext;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.support.TransactionTemplate;

/** Places orders at a fixed rate, and prints samples. The transaction of an order starts a workflow, a background task and an event. */
@EnableAutoConfiguration
class SoakApplication {

    private static final AtomicLong OPEN_WORKFLOWS = new AtomicLong();
    private static final AtomicLong OPEN_TASKS = new AtomicLong();
    private static final AtomicLong OPEN_EVENTS = new AtomicLong();

    record Order(long id) {}

    public static void main(String[] arguments) throws InterruptedException {
        try (ConfigurableApplicationContext application = SpringApplication.run(SoakApplication.class, arguments)) {
            SoakPlan plan = SoakPlan.from(System.getenv());
            Sampler sampler = new Sampler(application.getBean(JdbcClient.class));
            LongConsumer shop = shop(application);
            long start = System.nanoTime();
            for (long id = 1; id <= plan.orders(); id++) {
                long wait = start + TimeUnit.SECONDS.toNanos(id) / plan.rate() - System.nanoTime();
                TimeUnit.NANOSECONDS.sleep(wait);
                shop.accept(id);
                if (id % (plan.orders() / SoakPlan.SAMPLES) == 0) {
                    print(sampler.sample(), Math.max(0, TimeUnit.NANOSECONDS.toSeconds(-wait)));
                }
            }
        }
    }

    private static LongConsumer shop(ApplicationContext application) {
        TransactionTemplate transactions = application.getBean(TransactionTemplate.class);
        BlockingWorkflowClient workflows =
                application.getBean(WorkflowClient.class).blocking();
        BlockingJobClient jobs = application.getBean(JobClient.class).blocking();
        BlockingPublishClient events = application.getBean(PublishClient.class).blocking();
        return id -> transactions.executeWithoutResult(status -> {
            OPEN_WORKFLOWS.incrementAndGet();
            workflows.start(
                    Fulfilment.class,
                    StartOptions.withRandomId().tag("order", Long.toString(id)),
                    flow -> flow.run(id));
            OPEN_TASKS.incrementAndGet();
            jobs.enqueue(SoakApplication.class, bean -> bean.confirm(id));
            OPEN_EVENTS.incrementAndGet();
            events.publish("pubsub", "orders", new Order(id));
        });
    }

    /** With the work that is behind, because an application that does nothing would level off, too. */
    @SuppressWarnings("SystemOut") // The benchmark reads the output.
    private static void print(Map<String, Long> figures, long lateSeconds) {
        figures.put("workflows, unfinished", OPEN_WORKFLOWS.get());
        figures.put("tasks, unfinished", OPEN_TASKS.get());
        figures.put("events, unfinished", OPEN_EVENTS.get());
        figures.put("delay of the orders, s", lateSeconds);
        System.out.println(figures.entrySet().stream()
                .map(figure -> figure.getKey() + "=" + figure.getValue())
                .collect(Collectors.joining(";", SoakBenchmark.SAMPLE, SoakBenchmark.END)));
    }

    @Durable
    public void confirm(long id) {
        OPEN_TASKS.decrementAndGet();
    }

    @Topic(name = "orders")
    public void ordered(Order order) {
        OPEN_EVENTS.decrementAndGet();
    }

    @Activities
    static class Warehouse {

        public String reserve(long id) {
            return "parcel-" + id;
        }

        public void ship(String parcel) {
            OPEN_WORKFLOWS.decrementAndGet();
        }
    }

    @Workflow
    static class Fulfilment {

        private final WorkflowContext flow;
        private final Warehouse warehouse;

        Fulfilment(WorkflowContext flow, Warehouse warehouse) {
            this.flow = flow;
            this.warehouse = warehouse;
        }

        @Run
        public void run(long id) {
            String parcel = warehouse.reserve(id);
            flow.sleep(Duration.ofSeconds(1));
            warehouse.ship(parcel);
        }
    }
}
