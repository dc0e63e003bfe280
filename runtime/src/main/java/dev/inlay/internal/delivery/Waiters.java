package dev.inlay.internal.delivery;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** Those who wait for a condition that is guarded by a lock. They are completed outside of the lock. */
final class Waiters {

    private final Object lock;
    private final BooleanSupplier condition;
    private final List<MonoSink<Void>> waiting = new ArrayList<>();

    Waiters(Object lock, BooleanSupplier condition) {
        this.lock = lock;
        this.condition = condition;
    }

    /** Completes at once if the condition holds. */
    Mono<Void> whenMet() {
        return Mono.create(waiter -> {
            synchronized (lock) {
                if (!condition.getAsBoolean()) {
                    waiting.add(waiter);
                    return;
                }
            }
            waiter.success();
        });
    }

    /** Removes and returns all if the condition holds. The caller has the lock, and completes them after releasing it. */
    List<MonoSink<Void>> takeDue() {
        if (waiting.isEmpty() || !condition.getAsBoolean()) {
            return List.of();
        }
        List<MonoSink<Void>> due = List.copyOf(waiting);
        waiting.clear();
        return due;
    }
}
