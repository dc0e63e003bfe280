package dev.inlay.benchmarks.job;

import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobClient;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;

/** Fills the backlog of a paused method to the system property {@code tasks}, and to ten times that. Prints the figures at both sizes. */
@EnableAutoConfiguration
class BacklogApplication {

    private static final String METHOD = "work";
    private static final Semaphore RUNS = new Semaphore(0);

    @Durable(METHOD)
    public void run(long id) {
        RUNS.release();
    }

    public static void main(String[] arguments) throws InterruptedException {
        int size = Integer.getInteger("tasks", 0);
        try (ConfigurableApplicationContext application = SpringApplication.run(BacklogApplication.class, arguments)) {
            Backlog backlog = new Backlog(
                    application.getBean(JobClient.class).blocking(),
                    application.getBean(TransactionTemplate.class),
                    Math.max(1, size / 4));
            // The first is the warm-up.
            for (int waiting : List.of(size / 2, size, 10 * size)) {
                System.out.println(JobBenchmark.RESULT + waiting + " " + backlog.measure(waiting));
            }
            Thread.currentThread().join();
        }
    }

    /** @param sample how many runs are measured */
    private record Backlog(BlockingJobClient jobs, TransactionTemplate transactions, int sample) {

        String measure(int size) {
            jobs.pause(METHOD);
            long missing = size - jobs.methods().get(0).backlog();
            Iterable<Long> ids = () -> LongStream.range(0, missing).iterator();
            double together = microsEach(
                    missing,
                    () -> transactions.executeWithoutResult(
                            status -> jobs.enqueueAll(BacklogApplication.class, ids, BacklogApplication::run)));
            int few = sample / 10 + 1;
            double singly = microsEach(few, () -> LongStream.range(0, few).forEach(this::enqueue));
            RUNS.drainPermits();
            jobs.resume(METHOD);
            double run = microsEach(sample, () -> RUNS.acquireUninterruptibly(sample));
            MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
            memory.gc();
            return together + " " + singly + " " + run + " "
                    + memory.getHeapMemoryUsage().getUsed() / 1048576.0;
        }

        private void enqueue(long id) {
            transactions.executeWithoutResult(status -> jobs.enqueue(BacklogApplication.class, bean -> bean.run(id)));
        }

        private static double microsEach(long items, Runnable work) {
            long start = System.nanoTime();
            work.run();
            return (System.nanoTime() - start) / 1e3 / items;
        }
    }
}
