package dev.inlay.benchmarks.job;

import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.rig.Settings;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** The usual number of threads enqueue jobs. Many jobs are under way at a time, so that the interval of a poll does not limit the rate. */
final class JobLoad {

    private static final int JOBS_PER_THREAD = 32;

    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, MonoSink<Void>> open = new ConcurrentHashMap<>();
    private volatile @Nullable JdbcTemplate jdbc;

    void ran(long id) {
        MonoSink<Void> caller = open.remove(id);
        if (caller != null) {
            caller.success();
        }
    }

    /** The work of a transactional job, which counts as run when it has committed. */
    void book(long id) {
        Objects.requireNonNull(jdbc).update("insert into booked values (?)", id);
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void afterCommit() {
                ran(id);
            }
        });
    }

    /** @param enqueueTransactional enqueues a job that calls {@link #book} in a transaction */
    void serve(
            String[] arguments,
            ApplicationContext application,
            LongConsumer enqueue,
            LongConsumer enqueueTransactional) {
        jdbc = application.getBean(JdbcTemplate.class);
        jdbc.execute("create table booked (id bigint primary key)");
        TransactionTemplate transactions = application.getBean(TransactionTemplate.class);
        String server = application.getEnvironment().getRequiredProperty(JobBenchmark.SERVER);
        Executor threads =
                Executors.newFixedThreadPool(Settings.from(System.getenv()).concurrency());
        Driver.serve(
                arguments,
                Map.of(
                        JobBenchmark.alone(server),
                        () -> job(threads, enqueue),
                        JobBenchmark.transactional(server),
                        () -> job(threads, enqueueTransactional),
                        JobBenchmark.inTransaction(server),
                        () -> job(threads, id -> transactions.executeWithoutResult(status -> enqueue.accept(id)))),
                JOBS_PER_THREAD);
    }

    private Mono<Void> job(Executor threads, LongConsumer enqueue) {
        return Mono.create(caller -> threads.execute(() -> {
            long id = ids.incrementAndGet();
            open.put(id, caller);
            try {
                enqueue.accept(id);
            } catch (RuntimeException e) {
                caller.error(e);
            }
        }));
    }
}
