package dev.inlay.test;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Delivers the failed messages of one subscription again, as real brokers do and the one in memory does not. A failed message holds up
 * only those with its key. Thread-safe.
 */
final class TestRedelivery implements MessageHandler {

    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

    /** Of the messages that are kept, each counted with some overhead. */
    private static final long MAX_BYTES = 64 << 20;

    private static final int MESSAGE_OVERHEAD = 1024;

    private final MessageHandler handler;
    private final VirtualScheduler scheduler;

    /** The messages behind the failed one, by its key. */
    private final Map<String, Queue<BrokerMessage>> behind = new HashMap<>();

    private long bytes;

    TestRedelivery(MessageHandler handler, VirtualScheduler scheduler) {
        this.handler = handler;
        this.scheduler = scheduler;
    }

    @Override
    public Mono<Void> handle(BrokerMessage message) {
        return Mono.defer(() -> holdsBack(message)
                ? Mono.empty()
                : handler.handle(message).onErrorResume(error -> Mono.fromRunnable(() -> failed(message))));
    }

    private synchronized boolean holdsBack(BrokerMessage message) {
        Queue<BrokerMessage> line = behind.get(message.key());
        if (line != null) {
            reserve(message);
            line.add(message);
        }
        return line != null;
    }

    private void failed(BrokerMessage message) {
        String key = message.key();
        synchronized (this) {
            // Another one of the same batch may have failed before.
            if (holdsBack(message)) {
                return;
            }
            reserve(message);
            if (key != null) {
                behind.put(key, new ArrayDeque<>());
            }
        }
        deliver(message, 1);
    }

    /** Ends with the success of the handler, or with the test. */
    private void deliver(BrokerMessage message, int failures) {
        Mono<Void> attempts = handler.handle(message)
                .retryWhen(Retry.from(
                        signals -> signals.concatMap(signal -> pause(failures + signal.totalRetries() + 1))));
        scheduler
                .unattended(failures == 0 ? attempts : pause(failures).then(attempts))
                .onErrorComplete()
                .subscribe(null, null, () -> {
                    BrokerMessage next = release(message);
                    if (next != null) {
                        deliver(next, 0);
                    }
                });
    }

    private Mono<Long> pause(long failures) {
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(failures - 1, 10));
        return scheduler.pause(pause.compareTo(MAX_PAUSE) < 0 ? pause : MAX_PAUSE);
    }

    /** The broker logs the error, and discards the message. */
    private void reserve(BrokerMessage message) {
        if (bytes + size(message) > MAX_BYTES) {
            throw new IllegalStateException("64 MiB of messages are waiting for their redelivery");
        }
        bytes += size(message);
    }

    /** Returns the next message with the same key; null if there is none. */
    private synchronized @Nullable BrokerMessage release(BrokerMessage message) {
        bytes -= size(message);
        Queue<BrokerMessage> line = behind.get(message.key());
        BrokerMessage next = line == null ? null : line.poll();
        if (next == null) {
            behind.remove(message.key());
        }
        return next;
    }

    private static long size(BrokerMessage message) {
        return (long) message.data().length + MESSAGE_OVERHEAD;
    }
}
