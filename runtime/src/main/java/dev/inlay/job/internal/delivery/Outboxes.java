package dev.inlay.job.internal.delivery;

import com.google.protobuf.Any;
import dev.inlay.job.internal.store.JobStore;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The {@link Outbox} of each open stream. Belongs to the {@link LoopThread}. */
final class Outboxes {

    private final JobStore store;
    private final Dispatcher dispatcher;
    private final LoopThread thread;
    private final SendBudget budget;
    private final Consumer<Delivery> drop;
    private final Map<Long, Outbox> byStream = new HashMap<>();

    /** @param sentBytes the memory for data that are being sent */
    Outboxes(JobStore store, Dispatcher dispatcher, LoopThread thread, long sentBytes, Consumer<Delivery> drop) {
        this.store = store;
        this.dispatcher = dispatcher;
        this.thread = thread;
        this.budget = new SendBudget(sentBytes);
        this.drop = drop;
    }

    void open(long stream, Outlet outlet) {
        byStream.put(
                stream,
                new Outbox(
                        outlet, budget, (triggers, result) -> thread.read(store.load(triggers), result), this::send));
    }

    private void send(Outlet outlet, Delivery delivery, Optional<Any> data) {
        if (data.isEmpty()) {
            drop.accept(delivery);
        } else if (dispatcher.isRunning(delivery)) {
            outlet.send(delivery, data.get());
        }
    }

    /** Sends deliveries as soon as their streams take them. */
    void sendAll(List<Delivery> deliveries) {
        Set<Outbox> filled = new LinkedHashSet<>();
        for (Delivery delivery : deliveries) {
            Outbox outbox = byStream.get(delivery.stream());
            if (outbox != null) {
                outbox.add(delivery);
                filled.add(outbox);
            }
        }
        filled.forEach(Outbox::flush);
    }

    void flush(long stream) {
        Outbox outbox = byStream.get(stream);
        if (outbox != null) {
            outbox.flush();
        }
    }

    /** See {@link Outbox#checkStalled}. */
    void checkStalled(long nanoTime) {
        byStream.values().forEach(outbox -> outbox.checkStalled(nanoTime, LoopThread.LOG::warn));
    }

    /** Returns false if the stream is not open. */
    boolean close(long stream) {
        Outbox outbox = byStream.remove(stream);
        if (outbox != null) {
            outbox.close();
        }
        return outbox != null;
    }

    void closeAll() {
        byStream.values().forEach(Outbox::close);
        byStream.clear();
    }
}
