package dev.inlay.internal.call;

import dev.inlay.internal.time.CallerContext;
import dev.inlay.internal.time.InterruptibleCall;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/** What every kind of background work goes through to call one method: admission, context, advice and the crash guard. Thread-safe. */
public final class BackgroundMethod {

    private static final long COUNT_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final WorkAdmission admission;
    private final MethodCalls methodCalls;
    private final MethodAdvice advice;
    private final StoredContext context;
    private final CrashGuard crashes;
    private final RunSupervisor supervisor;

    /** When the allowance of counted repetitions is full again. Guarded by this. */
    private long refilledNanos;

    public BackgroundMethod(
            MethodLimits limits,
            MethodAdvice advice,
            WorkAdmission admission,
            StoredContext context,
            CrashGuard crashes,
            RunSupervisor supervisor) {
        this.supervisor = supervisor;
        this.admission = admission;
        this.methodCalls = admission.add(limits);
        this.advice = advice;
        this.context = context;
        this.crashes = crashes;
        this.refilledNanos = admission.time().nanoTime();
    }

    /** See {@link MethodInvoker#capacity}. */
    public int capacity() {
        int places = methodCalls.limits.concurrency() == Integer.MAX_VALUE
                ? MethodLimits.MAX_CAPACITY
                : methodCalls.limits.concurrency();
        WorkerLimit workers = methodCalls.limits.workers();
        if (workers != null) {
            places = Math.min(places, workers.limit);
        }
        ConnectionShare share = methodCalls.connections;
        return share == null ? places : Math.min(places, share.limit);
    }

    /** See {@link MethodInvoker#currentCapacity}. */
    public int currentCapacity() {
        return Math.min(Math.min(capacity(), methodCalls.currentLimit()), admission.roomWhileStalled(methodCalls));
    }

    /** See {@link MethodInvoker#onCapacityChange}. */
    public void onCapacityChange(Runnable listener) {
        methodCalls.onLimitChange = listener;
        if (methodCalls.limits.workers() instanceof WorkerLimit workers) {
            workers.onStallChange = listener;
        }
    }

    public String name() {
        return methodCalls.limits.name();
    }

    public RunSupervisor supervisor() {
        return supervisor;
    }

    public MethodAdvice advice() {
        return advice;
    }

    /** The values of a {@link ContextText} that this application restores. */
    public Map<String, String> readContext(String text) {
        return context.equals(StoredContext.NONE) ? Map.of() : ContextText.read(text);
    }

    /** The same for text from another application. A value of the wrong type fails here, and not in a call that would be retried. */
    public Map<String, String> readForeignContext(String text) {
        Map<String, String> values = readContext(text);
        context.restore(values, Context.empty());
        return values;
    }

    /** See {@link MethodInvoker#admit}. */
    public <T> Mono<T> admit(int priority, Mono<T> work) {
        return Mono.using(
                () -> new AdmittedCall(admission, methodCalls, priority),
                admittedCall -> {
                    Mono<T> admitted = work.contextWrite(outer ->
                            CallerContext.withScope(outer.put(AdmittedCall.class, admittedCall), admittedCall::bind));
                    Mono<Void> granted = admission.request(admittedCall, methodCalls.connections);
                    return granted == null ? admitted : granted.then(admitted);
                },
                admittedCall -> admission.release(admittedCall, true));
    }

    /** Gives a call the values that were stored with its work. */
    public <T> Mono<T> inContext(Map<String, String> stored, Mono<T> call) {
        return stored.isEmpty() ? call : call.contextWrite(outer -> context.restore(stored, outer));
    }

    /** For work that may have begun before. Fails with {@link CrashLoopException} if it has ended several processes. */
    public <T> Mono<T> repeat(String id, Mono<T> call) {
        String name = methodCalls.limits.name();
        return Mono.defer(
                () -> takeAllowance() ? crashes.run(name, id, call) : crashes.runIfCrashing(name, () -> id, call));
    }

    /** For work that has not begun before, but whose earlier due times may have crashed. */
    public <T> Mono<T> begin(Supplier<String> id, Mono<T> call) {
        return crashes.runIfCrashing(methodCalls.limits.name(), id, call);
    }

    /** All of a backlog may be repetitions, and counting each would multiply its cost. What a crash has interrupted is at its head. */
    private synchronized boolean takeAllowance() {
        long now = admission.time().nanoTime();
        long used = Math.max(0, refilledNanos - now);
        if (used >= MethodLimits.RECOMMENDED * COUNT_INTERVAL_NANOS) {
            return false;
        }
        refilledNanos = now + used + COUNT_INTERVAL_NANOS;
        return true;
    }

    /** All steps, for a source that cannot distinguish a first delivery from a later one. */
    public <T> Mono<T> deliver(Supplier<String> id, Map<String, String> stored, Mono<T> call) {
        return admit(0, begin(id, inContext(stored, call)));
    }

    /** Runs code that calls the method and may block: on the method's executor, or else on the threads. A cancellation interrupts it. */
    public Mono<Object> onThread(Scheduler threads, Supplier<Object> bean, Callable<@Nullable Object> code) {
        if (!advice.isAsync()) {
            return InterruptibleCall.on(threads, code);
        }
        return Mono.deferContextual(subscriber -> {
                    AdmittedCall admittedCall = subscriber.get(AdmittedCall.class);
                    Scheduler executor = advice.executor(bean.get());
                    admittedCall.setPaused(true);
                    return ExecutorCall.on(
                            executor == null ? Schedulers.immediate() : executor,
                            threads,
                            admission.time().uncontrolled(),
                            () -> {
                                admittedCall.setPaused(false);
                                return code.call();
                            });
                })
                .subscribeOn(threads);
    }
}
