package dev.inlay.internal.time;

import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.core.scheduler.Scheduler;

/**
 * Runs code that may block, and interrupts it if the call is cancelled. The caller continues on the same thread, but never with an
 * interrupt: {@code subscribeOn} could still send one then, which would break the caller's own I/O. Thread-safe.
 */
public final class InterruptibleCall {

    private @Nullable Thread running;
    private boolean isCancelled;

    private InterruptibleCall() {}

    public static Mono<Object> on(Scheduler scheduler, Callable<@Nullable Object> code) {
        return Mono.create(caller -> {
            InterruptibleCall call = new InterruptibleCall();
            caller.onCancel(call::cancel);
            scheduler.schedule(() -> call.run(code, caller));
        });
    }

    private void run(Callable<@Nullable Object> code, MonoSink<Object> caller) {
        if (!begin()) {
            return;
        }
        Object result;
        try {
            result = code.call();
        } catch (Throwable failure) {
            if (end()) {
                caller.error(failure);
            }
            return;
        }
        if (end()) {
            caller.success(result);
        }
    }

    private synchronized boolean begin() {
        if (!isCancelled) {
            running = Thread.currentThread();
        }
        return !isCancelled;
    }

    /** Whether the caller still waits. */
    private synchronized boolean end() {
        running = null;
        // The code may also have left the flag set itself.
        Thread.interrupted();
        return !isCancelled;
    }

    private synchronized void cancel() {
        isCancelled = true;
        if (running != null) {
            running.interrupt();
        }
    }
}
