package dev.inlay.internal.pubsub;

import dev.inlay.internal.delivery.NotTakenException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Takes a number of messages from a consumer group, one after the other, and leaves the rest there. To be used once. */
final class LimitedReceiver {

    /** Without a message in this time there is none left, as when someone else takes them, too. */
    private static final Duration IDLE = Duration.ofSeconds(3);

    private final MessageHandler handler;
    private final Predicate<BrokerMessage> isLater;
    private final TimeSource time;
    private final AtomicInteger handled = new AtomicInteger();
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();
    private final Sinks.Empty<Void> end = Sinks.empty();

    /** Completes when the last message has been handled. */
    private Mono<Void> last = Mono.empty();

    /** @param isLater recognizes messages that were published after the count; a partition can deliver them before older ones */
    LimitedReceiver(MessageHandler handler, Predicate<BrokerMessage> isLater, TimeSource time) {
        this.isLater = isLater;
        this.handler = handler;
        this.time = time;
    }

    /** Ends after the last message, or fails with the first error of the handler. */
    Mono<Void> receive(MessageBroker broker, String topic, String group, long limit) {
        AtomicLong left = new AtomicLong(limit);
        Mono<Void> stop = Mono.firstWithSignal(end.asMono(), idle()).cache();
        // Not before the end: the broker would redeliver the message, and count the attempts.
        Mono<Void> leave = stop.then(Mono.error(NotTakenException::new));
        MessageHandler limited = message -> Mono.defer(
                () -> !isLater.test(message) && left.getAndDecrement() > 0 ? inOrder(handle(message, limit)) : leave);
        return limit == 0
                ? Mono.empty()
                : broker.subscribe(new SubscribeRequest(topic, group, Map.of(), 1, stop), limited)
                        .then(Mono.defer(() -> Mono.justOrEmpty(failure.get()).flatMap(Mono::error)));
    }

    /** Brokers can deliver several messages at a time. */
    private synchronized Mono<Void> inOrder(Mono<Void> work) {
        Sinks.Empty<Void> done = Sinks.empty();
        Mono<Void> before = last;
        last = done.asMono();
        return before.then(work).doFinally(signal -> done.tryEmitEmpty());
    }

    private Mono<Void> handle(BrokerMessage message, long limit) {
        return Mono.defer(() -> handler.handle(message))
                .doOnSuccess(done -> {
                    if (handled.incrementAndGet() == limit) {
                        end.tryEmitEmpty();
                    }
                })
                .doOnError(error -> {
                    failure.compareAndSet(null, error);
                    end.tryEmitEmpty();
                });
    }

    private Mono<Void> idle() {
        AtomicInteger before = new AtomicInteger(-1);
        return Flux.interval(IDLE, time.scheduler())
                .any(tick -> before.getAndSet(handled.get()) == handled.get())
                .then();
    }
}
