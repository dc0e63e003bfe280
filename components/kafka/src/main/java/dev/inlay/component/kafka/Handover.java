package dev.inlay.component.kafka;

import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import reactor.core.publisher.Operators;
import reactor.core.scheduler.Scheduler;
import reactor.util.concurrent.Queues;
import reactor.util.context.Context;

/** Passes items to another thread in their order, and wakes it once for all that come in the meantime. Thread-safe. */
final class Handover<T> {

    private final Scheduler scheduler;
    private final Consumer<T> receiver;
    private final Queue<T> items = Queues.<T>unboundedMultiproducer().get();
    private final AtomicInteger turns = new AtomicInteger();

    /** @param receiver gets one item at a time */
    Handover(Scheduler scheduler, Consumer<T> receiver) {
        this.scheduler = scheduler;
        this.receiver = receiver;
    }

    void add(T item) {
        items.add(item);
        if (turns.getAndIncrement() == 0) {
            scheduler.schedule(this::pass);
        }
    }

    private void pass() {
        int missed = 1;
        while (missed != 0) {
            for (T next = items.poll(); next != null; next = items.poll()) {
                try {
                    receiver.accept(next);
                } catch (RuntimeException | Error e) {
                    // Otherwise no other item would be passed.
                    Operators.onErrorDropped(e, Context.empty());
                }
            }
            missed = turns.addAndGet(-missed);
        }
    }
}
