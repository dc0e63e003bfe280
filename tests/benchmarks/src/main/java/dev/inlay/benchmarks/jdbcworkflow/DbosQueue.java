package dev.inlay.benchmarks.jdbcworkflow;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.execution.QueueService;
import dev.dbos.transact.workflow.Queue;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.springframework.beans.DirectFieldAccessor;

/**
 * The queues of one instance of DBOS. DBOS would poll for the result of a queued workflow once a second, so here the workflow hands it to its
 * caller in memory, before its last commit. The queues are polled only while a caller waits, so that they slow no other measurement. Thread-safe.
 */
final class DbosQueue {

    static final String NAME = "orders-" + ProcessHandle.current().pid();

    /** For starts in a transaction, which need no limit. One thread dispatches each queue, and would limit the rate. */
    private static final List<String> UNLIMITED = List.of(NAME + "-a", NAME + "-b", NAME + "-c");

    /** The default of a second would limit the rate. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    private final DBOS dbos;
    private final Map<String, CompletableFuture<Integer>> callers = new HashMap<>();

    /** Enqueues a workflow. */
    interface Start {
        void run() throws SQLException;
    }

    DbosQueue(DBOS dbos) {
        this.dbos = dbos;
        dbos.registerQueue(
                new Queue(NAME).withConcurrency(Workload.QUEUE_CONCURRENCY).withPollingInterval(POLL_INTERVAL));
        UNLIMITED.forEach(name -> dbos.registerQueue(new Queue(name).withPollingInterval(POLL_INTERVAL)));
    }

    static String unlimitedFor(String id) {
        return UNLIMITED.get(Math.floorMod(id.hashCode(), UNLIMITED.size()));
    }

    int resultOf(String id, Start start) throws SQLException {
        CompletableFuture<Integer> result = new CompletableFuture<>();
        synchronized (this) {
            if (callers.isEmpty()) {
                poller().unpause();
            }
            callers.put(id, result);
        }
        start.run();
        return result.join();
    }

    /** Returns the result. */
    synchronized int complete(String id, int result) {
        CompletableFuture<Integer> caller = callers.remove(id);
        if (caller != null) {
            caller.complete(result);
            pauseIfIdle();
        }
        return result;
    }

    synchronized void pauseIfIdle() {
        if (callers.isEmpty()) {
            poller().pause();
        }
    }

    /** DBOS has no public way to it. */
    private QueueService poller() {
        AtomicReference<?> executor = (AtomicReference<?>) field(dbos, "dbosExecutor");
        return (QueueService) field(Objects.requireNonNull(executor.get()), "queueService");
    }

    private static Object field(Object owner, String name) {
        return Objects.requireNonNull(new DirectFieldAccessor(owner).getPropertyValue(name));
    }
}
