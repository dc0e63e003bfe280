package dev.inlay.brokers.cluster;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobContext;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** An instance with transactional tasks and schedules. Its test controls it through tables, and through files in its home folder. */
@EnableAutoConfiguration
@EnableScheduling
class BookingWorker {

    static final int EXPORTS = 24;

    private static final Path HOME = Path.of(System.getenv("HOME"));
    private static final long PID = ProcessHandle.current().pid();

    /** A pause during the commit of a tick would hold up the orders of the test. */
    private static final ReentrantLock TICK_COMMIT = new ReentrantLock();

    private final JdbcTemplate sql;
    private final TransactionTemplate transactions;
    private final BlockingJobClient jobs;

    BookingWorker(JdbcTemplate sql, TransactionTemplate transactions, JobClient jobs) {
        this.sql = sql;
        this.transactions = transactions;
        this.jobs = jobs.blocking();
    }

    public static void main(String[] arguments) {
        SpringApplication.run(BookingWorker.class, arguments)
                .getBean(ConfigurableTransactionManager.class)
                .addListener(new Pause());
        System.out.println("> ready");
    }

    /** Suspends the process at the worst moment: after Inlay's listener has locked the row of a task, and before the commit. */
    private static final class Pause implements TransactionExecutionListener {

        @Override
        public void beforeCommit(TransactionExecution transaction) {
            if (transaction.getTransactionName().endsWith(".book")
                    && HOME.resolve("pause-" + PID).toFile().delete()) {
                TICK_COMMIT.lock();
                try {
                    ProcessSignals.send("STOP", PID);
                } finally {
                    TICK_COMMIT.unlock();
                }
            }
        }
    }

    /** Turns the orders of the test into tasks. */
    @Durable
    @Scheduled(fixedRate = 500)
    @Transactional(rollbackFor = Exception.class)
    public void tick() throws InterruptedException {
        long due = JobContext.current().dueTime().toEpochMilli();
        System.out.println("> tick " + due + " .");
        sql.update("insert into ticks values (?)", due);
        sql.query("select low, high from orders where low not in (select low from taken)", row -> {
            int low = row.getInt(1);
            sql.update("insert into taken values (?)", low);
            jobs.enqueueAll(
                    BookingWorker.class,
                    IntStream.range(low, row.getInt(2)).boxed().toList(),
                    (worker, id) -> {
                        if (id < 0) {
                            worker.export(id);
                        } else {
                            worker.book(id);
                        }
                    });
        });
        Thread.sleep(300);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCompletion() {
                TICK_COMMIT.lock();
            }

            @Override
            public void afterCompletion(int status) {
                TICK_COMMIT.unlock();
            }
        });
    }

    /** With one attempt, a stop that costs anything loses the task. Some tasks outlast the grace period. */
    @Durable(attempts = 1)
    @Transactional(rollbackFor = Exception.class)
    public void book(int id) throws InterruptedException {
        sql.update("insert into booked values (?, ?)", id, PID);
        Thread.sleep(id % 20 == 0 ? 2_000 : 100);
    }

    /** Nothing shows beforehand that it needs a connection. */
    @Durable
    public void export(int id) {
        transactions.executeWithoutResult(status -> {
            System.out.println("> export " + id + " .");
            Awaitility.await().forever().pollInSameThread().until(() -> Files.exists(HOME.resolve("exported")));
        });
    }

    /** Each deployment changes its period. */
    @Durable
    @Scheduled(fixedRateString = "P${days}D")
    public void changing() throws InterruptedException {
        System.out.println("> began " + System.currentTimeMillis() + " .");
        try {
            awaitEnd();
        } finally {
            System.out.println("> ended " + System.currentTimeMillis() + " .");
        }
    }

    /** One due time, which outlasts all faults. */
    @Durable
    @Scheduled(fixedRateString = "P30D")
    @Transactional(rollbackFor = Exception.class)
    public void monthly() throws InterruptedException {
        sql.update("insert into months values (?)", JobContext.current().attempt());
        awaitEnd();
    }

    private static void awaitEnd() throws InterruptedException {
        while (!Files.exists(HOME.resolve("end"))) {
            Thread.sleep(100);
        }
    }
}
