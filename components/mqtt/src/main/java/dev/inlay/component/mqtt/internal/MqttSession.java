package dev.inlay.component.mqtt.internal;

import com.hivemq.client.mqtt.datatypes.MqttTopicFilter;
import com.hivemq.client.mqtt.mqtt3.message.publish.Mqtt3Publish;
import dev.inlay.internal.delivery.DeliverySettings;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/**
 * The subscriptions with one client id, from the first to the last of them, on one connection. Thread-safe.
 *
 * <p>The server sends what it has kept for the session as soon as the connection is open, also for subscriptions that the application
 * has not made again yet. Such a message is <em>unclaimed</em>: it waits for its subscriber, and is not acknowledged.
 */
final class MqttSession {

    private static final Logger LOG = LoggerFactory.getLogger(MqttSession.class);

    /** The client disconnects at 65535. */
    private static final int MAX_UNACKNOWLEDGED = 32_768;

    /** Time for an application to make all its subscriptions. */
    private static final Duration WARN_AFTER = Duration.ofSeconds(10);

    private final MqttConnection connection;
    private final MqttSettings settings;
    private final TimeSource time;
    private final String displayName;
    private final Disposable.Swap grace = Disposables.swap();

    private final List<Subscriber> subscribers = new ArrayList<>();

    /** Messages of these can still be under way. */
    private final Set<MqttTopicFilter> unsubscribed = new HashSet<>();

    /** MQTT demands acknowledgements in the order of arrival, so a message that is done stays until those before it are. */
    private final Queue<Received> unacknowledged = new ArrayDeque<>();

    /** Messages with QoS 0 that a subscriber has. */
    private final Set<Received> volatiles = new HashSet<>();

    private long bytes;
    private long maxBytes = DeliverySettings.DEFAULT_MAX_BYTES;
    private boolean isReading = true;
    private boolean isClosed;

    /** Whether the subscriptions have not changed for a while, so that no subscriber is expected for an unclaimed message. */
    private boolean isSettled;

    private boolean hasWarned;

    MqttSession(MqttConnection connection, MqttSettings settings, TimeSource time, String displayName) {
        this.connection = connection;
        this.settings = settings;
        this.time = time;
        this.displayName = displayName;
    }

    /** Connects for the first subscriber. */
    synchronized Subscriber open(Mono<Void> previous, Subscriber.Terms terms, Function<Received, Mono<Void>> handler) {
        Subscriber first = add(terms, handler);
        connection.open(previous, this::receive);
        return first;
    }

    /** Null if the session has ended. */
    synchronized @Nullable Subscriber join(Subscriber.Terms terms, Function<Received, Mono<Void>> handler) {
        return isUsable() ? add(terms, handler) : null;
    }

    synchronized boolean isUsable() {
        return !isClosed && connection.isUsable();
    }

    private Subscriber add(Subscriber.Terms terms, Function<Received, Mono<Void>> handler) {
        Subscriber subscriber = new Subscriber(this, terms, handler, time);
        subscribers.add(subscriber);
        unsubscribed.remove(terms.filter());
        subscribersChanged();
        return subscriber;
    }

    Mono<Void> subscribe(MqttTopicFilter filter) {
        return connection.subscribe(filter);
    }

    /** What the subscriber has not finished is unclaimed again. After the last one the connection is closed. */
    synchronized Mono<Void> leave(Subscriber subscriber) {
        subscribers.remove(subscriber);
        for (Received received : List.copyOf(volatiles)) {
            if (received.owner == subscriber) {
                finish(received);
            }
        }
        for (Received received : unacknowledged) {
            received.owner = received.owner == subscriber ? null : received.owner;
        }
        MqttTopicFilter filter = subscriber.terms().filter();
        boolean unsubscribes = subscriber.terms().unsubscribes()
                && isUsable()
                && subscribers.stream()
                        .noneMatch(other -> other.terms().filter().equals(filter));
        if (unsubscribes) {
            unsubscribed.add(filter);
        }
        subscribersChanged();
        return (unsubscribes ? connection.unsubscribe(filter) : Mono.<Void>empty())
                .then(Mono.defer(this::closeIfUnused));
    }

