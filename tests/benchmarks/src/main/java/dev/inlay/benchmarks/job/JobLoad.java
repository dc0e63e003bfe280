package dev.inlay.benchmarks.job;

import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.rig.Settings;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** The usual number of threads enqueue jobs. Many jobs are under way at a time, so that the interval of a poll does not limit the rate. */
final class JobLoad {

    private static final int JOBS_PER_THREAD = 32;

    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, MonoSink<Void>> open = new ConcurrentHashMap<>();

    void ran(long id) {
        MonoSink<Void> caller = open.remove(id);
        if (caller != null) {
            caller.success();
        }
    }

    void serve(String[] arguments, ApplicationContext application, LongConsumer enqueue) {
        TransactionTemplate transactions = application.getBean(TransactionTemplate.class);
        String server = application.getEnvironment().getRequiredProperty(JobBenchmark.SERVER);
        Executor threads =
                Executors.newFixedThreadPool(Settings.from(System.getenv()).concurrency());
        Driver.serve(
                arguments,
                Map.of(
                        JobBenchmark.alone(server),
                        () -> job(threads, enqueue),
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
