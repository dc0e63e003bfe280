package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.GetResponse;
import dev.inlay.component.rabbitmq.internal.PublishChannel.NoQueueException;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Keeps the messages of a topic that has no queue yet, which RabbitMQ would confirm and discard. They wait in a queue that is not bound, and
 * a subscriber publishes them again. An alternate exchange would be simpler, but daprd could not declare an exchange that has one.
 */
final class FirstSubscriberQueues {

    private static final Logger LOG = LoggerFactory.getLogger(RabbitBroker.class);

    private static final String PREFIX = "inlay-first-subscriber-";
    private static final Map<String, Object> LIMIT =
            Map.of("x-max-length-bytes", 1L << 30, "x-overflow", "reject-publish");

    /** Above the time that a message can take to reach its queue, if it was returned just before the topic got a subscriber. */
    private static final Duration PAUSE = Duration.ofSeconds(30);

    private final RabbitConnection connection;
    private final RabbitPublisher publisher;
    private final RabbitPublisher keeper;
    private final TimeSource time;

    /** @param keeper has a channel of its own, because the server closes the channel of a publisher who lacks a permission */
    FirstSubscriberQueues(
            RabbitConnection connection, RabbitPublisher publisher, RabbitPublisher keeper, TimeSource time) {
        this.keeper = keeper;
        this.connection = connection;
        this.publisher = publisher;
        this.time = time;
    }

    Mono<Void> publish(Outgoing message) {
        return publisher
                .publish(to(message.exchange(), message.routingKey(), message))
                .onErrorResume(NoQueueException.class, _ -> keep(message));
    }

    private static Outgoing to(String exchange, String routingKey, Outgoing message) {
        return new Outgoing(exchange, routingKey, true, message.properties(), message.body());
    }

    private Mono<Void> keep(Outgoing message) {
        String queue = PREFIX + message.exchange();
        Mono<Void> kept = keeper.publish(to("", queue, message));
        Mono<Void> declared = connection.call(() -> {
            connection.onChannel(channel -> channel.queueDeclare(queue, true, false, false, LIMIT));
            return null;
        });
        return kept.onErrorResume(NoQueueException.class, _ -> declared.then(kept))
                .onErrorMap(error -> new IOException(
                        "the topic " + message.exchange() + " has no subscriber, and the queue " + queue
                                + " does not keep the message (cure: start a subscriber, or set deletedWhenUnused to discard such"
                                + " messages): " + error.getMessage(),
                        error));
    }

    /**
     * Publishes what waits for a topic, now and once more. Tries again until that succeeds.
     *
     * @param bind completes when the topic has a queue
     */
    Mono<Void> release(String topic, Mono<Void> bind) {
        Mono<Void> move = Mono.usingWhen(
                connection.call(() -> connection.open().createChannel()),
                channel -> moveAll(channel, topic, bind),
                channel -> connection.call(() -> {
                    channel.abort();
                    return null;
                }));
        return move.retryWhen(Retry.fixedDelay(Long.MAX_VALUE, PAUSE).scheduler(time.scheduler()))
                .repeatWhen(ends -> ends.take(1).delayElements(PAUSE, time.scheduler()))
                .then();
    }

    private Mono<Void> moveAll(Channel channel, String topic, Mono<Void> bind) {
        Mono<GetResponse> next = connection.call(() -> next(channel, PREFIX + topic));
        return next.delayUntil(_ -> bind)
                .expand(waiting -> keeper.publish(new Outgoing(topic, "", true, waiting.getProps(), waiting.getBody()))
                        .doOnError(error -> LOG.warn(
                                "Events of topic {} still wait in the queue {}: {}",
                                topic,
                                PREFIX + topic,
                                ErrorMessages.of(error)))
                        .then(connection.call(() -> {
                            channel.basicAck(waiting.getEnvelope().getDeliveryTag(), false);
                            return null;
                        }))
                        .then(next))
                .then();
    }

    /** Null if nothing waits. The queue seldom exists. */
    private static @Nullable GetResponse next(Channel channel, String queue) throws IOException {
        try {
            return channel.basicGet(queue, false);
        } catch (IOException e) {
            if (!RabbitConnection.isRejection(e)) {
                throw e;
            } else if (!RabbitConnection.isNotFound(e)) {
                LOG.warn(
                        "Events that wait in the queue {} are not delivered (cure: let this user read that queue)",
                        queue);
            }
            return null;
        }
    }
}
