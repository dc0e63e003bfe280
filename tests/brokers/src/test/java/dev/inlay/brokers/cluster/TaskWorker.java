package dev.inlay.brokers.cluster;

import static org.awaitility.Awaitility.await;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskOptions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;

/** An instance that enqueues tasks, and prints the time of each start and end. */
@EnableAutoConfiguration
class TaskWorker {

    static final int CONCURRENCY = 4;
    static final int RATE = 20;
    static final int CUSTOMERS = 3;

    public static void main(String[] arguments) {
        ApplicationContext application = SpringApplication.run(TaskWorker.class, arguments);
        BlockingJobClient jobs = application.getBean(JobClient.class).blocking();
        JdbcTemplate sql = application.getBean(JdbcTemplate.class);
        int first = 1_000 * Integer.getInteger("worker", 0);
        sql.update("insert into ready values (?)", first);
        await().atMost(Duration.ofMinutes(5))
                .until(() -> sql.queryForList("select 1 from ready").size() == 3);
        application.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            jobs.enqueueAll(TaskWorker.class, ids(first, 60), TaskWorker::paced);
            jobs.enqueueAll(TaskWorker.class, ids(first + 60, 140), TaskWorker::limited);
            jobs.enqueueAll(TaskWorker.class, ids(first + 200, 710), TaskWorker::free, id -> TaskOptions.now()
                    .withKey("id" + id));
            jobs.enqueueAll(TaskWorker.class, ids(first + 910, 90), TaskWorker::inTurn, id -> TaskOptions.now()
                    .withKey("id" + id)
                    .onDuplicate(OnDuplicate.values()[id / CUSTOMERS % 3])
                    .withConcurrencyKey("customer" + id % CUSTOMERS));
        });
        print("enqueued", first);
    }

    private static List<Integer> ids(int first, int count) {
        return IntStream.range(first, first + count).boxed().toList();
    }

    @Durable(rate = RATE + "/s")
    public void paced(int id) {
        print("paced", id);
        print("done", id);
    }

    @Durable(concurrency = CONCURRENCY)
    public Mono<Void> limited(int id) {
        print("entered", id);
        return Mono.delay(Duration.ofMillis(40))
                .doOnNext(tick -> {
                    print("left", id);
                    print("done", id);
                })
                .then();
    }

    @Durable
    public Mono<Void> inTurn(int id) {
        print("took", id);
        return Mono.delay(Duration.ofMillis(40))
                .doOnNext(tick -> {
                    print("freed", id);
                    print("done", id);
                })
                .then();
    }

    @Durable
    public Mono<Void> free(int id) {
        return Mono.delay(Duration.ofMillis(200))
                .doOnNext(tick -> print("done", id))
                .then();
    }

    private static void print(String event, int id) {
        System.out.println("task " + event + " " + id + " " + Instant.now());
    }
}
