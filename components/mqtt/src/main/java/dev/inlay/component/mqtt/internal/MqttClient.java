package dev.inlay.component.mqtt.internal;

import com.hivemq.client.mqtt.datatypes.MqttTopic;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.internal.support.BooleanText;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The connections of a broker or binding, which are opened when they are needed, and again after they were lost. Thread-safe.
 *
 * <p>Publishing has a connection of its own. That of a session is not read while its window is full, so a handler that publishes on
 * it would wait for itself.
 */
final class MqttClient {

    private static final Logger LOG = LoggerFactory.getLogger(MqttClient.class);

    /** Dapr's. */
    private static final Duration PUBLISH_LIMIT = Duration.ofSeconds(20);

    /** How many messages are unconfirmed at a time. */
    private static final int IN_FLIGHT = 64;

    private final MqttSettings settings;
    private final String displayName;
    private final TimeSource time;
    private final MqttServer server;
    private final Limiter publications;

    private final Map<String, MqttSession> sessions = new HashMap<>();
    private @Nullable MqttConnection producer;
    private boolean isClosed;

    MqttClient(MqttSettings settings, ComponentContext context) {
        this.settings = settings;
        this.displayName = context.displayName();
        this.time = context.time();
        this.server = new MqttServer(settings.url(), context.metadata());
        this.publications = new Limiter(displayName, IN_FLIGHT, QueueLimit.STANDARD, time.detachedScheduler());
    }

    MqttSettings settings() {
        return settings;
    }

    Mono<Void> init() {
        return ping().doOnSuccess(
                        done -> settings.warnings().forEach(warning -> LOG.warn("{}: {}", displayName, warning)));
    }

    /** The keep-alive tells whether an open connection still works. */
    Mono<Void> ping() {
        return Mono.fromCallable(this::producer)
                .flatMap(MqttConnection::whenOpen)
                .publishOn(time.scheduler());
    }

    private synchronized MqttConnection producer() throws IOException {
        if (isClosed) {
            throw MqttConnection.closed();
        }
        MqttConnection current = producer;
        if (current == null || !current.isUsable()) {
            current = new MqttConnection(server, settings, time, settings.producerId());
            current.open(Mono.empty(), null);
            producer = current;
        }
        return current;
    }

    /** @throws IllegalArgumentException if the topic or the metadata {@code retain} is invalid */
    Mono<Void> publish(String topic, byte[] payload, Map<String, String> metadata) {
        try {
            MqttTopic.of(topic);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "cannot publish to the topic (expected: a name of 1 to 65535 bytes without the wildcards + and #)",
                    e);
        }
        boolean retain = retains(metadata.getOrDefault(MqttSettings.RETAIN, ""));
        Mono<Void> publication = Mono.fromCallable(this::producer)
                .flatMap(connection -> connection
                        .publish(topic, payload, retain)
                        .timeout(
                                PUBLISH_LIMIT,
                                Mono.error(() -> late(connection)),
                                time.uncontrolled().scheduler()));
        return publications.run(payload.length, publication).publishOn(time.scheduler());
    }

    private boolean retains(String value) {
        if (value.isEmpty()) {
            return settings.retain();
        } else if (BooleanText.isTrue(value)) {
            return true;
        } else if (BooleanText.isFalse(value)) {
            return false;
        }
        throw new IllegalArgumentException("the metadata 'retain' is '" + value + "' (expected: true or false)");
    }

    /** The client would keep the message for as long as its connection. */
    private IOException late(MqttConnection connection) {
        connection.drop();
        return new IOException("the MQTT server at " + settings.url() + " has not confirmed the message within "
                + PUBLISH_LIMIT.toSeconds() + " s");
    }

    /** Delivers messages until the subscription is stopped, or fails when the connection ends. */
    Mono<Void> subscribe(
            String clientId, Subscriber.Terms terms, Mono<Void> stop, Function<Received, Mono<Void>> handler) {
        return Mono.usingWhen(
                        Mono.fromCallable(() -> join(clientId, terms, handler)),
                        subscriber -> subscriber.run(stop),
                        Subscriber::leave)
                .publishOn(time.scheduler());
    }

    private synchronized Subscriber join(
            String clientId, Subscriber.Terms terms, Function<Received, Mono<Void>> handler) throws IOException {
        if (isClosed) {
            throw MqttConnection.closed();
        }
        MqttSession last = sessions.get(clientId);
        Subscriber joined = last == null ? null : last.join(terms, handler);
        if (joined != null) {
            return joined;
        }
        Mono<Void> previous = last == null ? Mono.empty() : last.close();
        sessions.values().removeIf(session -> !session.isUsable());
        MqttSession session =
                new MqttSession(new MqttConnection(server, settings, time, clientId), settings, time, displayName);
        sessions.put(clientId, session);
        return session.open(previous, terms, handler);
    }

    Mono<Void> close() {
        return Mono.defer(() -> {
            List<MqttSession> open;
            MqttConnection publishing;
            synchronized (this) {
                isClosed = true;
                open = List.copyOf(sessions.values());
                sessions.clear();
                publishing = producer;
                producer = null;
            }
            publications.close();
            return Mono.when(open.stream().map(MqttSession::close).toList())
                    .and(publishing == null ? Mono.empty() : publishing.close());
        });
    }
}
