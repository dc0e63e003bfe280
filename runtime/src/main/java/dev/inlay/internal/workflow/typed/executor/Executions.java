package dev.inlay.internal.workflow.typed.executor;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.time.InterruptibleCall;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import dev.inlay.internal.workflow.core.WorkflowTask;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import dev.inlay.time.TimeSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The threads of workflows. Those that wait are kept for their next step, up to a limit; then the oldest is evicted, and replays its history when
 * it is needed again. Thread-safe.
 */
public final class Executions {

    /** For each name, and for all queries. The code of a step takes microseconds, so only code that blocks reaches it. */
    private static final int MAX_RUNNING = 64;

    /** Those whose activities or children are running. */
    private static final int MAX_BUSY = 500;

    /** Those that wait for a signal or a timer, which may take days. */
    private static final int MAX_IDLE = 32;

    /** Of the branches of all those workflows, unless one alone has more. */
    private static final int MAX_BRANCH_THREADS = 2_000;

    private final Catalog catalog;
    private final boolean keepsThreads;
    private final int maxBytes;
    private final TimeSource time;
    private final Limiter queries;

    /** By the names in the catalog, so that a class that blocks holds up no other. */
    private final Map<String, Limiter> steps = new ConcurrentHashMap<>();

    // Guarded by this. The oldest first.
    private final Map<String, Execution> busy = new LinkedHashMap<>();
    private final Map<String, Execution> idle = new LinkedHashMap<>();
    private final Map<String, Integer> branchThreads = new LinkedHashMap<>();
    private int allBranchThreads;
    private boolean isClosed;

    /**
     * @param keepsThreads otherwise each step begins with a replay, which shows code that is not deterministic
     * @param maxBytes of what one step stores
     */
    public Executions(Catalog catalog, boolean keepsThreads, int maxBytes, TimeSource time) {
        this.catalog = catalog;
        this.keepsThreads = keepsThreads;
        this.maxBytes = maxBytes;
        this.time = time;
        this.queries = limiter("the queries of workflows");
    }

    private Limiter limiter(String name) {
        return new Limiter(name, MAX_RUNNING, QueueLimit.STANDARD, time.detachedScheduler());
    }

    public Mono<WorkflowResponse> run(WorkflowTask workflowTask) {
        Mono<WorkflowResponse> step = Mono.defer(() -> {
            Execution execution = take(workflowTask);
            return steps.computeIfAbsent(
                            workflowTask.run().name(), name -> limiter("the steps of the workflow '" + name + "'"))
                    .run(0, execution.step(workflowTask))
                    .map(this::checkSize)
                    .doOnCancel(execution::stop)
                    .doOnError(error -> execution.stop());
        });
        return time.track(
                () -> "the code of the workflow '" + workflowTask.run().instanceId() + "'", step);
    }

    private Execution take(WorkflowTask workflowTask) {
        Execution parked = remove(workflowTask.run().instanceId());
        if (parked != null && parked.continues(workflowTask)) {
            return parked;
        } else if (parked != null) {
            parked.stop();
        }
        return new Execution(catalog, workflowTask.run(), this::park);
    }

    private WorkflowResponse checkSize(WorkflowResponse step) {
        if (step.getSerializedSize() > maxBytes) {
            throw new StuckException(
                    StuckReason.PAYLOAD_SIZE,
                    "the result of its code, or the inputs of the tasks of one step, exceed the max body size of "
                            + maxBytes
                            + " bytes (cure: increase inlay.max-body-size; for later workflows, smaller payloads or fewer tasks at a time)");
        }
        return step;
    }

    /** Runs code that needs no step, such as a query, on one of the threads. */
    public <T> Mono<T> call(String description, Callable<@Nullable T> code) {
        Mono<Object> call = InterruptibleCall.on(Schedulers.fromExecutor(catalog.threads()), code::call);
        @SuppressWarnings("unchecked")
        Mono<T> typed = (Mono<T>) call;
        return time.track(() -> description, queries.run(0, typed));
    }

    private synchronized @Nullable Execution remove(String instanceId) {
        allBranchThreads -= Objects.requireNonNullElse(branchThreads.remove(instanceId), 0);
        Execution found = busy.remove(instanceId);
        return found == null ? idle.remove(instanceId) : found;
    }

    private synchronized void park(Execution execution, boolean isBusy, int threads) {
        if (!keepsThreads || isClosed || execution.isStopped()) {
            execution.stop();
            return;
        }
        evict(execution.instanceId());
        Map<String, Execution> parked = isBusy ? busy : idle;
        parked.put(execution.instanceId(), execution);
        if (parked.size() > (isBusy ? MAX_BUSY : MAX_IDLE)) {
            evict(parked.keySet().iterator().next());
        }
        if (threads > 0) {
            branchThreads.put(execution.instanceId(), threads);
            allBranchThreads += threads;
        }
        while (allBranchThreads > MAX_BRANCH_THREADS && branchThreads.size() > 1) {
            evict(branchThreads.keySet().iterator().next());
        }
    }

    public void evict(String instanceId) {
        Execution parked = remove(instanceId);
        if (parked != null) {
            parked.stop();
        }
    }

    public synchronized void close() {
        isClosed = true;
        Stream.concat(busy.keySet().stream(), idle.keySet().stream()).toList().forEach(this::evict);
    }
}
