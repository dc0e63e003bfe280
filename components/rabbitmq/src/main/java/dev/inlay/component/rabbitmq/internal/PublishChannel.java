package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.Return;
import java.io.IOException;
import java.util.Collection;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.MonoSink;

/** A channel on which the server confirms each message. Its methods are for tasks of the {@link RabbitConnection}. */
final class PublishChannel {

    /** A message to be published, with its publisher. */
    static final class Publication {

        private final Outgoing message;
        private final MonoSink<Void> publisher;
        private volatile boolean isDone;
        private int attempts;

        Publication(Outgoing message, MonoSink<Void> publisher) {
            this.message = message;
            this.publisher = publisher;
            publisher.onDispose(() -> isDone = true);
        }

        Outgoing message() {
            return message;
        }

        int attempts() {
            return attempts;
        }

        /** Whether its publisher has an answer, or does not wait for one any more. */
        boolean isDone() {
            return isDone;
        }

        void fail(Throwable cause) {
            if (!isDone) {
                publisher.error(cause);
            }
        }
    }

    /** No queue has got a mandatory message. */
    static final class NoQueueException extends IOException {

        NoQueueException(Return returned) {
            super("no queue is bound to exchange '" + returned.getExchange() + "' for routing key '"
                    + returned.getRoutingKey() + "' (expected: a subscription with this key)");
        }
    }

    private static final Logger LOG = LoggerFactory.getLogger(PublishChannel.class);

    private final Channel channel;

    /** By the number that the server confirms. Also used by the client's thread. */
    private final NavigableMap<Long, Publication> unconfirmed = new ConcurrentSkipListMap<>();

    PublishChannel(Connection connection) throws IOException {
        this.channel = connection.createChannel();
        channel.confirmSelect();
        channel.addReturnListener(this::returned);
        channel.addConfirmListener(
                (number, several) -> answer(number, several, publication -> publication.publisher.success()),
                (number, several) -> answer(
                        number,
                        several,
                        publication -> publication.fail(new IOException(
                                "RabbitMQ has rejected the message, as when a queue is full or has failed"))));
    }

    /** Precedes the confirmation of the same message. */
    private void returned(Return returned) {
        for (Publication publication : unconfirmed.values()) {
            if (publication.message.matches(returned)) {
                publication.fail(new NoQueueException(returned));
            }
        }
    }

    private void answer(long number, boolean several, Consumer<Publication> told) {
        Collection<Publication> answered =
                unconfirmed.subMap(several ? 0L : number, true, number, true).values();
        answered.forEach(told);
        answered.clear();
    }

    /** Calls a listener when the channel is closed, whoever closes it. */
    void onEnd(Consumer<Throwable> listener) {
        channel.addShutdownListener(listener::accept);
    }

    /** If this fails, the message is not among those that {@link #end()} returns. */
    void send(Publication publication) throws IOException {
        Outgoing message = publication.message;
        long number = channel.getNextPublishSeqNo();
        publication.attempts++;
        unconfirmed.put(number, publication);
        try {
            channel.basicPublish(
                    message.exchange(),
                    message.routingKey(),
                    message.isMandatory(),
                    message.properties(),
                    message.body());
        } catch (IOException | RuntimeException e) {
            unconfirmed.remove(number);
            throw e;
        }
    }

    /** Closes the channel, and returns what the server has not answered, the newest first. */
    Collection<Publication> end() {
        try {
            channel.abort();
        } catch (IOException e) {
            LOG.debug("The channel is closed already", e);
        }
        return unconfirmed.descendingMap().values();
    }
}
