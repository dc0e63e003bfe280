package dev.inlay.internal.state;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.JsonText;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.time.TimeSource;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * Publishes the events of an outbox whose transactions were committed, at least once.
 *
 * <p>An event can arrive before its transaction is committed, so its key is looked for during some seconds. If it is not
 * found then, the event goes to the end of the internal topic, so that it does not delay the others; after an hour it is
 * discarded.
 */
final class StateOutboxRelay implements MessageHandler {

    private static final Logger LOG = LoggerFactory.getLogger(StateOutboxRelay.class);

    /** Nine attempts with these pauses take eight seconds. */
    private static final int RETRIES = 9;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(20);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(3);

    /** Much longer than a transaction can take. */
    private static final Duration MAX_AGE = Duration.ofHours(1);

    private final StateOutboxSettings settings;
    private final OutboxMarkers markers;
    private final Function<PublishRequest, Mono<Void>> publisher;
    private final TimeSource time;

    StateOutboxRelay(
            StateOutboxSettings settings,
            OutboxMarkers markers,
            Function<PublishRequest, Mono<Void>> publisher,
            TimeSource time) {
        this.settings = settings;
        this.markers = markers;
        this.publisher = publisher;
        this.time = time;
    }

    @Override
    public Mono<Void> handle(BrokerMessage message) {
        return Mono.defer(() -> {
            String id;
            Instant created;
            try {
                Map<String, byte[]> event = JsonText.fields(message.data());
                id = text(event, "id");
                created = time(event);
            } catch (CodecException e) {
                return discard("it is no event of an outbox: " + e.getMessage());
            }
            if (!OutboxMarkers.isKey(id)) {
                return discard("its id is '" + id + "', which is not one of an outbox");
            }
            return markers.isCommitted(id)
                    .switchIfEmpty(Mono.error(MissingTransactionException::new))
                    .retryWhen(Retry.backoff(RETRIES, FIRST_PAUSE)
                            .maxBackoff(MAX_PAUSE)
                            .jitter(0)
                            .scheduler(time.scheduler())
                            .onRetryExhaustedThrow((spec, signal) -> signal.failure()))
                    .flatMap(committed -> committed
                            ? publish(settings.pubsub(), settings.topic(), message)
                                    .then(forget(id))
                            : forget(id))
                    .onErrorResume(MissingTransactionException.class, missing -> retryLater(message, created));
        });
    }

    /** The application can set another time, in any form: such an event is looked for once. */
    private static Instant time(Map<String, byte[]> event) {
        try {
            return Instant.parse(text(event, "time"));
        } catch (DateTimeException notATime) {
            return Instant.EPOCH;
        }
    }

    /** Empty if there is no such field, which is then invalid. */
    private static String text(Map<String, byte[]> event, String name) {
        byte[] json = event.get(name);
        return json == null ? "" : String.valueOf(JsonCodec.standard().<String>decode(json, String.class));
    }

    private Mono<Void> discard(String reason) {
        LOG.error("A message of topic {} is discarded: {}", settings.internalTopic(), reason);
        return Mono.empty();
    }

    /** The broker delivers an event again if it did not get the acknowledgement; then the key is deleted already. */
    private Mono<Void> retryLater(BrokerMessage message, Instant created) {
        if (settings.discards() || created.plus(MAX_AGE).isBefore(time.now())) {
            LOG.warn(
                    "An event of topic {} is not published: state store {} has no key for it, so its transaction was not"
                            + " committed, or it was published before",
                    settings.internalTopic(),
                    settings.store());
            return Mono.empty();
        }
        return publish(settings.internalPubsub(), settings.internalTopic(), message);
    }

    /** The event keeps its attributes, except for topic and component. */
    private Mono<Void> publish(String pubsub, String topic, BrokerMessage message) {
        return publisher.apply(new PublishRequest(
                pubsub, topic, message.data(), "application/cloudevents+json", Map.of(), MessageHeaders.empty()));
    }

    /** If the key remains, it does no harm; but another delivery would publish the event again. */
    private Mono<Void> forget(String id) {
        return markers.delete(id).onErrorResume(error -> {
            LOG.warn("Key {} remains in state store {}: {}", id, settings.store(), error.getMessage());
            return Mono.empty();
        });
    }

    /** The transaction of an event was not committed yet. */
    private static final class MissingTransactionException extends RuntimeException {

        private static final long serialVersionUID = 1;

        MissingTransactionException() {
            super("the transaction is not committed", null, false, false);
        }
    }
}
