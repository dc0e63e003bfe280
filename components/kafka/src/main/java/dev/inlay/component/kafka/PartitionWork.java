package dev.inlay.component.kafka;

import dev.inlay.error.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * The messages of one partition on their way through the handler: in their order, a batch at a time. One that fails is
 * repeated, and no other begins before it has succeeded. Knows up to where all messages are done.
 *
 * <p>Thread-safe. The handler is called on the scheduler, and on the threads on which it completes.
 */
final class PartitionWork {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionWork.class);

    private final Rules rules;
    private final Function<ConsumerRecord<byte[], byte[]>, Mono<Void>> handler;
    private final TimeSource time;

    private final Deque<ConsumerRecord<byte[], byte[]>> waiting = new ArrayDeque<>();
    private final Deque<Delivery> started = new ArrayDeque<>();
    private final AtomicInteger turns = new AtomicInteger();
    private long waitingBytes;
    private int running;

    /** How many messages have failed and not succeeded yet. */
    private int failing;

    private boolean isPaused;
    private long position;
    private long end;

    /**
     * How messages are handled.
     *
     * @param batchSize how many the handler takes at a time
     * @param firstPause before a message that failed is repeated; doubled each time. Null to give it up
     * @param maxWaiting how many messages may wait
     * @param maxWaitingBytes how large they may be together
     */
    record Rules(int batchSize, @Nullable Duration firstPause, int maxWaiting, long maxWaitingBytes) {

        private static final Duration MAX_PAUSE = Duration.ofSeconds(10);
        private static final int MAX_DOUBLINGS = 20;

        long pauseMillis(Duration first, int failures) {
            return Math.min(first.toMillis() << Math.min(failures - 1, MAX_DOUBLINGS), MAX_PAUSE.toMillis());
        }
    }

    /** @param position the offset of the first message */
    PartitionWork(
            long position, Rules rules, Function<ConsumerRecord<byte[], byte[]>, Mono<Void>> handler, TimeSource time) {
        this.position = position;
        this.end = position;
        this.rules = rules;
        this.handler = handler;
        this.time = time;
    }

    private enum State {
        RUNNING,
        FAILED,
        DONE
    }

    private final class Delivery {

        private final ConsumerRecord<byte[], byte[]> message;
        private final Disposable.Swap attempt = Disposables.swap();
        private State state = State.RUNNING;
        private int failures;

        Delivery(ConsumerRecord<byte[], byte[]> message) {
            this.message = message;
        }

        void run() {
            attempt.update(Mono.defer(() -> handler.apply(message))
                    .subscribe(done -> {}, error -> failed(this, error), () -> done(this)));
        }
    }

    /** Adds the next messages. */
    void add(List<ConsumerRecord<byte[], byte[]>> messages) {
        synchronized (this) {
            for (ConsumerRecord<byte[], byte[]> message : messages) {
                waiting.add(message);
                waitingBytes += message.serializedValueSize();
                end = message.offset() + 1;
            }
            if (!canStart()) {
                return;
            }
        }
        time.scheduler().schedule(this::startNext);
    }

    /** Moves on to the offset of the next fetch, if all messages are done. */
    synchronized void skipTo(long offset) {
        if (waiting.isEmpty() && started.isEmpty()) {
            position = offset;
            end = offset;
        }
    }

    /** Whether as many messages wait as may. */
    synchronized boolean isFull() {
        return waiting.size() >= rules.maxWaiting() || waitingBytes >= rules.maxWaitingBytes();
    }

    /** Whether so few messages wait that more should be fetched. */
    synchronized boolean isLow() {
        return waiting.size() <= rules.maxWaiting() / 2 && waitingBytes <= rules.maxWaitingBytes() / 2;
    }

    /** The offset of the first message that is not done. */
    synchronized long position() {
        return position;
    }

    /** The offset after the last message that was added. */
    synchronized long end() {
        return end;
    }

    /** Whether the handler is at work. A message that waits to be repeated does not count. */
    synchronized boolean isRunning() {
        return running > 0;
    }

    /** Begins and repeats no more messages. */
    synchronized void pause() {
        isPaused = true;
    }

    /** Continues after {@link #pause()}. */
    void resume() {
        List<Delivery> toRepeat;
        synchronized (this) {
            isPaused = false;
            toRepeat = started.stream()
                    .filter(delivery -> delivery.state == State.FAILED)
                    .toList();
        }
        toRepeat.forEach(this::repeat);
        time.scheduler().schedule(this::startNext);
    }

    /** Waits until the handler is not at work. Blocks. */
    synchronized void awaitPause(Duration limit) throws InterruptedException {
        long start = time.nanoTime();
        long left = limit.toMillis();
        while (running > 0 && left > 0) {
            wait(left);
            left = limit.minus(time.since(start)).toMillis();
        }
    }

    /** Ends the work, and cancels what the handler has not finished. */
    void cancel() {
        List<Delivery> unfinished;
        synchronized (this) {
            isPaused = true;
            unfinished = List.copyOf(started);
        }
        unfinished.forEach(delivery -> delivery.attempt.dispose());
    }

    private boolean canStart() {
        return !isPaused && failing == 0 && started.size() < rules.batchSize() && !waiting.isEmpty();
    }

    /** A handler that completes at once must not start the next message inside of its own call. */
    private void startNext() {
        if (turns.getAndIncrement() != 0) {
            return;
        }
        int missed = 1;
        while (missed != 0) {
            for (Delivery next = next(); next != null; next = next()) {
                next.run();
            }
            missed = turns.addAndGet(-missed);
        }
    }

    private synchronized @Nullable Delivery next() {
        if (!canStart()) {
            return null;
        }
        ConsumerRecord<byte[], byte[]> message = waiting.remove();
        waitingBytes -= message.serializedValueSize();
        Delivery delivery = new Delivery(message);
        started.add(delivery);
        running++;
        return delivery;
    }

    private void done(Delivery delivery) {
        synchronized (this) {
            delivery.state = State.DONE;
            running--;
            failing -= delivery.failures > 0 ? 1 : 0;
            for (Delivery first = started.peek(); first != null && first.state == State.DONE; first = started.peek()) {
                position = first.message.offset() + 1;
                started.remove();
            }
            notifyAll();
        }
        startNext();
    }

    private void failed(Delivery delivery, Throwable error) {
        Duration firstPause = rules.firstPause();
        boolean isGivenUp;
        synchronized (this) {
            delivery.failures++;
            failing += delivery.failures == 1 ? 1 : 0;
            // A subscription that ends leaves it to the next one.
            isGivenUp = firstPause == null && !isPaused;
        }
        if (delivery.failures == 1) {
            LOG.warn(
                    "Message {} of partition {}-{} {}: {}",
                    delivery.message.offset(),
                    delivery.message.topic(),
                    delivery.message.partition(),
                    isGivenUp
                            ? "is given up, because consumeRetryEnabled is false"
                            : "is repeated until its handler succeeds, and those after it wait",
                    ErrorMessages.of(error));
        }
        if (isGivenUp) {
            done(delivery);
            return;
        }
        synchronized (this) {
            delivery.state = State.FAILED;
            running--;
            notifyAll();
        }
        if (firstPause != null) {
            time.scheduler()
                    .schedule(
                            () -> repeat(delivery),
                            rules.pauseMillis(firstPause, delivery.failures),
                            TimeUnit.MILLISECONDS);
        }
    }

    private void repeat(Delivery delivery) {
        synchronized (this) {
            if (isPaused || delivery.state != State.FAILED) {
                return;
            }
            delivery.state = State.RUNNING;
            running++;
        }
        delivery.run();
    }
}
