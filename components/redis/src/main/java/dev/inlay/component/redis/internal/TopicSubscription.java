package dev.inlay.component.redis.internal;

import dev.inlay.internal.concurrent.Batcher;
import dev.inlay.internal.delivery.AfterFailure;
import dev.inlay.internal.delivery.DeliveryEngine;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.internal.delivery.EventSource;
import dev.inlay.internal.delivery.MessagePosition;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.time.TimeSource;
import io.lettuce.core.StreamMessage;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;
import reactor.util.retry.RetryBackoffSpec;

/** Reads the messages of a consumer for the engine, and acknowledges those that are done. */
final class TopicSubscription implements EventSource<StreamEvent> {

    private static final Logger LOG = LoggerFactory.getLogger(TopicSubscription.class);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(50);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(2);
    private static final int MAX_ACKNOWLEDGEMENTS = 1000;

    private final StreamConsumer consumer;
    private final StreamSettings settings;
    private final SubscribeRequest request;
    private final DeliveryEngine<StreamEvent> engine;
    private final BlockedKeys backlogs;
    private final int pageSize;
    private final boolean hasOwnBackoff;
    private final Batcher<String> acknowledgements;
    private final Sinks.Empty<Void> end = Sinks.empty();

    /** New messages wait for the first page of those that an earlier subscriber has left, so that they do not overtake them. */
    private final Sinks.Empty<Void> firstTakeOver = Sinks.empty();

    private final TimeSource time;
    private final MessageFormat format;
    private volatile boolean isStopping;

    TopicSubscription(
            ConsumerGroup group,
            StreamConsumer consumer,
            StreamSettings settings,
            SubscribeRequest request,
            MessageHandler handler,
            TimeSource time,
            MessageFormat format) {
        this.consumer = consumer;
        this.settings = settings;
        this.request = request;
        this.time = time;
        this.format = format;
        // The next page is read while the last one is handled.
        int window = (int) Math.min(2L * settings.queueDepth(), Integer.MAX_VALUE);
        DeliverySettings delivery = DeliverySettings.of(settings.concurrency(), request.batchSize(), window)
                .overriddenBy(request.metadata());
        this.pageSize = delivery.window() / 2;
        this.hasOwnBackoff = DeliverySettings.setsBackoff(request.metadata());
        this.engine = new DeliveryEngine<>(
                delivery,
                this,
                event -> MessagePosition.mark(handler.handle(event.message()), () -> "stream entry " + event.id()),
                time);
        // A command whose reply was lost is retried, which does no harm.
        Retry retry = pauses();
        this.backlogs = new BlockedKeys(consumer, engine, delivery, format, retry, time);
        this.acknowledgements = Batcher.<String>builder(
                        "the consumer group",
                        String::length,
                        ids -> group.acknowledge(ids)
                                .retryWhen(retry)
                                .takeUntilOther(end.asMono())
                                .doOnSuccess(done -> ids.forEach(consumer::finish)))
                .batchCount(MAX_ACKNOWLEDGEMENTS)
                .build();
    }

    /** Ends when the request is stopped and all messages are handled and acknowledged. */
    Mono<Void> run() {
        Mono<Void> earlier = Mono.when(redeliveredMessages(), engine.whileRoom(backlogs.readNext()))
                .takeUntilOther(request.stop());
        Mono<Void> reading = consumer.join()
                .takeUntilOther(request.stop())
                .then(Mono.when(newMessages(), earlier))
                .doOnSuccess(done -> engine.drain());
        return Mono.using(
                () -> request.stop().subscribe(done -> {}, error -> {}, this::stop),
                stopping -> Mono.when(engine.run(), reading)
                        .then(acknowledgements.flush())
                        .takeUntilOther(consumer.keepAlive()),
                stopping -> {
                    stopping.dispose();
                    end.tryEmitEmpty();
                });
    }

    private void stop() {
        isStopping = true;
        consumer.wake().subscribe();
    }

    /** A read is not cancelled by a stop, because Redis may have given it messages already. */
    private Mono<Void> newMessages() {
        Mono<Void> page = Mono.defer(() -> isStopping ? Mono.empty() : consumer.read(count()))
                .retryWhen(pauses().filter(error -> !isStopping))
                .onErrorComplete(error -> isStopping)
                .flatMap(this::deliver);
        Mono<Void> pages = engine.whenRoom()
                .takeUntilOther(request.stop())
                .then(page)
                .repeat(() -> !isStopping)
                .then();
        return settings.redelivers()
                ? firstTakeOver.asMono().takeUntilOther(request.stop()).then(pages)
                : pages;
    }

