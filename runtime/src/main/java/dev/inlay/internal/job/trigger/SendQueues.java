package dev.inlay.internal.job.trigger;

import com.google.protobuf.Any;
import dev.inlay.internal.job.store.JobStore;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The {@link SendQueue} of each open stream. Belongs to the {@link LoopThread}. */
final class SendQueues {

    private final JobStore store;
    private final TriggerDispatcher dispatcher;
    private final LoopThread thread;
    private final SendBudget budget;
    private final Consumer<TriggerDelivery> drop;
    private final Map<Long, SendQueue> byStream = new HashMap<>();

    /** @param sentBytes the memory for data that are being sent */
    SendQueues(
            JobStore store,
            TriggerDispatcher dispatcher,
            LoopThread thread,
            long sentBytes,
            Consumer<TriggerDelivery> drop) {
        this.store = store;
        this.dispatcher = dispatcher;
        this.thread = thread;
        this.budget = new SendBudget(sentBytes);
        this.drop = drop;
    }

    void open(long stream, Outlet outlet) {
        byStream.put(
                stream,
                new SendQueue(
                        outlet, budget, (triggers, result) -> thread.read(store.load(triggers), result), this::send));
    }

    private void send(Outlet outlet, TriggerDelivery delivery, Optional<Any> data) {
        if (data.isEmpty()) {
            drop.accept(delivery);
        } else if (dispatcher.isRunning(delivery)) {
            outlet.send(delivery, data.get());
        }
    }

    /** Sends deliveries as soon as their streams take them. */
    void sendAll(List<TriggerDelivery> deliveries) {
        Set<SendQueue> filled = new LinkedHashSet<>();
        for (TriggerDelivery delivery : deliveries) {
            SendQueue outbox = byStream.get(delivery.stream());
            if (outbox != null) {
                outbox.add(delivery);
                filled.add(outbox);
            }
        }
        filled.forEach(SendQueue::flush);
    }

    void flush(long stream) {
        SendQueue outbox = byStream.get(stream);
        if (outbox != null) {
            outbox.flush();
        }
    }

    /** See {@link SendQueue#checkStalled}. */
    void checkStalled(long nanoTime) {
        byStream.values().forEach(outbox -> outbox.checkStalled(nanoTime, LoopThread.LOG::warn));
    }

    /** Returns false if the stream is not open. */
    boolean close(long stream) {
        SendQueue outbox = byStream.remove(stream);
        if (outbox != null) {
            outbox.close();
        }
        return outbox != null;
    }

    void closeAll() {
        byStream.values().forEach(SendQueue::close);
        byStream.clear();
    }
}
