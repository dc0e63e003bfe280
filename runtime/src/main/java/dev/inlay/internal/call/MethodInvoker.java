package dev.inlay.internal.call;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Calls one method of the application for background work. Thread-safe. */
public interface MethodInvoker {

    /** The most calls of the method that this instance admits at the same time. A source of work should fetch no more than that. */
    int capacity();

    /** The part of the {@link #capacity} for which the connection pools leave room at the moment. */
    default int currentCapacity() {
        return capacity();
    }

    /** @param listener is called when the {@link #currentCapacity} may have changed, and must not block */
    default void onCapacityChange(Runnable listener) {}

    /**
     * Subscribes to the work when the method is admitted, and frees its place when the work has ended. Waiting takes no thread, and ends
     * with a cancellation. The caller limits how much waits.
     *
     * @param priority work with a higher number is admitted first, as long as no other method starves
     */
    <T> Mono<T> admit(int priority, Mono<T> work);

    /**
     * Calls the method from within {@link #admit}. Ends when the method has ended, also if it is asynchronous or was stopped. Fails with
     * {@link CrashLoopException} instead of calling the method if the same work has ended several processes.
     */
    Mono<Void> invoke(Invocation invocation, @Nullable Object... arguments);
}