    private Mono<Void> redeliveredMessages() {
        return settings.redelivers()
                ? Flux.defer(consumer::silent)
                        .concatMap(ids -> takeOver(ids).doOnTerminate(firstTakeOver::tryEmitEmpty), 1)
                        .onErrorComplete()
                        .doOnComplete(firstTakeOver::tryEmitEmpty)
                        .then(Mono.delay(settings.redeliverInterval(), time.scheduler()))
                        .repeat()
                        .then()
                : Mono.empty();
    }

    private Mono<Void> takeOver(List<String> ids) {
        Queue<String> left = new ArrayDeque<>(ids);
        Mono<Void> page = Mono.defer(() -> consumer.takeOver(Stream.generate(left::remove)
                        .limit(Math.min(count(), left.size()))
                        .toList()))
                .flatMap(this::deliver);
        return ids.isEmpty()
                ? Mono.empty()
                : engine.whenRoom().then(page).repeat(() -> !left.isEmpty()).then();
    }

    private int count() {
        return Math.max(1, Math.min(pageSize, engine.room()));
    }

    /**
     * Messages that are handled at once are acknowledged together, before the next ones are read: meanwhile, more arrive. Both
     * save commands when there are many.
     */
    private Mono<Void> deliver(List<StreamMessage<String, byte[]>> messages) {
        List<StreamEvent> events = new ArrayList<>(messages.size());
        boolean hasKeys = false;
        for (StreamMessage<String, byte[]> message : messages) {
            StreamEvent event = StreamEvent.of(message, format, 0);
            hasKeys |= event.key() != null;
            events.add(event);
        }
        acknowledgements.hold();
        if (hasKeys) {
            return backlogs.route(events).then(acknowledgements.resume());
        }
        engine.addAll(events);
        return acknowledgements.resume();
    }

    @Override
    public @Nullable String key(StreamEvent event) {
        return event.key();
    }

    @Override
    public long size(StreamEvent event) {
        return event.size();
    }

    @Override
    public int failures(StreamEvent event) {
        return event.failures();
    }

    @Override
    public void acknowledge(StreamEvent event) {
        acknowledgements.add(event.id()).subscribe(null, error -> consumer.finish(event.id()));
        String key = event.key();
        if (key != null) {
            backlogs.acknowledged(key, event.id());
        }
    }

    @Override
    public AfterFailure failed(StreamEvent event, Throwable error) {
        String key = event.key();
        if (key == null) {
            return hasOwnBackoff ? AfterFailure.RETRY_OR_POSTPONE : AfterFailure.POSTPONE;
        }
        return retryInOrder(key);
    }

    @Override
    public AfterFailure handedBack(StreamEvent event) {
        String key = event.key();
        return key == null ? AfterFailure.POSTPONE : retryInOrder(key);
    }

    private AfterFailure retryInOrder(String key) {
        return backlogs.accepts(key) ? AfterFailure.RETRY_OR_POSTPONE : AfterFailure.RETRY;
    }

    /** Those with a key stay here, because another consumer would lose their order. */
    @Override
    public Mono<Void> release(List<StreamEvent> events, int failures, Duration pause) {
        StreamEvent first = events.get(0);
        return first.key() == null ? consumer.release(first.id()) : postpone(events, failures, pause);
    }

    /** A message without key stays pending, until a consumer takes it over. */
    @Override
    public Mono<Void> postpone(List<StreamEvent> events, int failures, Duration pause) {
        StreamEvent first = events.get(0);
        String key = first.key();
        return key == null
                ? Mono.fromRunnable(() -> consumer.finish(first.id()))
                : backlogs.postpone(key, events, failures, pause);
    }

    private RetryBackoffSpec pauses() {
        return Retry.backoff(Long.MAX_VALUE, FIRST_PAUSE)
                .maxBackoff(MAX_PAUSE)
                .scheduler(time.scheduler())
                .doBeforeRetry(attempt -> {
                    if (attempt.totalRetriesInARow() == 0) {
                        LOG.warn(
                                "The subscription to topic {} is interrupted, and continues when possible: {}",
                                request.topic(),
                                RedisFailures.cause(attempt.failure()));
                    }
                });
    }
}
