package dev.inlay.component.rabbitmq.internal;

import com.rabbitmq.client.ShutdownSignalException;
import dev.inlay.component.rabbitmq.internal.PublishChannel.Publication;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Publishes messages in the order of their subscription. A publication completes when the server has confirmed it. What it has
 * not confirmed when the connection is lost is sent again, before newer messages.
 *
 * <p>All fields that change belong to tasks of the connection.
 */
final class RabbitPublisher {

    /** How long a message may wait for its confirmation, also while there is no connection. */
    private static final Duration LIMIT = Duration.ofSeconds(10);

    /** A message at which the server closes the channel each time must not be repeated for ever. */
    private static final int MAX_ATTEMPTS = 3;

    private final RabbitConnection connection;
    private final RabbitTopology topology;
    private final RabbitSettings settings;
    private final TimeSource time;

    private final Deque<Publication> waiting = new ArrayDeque<>();
    private final Set<String> declared = new HashSet<>();
    private @Nullable PublishChannel channel;
    private boolean isPausing;

    private volatile @Nullable Throwable lastFailure;

    RabbitPublisher(RabbitConnection connection, RabbitTopology topology, RabbitSettings settings, TimeSource time) {
        this.connection = connection;
        this.topology = topology;
        this.settings = settings;
        this.time = time;
    }

    Mono<Void> publish(Outgoing message) {
        return Mono.<Void>create(sink -> {
                    IOException refusal = connection.refusal();
                    if (refusal != null) {
                        sink.error(refusal);
                        return;
                    }
                    Publication publication = new Publication(message, sink);
                    connection.execute(() -> {
                        waiting.add(publication);
                        sendAll();
                    });
                })
                .timeout(LIMIT, Mono.error(this::late), time.scheduler())
                // Not on the client's thread, which would wait for itself if the publisher published again and blocked.
                .publishOn(time.scheduler());
    }

    private IOException late() {
        Throwable refusal = connection.refusal();
        Throwable reason = refusal == null ? lastFailure : refusal;
        return new IOException(
                "RabbitMQ has not confirmed the message within " + LIMIT.toSeconds() + " s"
                        + (reason == null ? "" : ": " + ErrorMessages.of(reason)),
                reason);
    }

    private void sendAll() {
        while (!isPausing && !waiting.isEmpty()) {
            Publication next = waiting.removeFirst();
            try {
                if (!next.isDone()) {
                    PublishChannel open = open();
                    if (isExchangeDeclared(next)) {
                        open.send(next);
                    }
                }
            } catch (IOException | ShutdownSignalException e) {
                waiting.addFirst(next);
                interrupted(e);
            } catch (IllegalArgumentException e) {
                // The client cannot write the message, but has counted it: the server's confirmations would have other
                // numbers.
                next.fail(e);
                interrupted(e);
            }
        }
    }

    private PublishChannel open() throws IOException {
        PublishChannel current = channel;
        if (current == null) {
            PublishChannel opened = new PublishChannel(connection.open());
            opened.onEnd(cause -> connection.execute(() -> {
                if (channel == opened) {
                    interrupted(cause);
                    sendAll();
                }
            }));
            channel = opened;
            lastFailure = null;
            current = opened;
        }
        return current;
    }

    /** Declares the exchange of a message. If the server rejects it, the publication fails. */
    private boolean isExchangeDeclared(Publication publication) throws IOException {
        String topic = publication.message().exchange();
        if (!topic.isEmpty() && !declared.contains(topic)) {
            try {
                topology.declareExchange(topic);
            } catch (IOException | IllegalArgumentException e) {
                if (e instanceof IOException && !RabbitConnection.isRejection(e)) {
                    throw e;
                }
                publication.fail(RabbitConnection.classified(e));
                return false;
            }
            declared.add(topic);
        }
        return true;
    }

    /** Takes back what the server has not confirmed; if there was no connection, waits before the next attempt. */
    private void interrupted(Throwable cause) {
        lastFailure = cause;
        PublishChannel lost = channel;
        if (lost == null) {
            isPausing = true;
            Mono.delay(settings.reconnectPause(), time.scheduler())
                    .subscribe(done -> connection.execute(() -> {
                        isPausing = false;
                        sendAll();
                    }));
            return;
        }
        channel = null;
        // One of the exchanges may have been deleted.
        declared.clear();
        Collection<Publication> unconfirmed = lost.end();
        // The server does not say which of several messages it has rejected, and the others can succeed later.
        Throwable failure =
                unconfirmed.size() == 1 ? RabbitConnection.classified(cause) : RabbitConnection.explained(cause);
        for (Publication publication : unconfirmed) {
            if (publication.attempts() < MAX_ATTEMPTS) {
                waiting.addFirst(publication);
            } else {
                publication.fail(failure);
            }
        }
    }
}
