package dev.inlay.brokers.cluster;

import static org.awaitility.Awaitility.await;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskOptions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** An instance that runs a part of a large backlog with concurrency keys, and prints what the test asks. */
@EnableAutoConfiguration
class ManyKeysWorker {

    static final int TASKS_PER_KEY = 10;
    static final int MEASURED_RUNS = 3_000;

    private static final Duration LIMIT = Duration.ofMinutes(10);
    private static final AtomicInteger RUNS = new AtomicInteger();
    private static final AtomicInteger REPORTS = new AtomicInteger();
    private static final CompletableFuture<Integer> REPORTS_BEFORE_SMALL = new CompletableFuture<>();

    public static void main(String[] arguments) {
        ApplicationContext application = SpringApplication.run(ManyKeysWorker.class, arguments);
        BlockingJobClient jobs = application.getBean(JobClient.class).blocking();
        TransactionTemplate transactions = application.getBean(TransactionTemplate.class);
        JdbcTemplate sql = application.getBean(JdbcTemplate.class);
        int count = application.getEnvironment().getRequiredProperty("tasks", Integer.class);
        int keys = count / TASKS_PER_KEY;

        jobs.pause("ManyKeysWorker.sync");
        jobs.pause("ManyKeysWorker.report");
        transactions.executeWithoutResult(status ->
                jobs.enqueueAll(ManyKeysWorker.class, ids(count), ManyKeysWorker::sync, id -> TaskOptions.now()
                        .withConcurrencyKey("customer-" + id % keys)));
        transactions.executeWithoutResult(status ->
                jobs.enqueueAll(ManyKeysWorker.class, ids(keys), ManyKeysWorker::report, id -> TaskOptions.now()
                        .withConcurrencyKey("big")));
        System.out.println("enqueued " + count);

        await().atMost(LIMIT)
                .until(() -> !sql.queryForList("select 1 from ready").isEmpty());
        jobs.resume("ManyKeysWorker.report");
        await().atMost(LIMIT).until(() -> REPORTS.get() > 0);
        jobs.enqueue(
                ManyKeysWorker.class,
                worker -> worker.report(-1),
                TaskOptions.now().withConcurrencyKey("small"));
        int enqueuedAfter = REPORTS.get();
        System.out.println("overtaken by " + (REPORTS_BEFORE_SMALL.join() - enqueuedAfter));

        jobs.resume("ManyKeysWorker.sync");
        await().atMost(LIMIT).until(() -> RUNS.get() >= MEASURED_RUNS);
        System.out.println("runs " + (RUNS.get() + REPORTS.get()));
    }

    private static Iterable<Integer> ids(int count) {
        return IntStream.range(0, count).boxed()::iterator;
    }

    @Durable
    public void sync(int id) {
        RUNS.incrementAndGet();
    }

    @Durable
    public void report(int id) {
        if (id < 0) {
            REPORTS_BEFORE_SMALL.complete(REPORTS.get());
        }
        REPORTS.incrementAndGet();
    }
}
