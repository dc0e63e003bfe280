package dev.inlay.pubsub;

import dev.inlay.annotation.InternalApi;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/**
 * Keeps the order of messages with the same key, for brokers that deliver several messages at a time. A message waits for
 * the ones before it, and one that fails is repeated until it succeeds: if it came back from the broker, it would be late.
 * Messages without key go to the handler at once.
 *
 * <p>To be called in the order of the messages. Thread-safe otherwise.
 *
 * @deprecated stays for brokers that were compiled against it. It has no limit, and the built-in brokers use the delivery engine.
 */
@Deprecated
@InternalApi
public final class OrderedHandler implements MessageHandler {

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(10);

    /** The turns that a thread has to give after the one that it is giving. */
    private static final ThreadLocal<@Nullable Queue<Sinks.Empty<Void>>> TURNS = new ThreadLocal<>();

    private final MessageHandler handler;
    private final TimeSource time;
    private final int batchSize;
    private final Mono<Void> stop;
    private final Map<String, Line> lines = new HashMap<>();

    /** The messages of a key. */
    private static final class Line {

        private final Queue<Sinks.Empty<Void>> waiting = new ArrayDeque<>();
        private int running;

        /** Why a message was left to the broker; those behind it must not overtake it. */
        private @Nullable Throwable failure;
    }

    /**
     * @param batchSize how many messages of a key the handler takes at a time
     * @param stop when it completes, messages that fail are not repeated; the ones after them fail, too
     */
    public OrderedHandler(MessageHandler handler, TimeSource time, int batchSize, Mono<Void> stop) {
        this.handler = handler;
        this.time = time;
        this.batchSize = batchSize;
        this.stop = stop;
    }

    /** Has its place in the order from this call on, not from the subscription. Must be subscribed to. */
    @Override
    public Mono<Void> handle(BrokerMessage message) {
        return inOrder(message, true);
    }

    /** The same for a broker that gives up messages that fail: the next one begins after the failure. */
    public Mono<Void> handleOnce(BrokerMessage message) {
        return inOrder(message, false);
    }

    private Mono<Void> inOrder(BrokerMessage message, boolean repeats) {
        Mono<Void> call = Mono.defer(() -> handler.handle(message));
        String key = message.key();
        if (key == null) {
            return call;
        }
        // After a cancellation the next message must not begin: this one comes back before it.
        return enter(key)
                .then(repeats ? repeated(call) : call)
                .doOnSuccess(done -> leave(key, null))
                .doOnError(error -> leave(key, repeats ? error : null));
    }

    /** Completes when it is the message's turn. */
    private synchronized Mono<Void> enter(String key) {
        Line line = lines.computeIfAbsent(key, name -> new Line());
        if (line.failure == null && line.running < batchSize) {
            line.running++;
            return Mono.empty();
        }
        Sinks.Empty<Void> turn = Sinks.empty();
        if (line.failure == null) {
            line.waiting.add(turn);
        } else {
            turn.tryEmitError(line.failure);
        }
        return turn.asMono();
    }

    private void leave(String key, @Nullable Throwable failure) {
        List<Sinks.Empty<Void>> next;
        synchronized (this) {
            next = next(key, failure);
        }
        if (failure == null) {
            next.forEach(OrderedHandler::give);
        } else {
            next.forEach(turn -> turn.tryEmitError(failure));
        }
    }

    /** A message that finishes at once gives the next turn inside of this call: nested calls would fill the stack. */
    private static void give(Sinks.Empty<Void> next) {
        Queue<Sinks.Empty<Void>> later = TURNS.get();
        if (later != null) {
            later.add(next);
            return;
        }
        later = new ArrayDeque<>();
        TURNS.set(later);
        try {
            for (Sinks.Empty<Void> turn = next; turn != null; turn = later.poll()) {
                turn.tryEmitEmpty();
            }
        } finally {
            TURNS.remove();
        }
    }

    /** Those whose turn it is; after a failure all that wait. */
    private List<Sinks.Empty<Void>> next(String key, @Nullable Throwable failure) {
        Line line = lines.get(key);
        if (line == null || line.failure != null) {
            return List.of();
        }
        if (failure != null) {
            line.failure = failure;
            List<Sinks.Empty<Void>> all = List.copyOf(line.waiting);
            line.waiting.clear();
            return all;
        }
        Sinks.Empty<Void> first = line.waiting.poll();
        if (first != null) {
            return List.of(first);
        }
        line.running--;
        if (line.running == 0) {
            lines.remove(key);
        }
        return List.of();
    }

    private Mono<Void> repeated(Mono<Void> call) {
        return call.retryWhen(Retry.from(failures -> failures.concatMap(failure -> Mono.firstWithSignal(
                stop.then(Mono.<Long>error(failure.failure())),
                Mono.delay(pause(failure.totalRetries()), time.scheduler())))));
    }

    private static Duration pause(long retries) {
        Duration pause = FIRST_PAUSE.multipliedBy(1L << Math.min(retries, 10));
        return pause.compareTo(MAX_PAUSE) < 0 ? pause : MAX_PAUSE;
    }
}
