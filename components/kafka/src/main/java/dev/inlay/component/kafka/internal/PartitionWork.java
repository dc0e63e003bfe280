package dev.inlay.component.kafka.internal;

import dev.inlay.internal.delivery.AfterFailure;
import dev.inlay.internal.delivery.DeliveryEngine;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.delivery.EventSource;
import dev.inlay.internal.delivery.MessagePosition;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/**
 * Feeds the records of one partition to a {@link DeliveryEngine}, and knows up to where all of them are done.
 *
 * <p>To be used on the thread that creates it, which fetches. The handler is never called on that one.
 */
final class PartitionWork {

    private static final Logger LOG = LoggerFactory.getLogger(PartitionWork.class);

    private final Rules rules;
    private final TimeSource time;
    private final DeliveryEngine<Fetched> engine;
    private final Disposable delivery;

    /** The records that are not done, in the order of their offsets. Also the lock of itself. */
    private final Set<Fetched> open = new LinkedHashSet<>();

    private long end;
    private volatile boolean isPaused;
    private volatile @Nullable Throwable failure;

    /** How the records of each partition are handled. */
    record Rules(DeliverySettings delivery, Redelivery redelivery) {

        /** Whether only the records of one key stay in order. */
        boolean isConcurrent() {
            return delivery.concurrency() > 1;
        }
    }

    /** A record and its attempts, of which one runs at a time. */
    private static final class Fetched {

        private final ConsumerRecord<byte[], byte[]> record;
        private long failures;
        private long firstFailure;

        Fetched(ConsumerRecord<byte[], byte[]> record) {
            this.record = record;
        }

        String position() {
            return "partition " + record.topic() + "-" + record.partition() + ", offset " + record.offset();
        }
    }

    /** @param position the offset of the first message */
    PartitionWork(
            long position, Rules rules, Function<ConsumerRecord<byte[], byte[]>, Mono<Void>> handler, TimeSource time) {
        this.end = position;
        this.rules = rules;
        this.time = time;
        Thread fetcher = Thread.currentThread();
        this.engine = new DeliveryEngine<>(
                rules.delivery(),
                new Source(),
                fetched -> MessagePosition.mark(handler.apply(fetched.record), fetched::position),
                time,
                work -> {
                    if (Thread.currentThread().equals(fetcher)) {
                        // The threads that confirm publications, so that fewer have to be woken.
                        time.detachedScheduler().schedule(work);
                    } else {
                        work.run();
                    }
                });
        this.delivery = engine.run().subscribe(done -> {}, error -> failure = error);
    }

    /** Adds the next records. Throws if the engine has failed, so that the subscription begins anew. */
    void add(List<ConsumerRecord<byte[], byte[]>> records) {
        Throwable error = failure;
        if (error != null) {
            throw new KafkaException("the delivery has ended: " + ErrorMessages.of(error), error);
        } else if (records.isEmpty()) {
            return;
        }
        List<Fetched> fetched = new ArrayList<>(records.size());
        records.forEach(record -> fetched.add(new Fetched(record)));
        synchronized (open) {
            open.addAll(fetched);
        }
        end = records.get(records.size() - 1).offset() + 1;
        engine.addAll(fetched);
    }

    /** Tells the offset of the next fetch. No records for the handler are between those that were added and it. */
    void skipTo(long offset) {
        end = offset;
    }

    /** Whether as many records wait as may. */
    boolean isFull() {
        return waiting() >= rules.delivery().window() || engine.freeBytes() == 0;
    }

    /** Whether so few records wait that more should be fetched. */
    boolean isLow() {
        return waiting() <= rules.delivery().window() / 2 && engine.freeBytes() > 0;
    }

    /** It is worth fetching past a blocked key only if other keys can go on. */
    private int waiting() {
        return engine.held() - (rules.isConcurrent() ? engine.blocked() : engine.running());
    }

    /** The offset of the first record that is not done. */
    long position() {
        synchronized (open) {
            return open.isEmpty() ? end : open.iterator().next().record.offset();
        }
    }

    /** The offset of the next fetch. */
    long end() {
        return end;
    }

    /** Whether the handler is at work. A record that waits for its retry does not count. */
    boolean isRunning() {
        return engine.running() > 0;
    }

    /** Begins and retries no more records. */
    void pause() {
        isPaused = true;
        engine.pause();
    }

    /** Continues after {@link #pause()}. */
    void resume() {
        isPaused = false;
        engine.resume();
    }

    /** Runs the action when the handler is not at work. */
    void whenIdle(Runnable action) {
        engine.whenIdle().doOnTerminate(action).subscribe();
    }

    /** Ends the work, and cancels what the handler has not finished. */
    void cancel() {
        isPaused = true;
        delivery.dispose();
    }

    private final class Source implements EventSource<Fetched> {

        @Override
        public @Nullable String key(Fetched fetched) {
            if (!rules.isConcurrent()) {
                return "partition";
            }
            byte[] key = fetched.record.key();
            return key == null ? null : new String(key, StandardCharsets.ISO_8859_1);
        }

        @Override
        public long size(Fetched fetched) {
            return RecordFormat.size(fetched.record);
        }

        @Override
        public void acknowledge(Fetched fetched) {
            synchronized (open) {
                open.remove(fetched);
            }
        }

        @Override
        public AfterFailure failed(Fetched fetched, Throwable error) {
            if (++fetched.failures == 1) {
                fetched.firstFailure = time.nanoTime();
            }
            Duration elapsed = time.since(fetched.firstFailure);
            // A subscription that ends leaves it to the next one.
            boolean isGivenUp = !isPaused && rules.redelivery().givesUp(fetched.failures, elapsed);
            if (isGivenUp || fetched.failures == 1) {
                LOG.warn(
                        "Message {} of partition {}-{} {}: {}",
                        fetched.record.offset(),
                        fetched.record.topic(),
                        fetched.record.partition(),
                        isGivenUp
                                ? "is given up, as consumeRetryEnabled, backOffMaxRetries or backOffMaxElapsedTime demands"
                                : "is retried, and those that must follow it wait",
                        ErrorMessages.of(error));
            }
            if (isGivenUp) {
                acknowledge(fetched);
                return AfterFailure.SKIP;
            }
            return AfterFailure.RETRY;
        }
    }
}