    private synchronized Mono<Void> closeIfUnused() {
        return subscribers.isEmpty() ? close() : Mono.empty();
    }

    /** Begins to close at once. */
    synchronized Mono<Void> close() {
        isClosed = true;
        grace.dispose();
        unacknowledged.clear();
        volatiles.clear();
        return connection.close();
    }

    private void subscribersChanged() {
        if (isClosed) {
            return;
        }
        maxBytes = subscribers.stream()
                .mapToLong(subscriber -> subscriber.terms().delivery().maxBytes())
                .max()
                .orElse(maxBytes);
        isSettled = false;
        hasWarned = false;
        Duration discardAfter = settings.discardUnclaimedAfter();
        grace.update(Mono.delay(discardAfter == null ? WARN_AFTER : discardAfter, time.scheduler())
                .subscribe(elapsed -> settle()));
        offerUnclaimed();
    }

    private synchronized void settle() {
        isSettled = true;
        offerUnclaimed();
    }

    private void offerUnclaimed() {
        for (Received received : List.copyOf(unacknowledged)) {
            if (received.owner == null && !received.isDone) {
                offer(received);
            }
        }
        steer();
    }

    private synchronized void receive(Mqtt3Publish message) {
        if (isClosed) {
            return;
        }
        Received received = new Received(message);
        (received.needsAcknowledgement() ? unacknowledged : volatiles).add(received);
        bytes += received.size;
        offer(received);
        steer();
    }

    private void offer(Received received) {
        Subscriber subscriber = subscriberOf(received);
        if (subscriber != null) {
            received.owner = subscriber;
            subscriber.add(received);
        } else if (!received.needsAcknowledgement()
                || unsubscribed.stream().anyMatch(filter -> filter.matches(received.message.getTopic()))) {
            finish(received);
        } else if (isSettled && !isAwaited(received)) {
            abandoned(received);
        }
    }

    /** As in Dapr, a message goes to one subscription, and one without wildcards is preferred. */
    private @Nullable Subscriber subscriberOf(Received received) {
        Subscriber found = null;
        for (Subscriber subscriber : subscribers) {
            if (subscriber.accepts(received)) {
                if (!subscriber.terms().filter().containsWildcards()) {
                    return subscriber;
                }
                found = found == null ? subscriber : found;
            }
        }
        return found;
    }

    /** Whether its subscriber is stopping, as at a shutdown. The next one is to get the message. */
    private boolean isAwaited(Received received) {
        return subscribers.isEmpty()
                || subscribers.stream()
                        .anyMatch(subscriber -> subscriber.terms().filter().matches(received.message.getTopic()));
    }

    private void abandoned(Received received) {
        boolean discards = settings.discardUnclaimedAfter() != null;
        if (!hasWarned) {
            hasWarned = true;
            LOG.warn(
                    "{}: the session has messages of topic {}, to which the application does not subscribe. {}",
                    displayName,
                    received.topic(),
                    discards
                            ? "They are discarded"
                            : "They hold up all other messages (cure: subscribe to the topic, or set "
                                    + MqttSettings.DISCARD_UNCLAIMED + ")");
        }
        if (discards) {
            finish(received);
        }
    }

    synchronized void finish(Received received) {
        received.isDone = true;
        if (volatiles.remove(received)) {
            received.acknowledge();
            bytes -= received.size;
        }
        while (!unacknowledged.isEmpty() && unacknowledged.element().isDone) {
            Received first = unacknowledged.remove();
            first.acknowledge();
            bytes -= first.size;
        }
        steer();
    }

    private void steer() {
        boolean hasRoom = bytes < maxBytes && unacknowledged.size() < MAX_UNACKNOWLEDGED;
        if (hasRoom != isReading && !isClosed) {
            isReading = hasRoom;
            connection.setReading(hasRoom);
        }
    }
}
