package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.ComponentContext;
import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.block.ComponentSettings;
import dev.inlay.internal.call.ContextText;
import dev.inlay.internal.call.EventContext;
import dev.inlay.internal.call.StoredContext;
import dev.inlay.internal.deadletter.DeadLetterMetadata;
import dev.inlay.internal.json.CheckedCodec;
import dev.inlay.internal.json.Unicode;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.resiliency.ResiliencyPolicies.ComponentKind;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.support.EventMetadata;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.time.TimeSource;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Publishes events: checks the scopes, wraps the event in a CloudEvent and gives it to the broker. Thread-safe. */
final class Publisher implements EventContext {

    /** Dapr's limit for the events of one bulk request that are published at a time. */
    private static final int BULK_PARALLELISM = 100;

    private final ComponentClient<MessageBroker> brokers;

    /** The same brokers, for requests with several events, which are observed as one. */
    private final ComponentClient<MessageBroker> batches;

    private final ComponentSettings<TopicScopes> scopes = new ComponentSettings<>(TopicScopes::of);
    private final EventCipher cipher;
    private final String appId;
    private final Telemetry telemetry;
    private final TimeSource time;
    private final JsonCodec json;
    private volatile @Nullable StoredContext stored;

    Publisher(BlockContext context) {
        this.brokers = client(context, PubsubBlock.PUBLISHING);
        this.batches = client(context, PubsubBlock.BATCH_PUBLISHING);
        this.cipher = new EventCipher(context.keys(), context.time());
        this.appId = context.app().appId();
        this.telemetry = context.telemetry();
        this.time = context.time();
        this.json = CheckedCodec.ofMessages(context.json());
    }

    /** Writes the data of the application's events. */
    JsonCodec json() {
        return json;
    }

    EventCipher cipher() {
        return cipher;
    }

    private static ComponentClient<MessageBroker> client(BlockContext context, ComponentObservation observation) {
        return new ComponentClient<>(
                context.components(),
                context.policies(),
                context.telemetry(),
                new ComponentClient.Rules<>(
                        MessageBroker.class, observation, ComponentKind.PUBSUB, Publisher::missing, error -> false));
    }

    private static InlayException missing(String name, boolean isConfigured, Throwable cause) {
        return new InlayException(PubsubError.NOT_FOUND, PubsubError.NOT_FOUND.text(name), cause);
    }

    @Override
    public void store(StoredContext context) {
        stored = context;
    }

    /** The attributes that carry the context of a caller. */
    Map<String, String> attributesOf(ContextView subscriber) {
        StoredContext context = stored;
        String text = context == null ? "" : ContextText.write(context.capture(subscriber));
        return text.isEmpty() ? Map.of() : Map.of(ContextText.ATTRIBUTE, text);
    }

    String appId() {
        return appId;
    }

    Mono<Void> publish(PublishRequest request) {
        return Mono.defer(() -> {
            check(request.pubsub(), request.topic(), request.metadata());
            return brokers.call(
                    request.pubsub(),
                    request.topic(),
                    error -> failed(request, error),
                    ready -> publish(request, ready));
        });
    }

    private Mono<Void> publish(PublishRequest request, ComponentClient<MessageBroker>.ReadyComponent ready) {
        return traceOf(request).flatMap(trace -> {
            checkScopes(request.topic(), ready.context());
            BrokerMessage message = message(request, trace, ready.component().expiresMessages());
            return publish(message, ready).onErrorMap(error -> failed(request, error));
        });
    }

    private Mono<Void> publish(BrokerMessage message, ComponentClient<MessageBroker>.ReadyComponent ready) {
        BrokerMessage named = withPrefix(message, ready.context());
        return cipher.send(
                named,
                ready.context(),
                sent -> ready.attempt(() -> ready.component().publish(sent)));
    }

    /** See {@link EventPreparation#prepare}. */
    Mono<PublishRequest> prepare(PublishRequest request) {
        return traceOf(request).map(trace -> {
            checkScopes(request.topic(), brokers.find(request.pubsub()).context());
            BrokerMessage message = message(request, trace, false);
            Map<String, String> metadata = message.metadata();
            String contentType = request.contentType();
            if (!EventEnvelope.isRaw(metadata)) {
                contentType = EventEnvelope.CONTENT_TYPE;
                // The event now has the time when it expires, which must not begin anew when it is published.
                metadata.remove(EventMetadata.TTL);
            }
            return new PublishRequest(request.pubsub(), request.topic(), message.data(), contentType, metadata, trace);
        });
    }

    private Mono<MessageHeaders> traceOf(PublishRequest request) {
        return request.trace().contains(EventEnvelope.TRACE_PARENT)
                ? Mono.just(request.trace())
                : telemetry.traceHeaders().map(Publisher::withoutBaggage);
    }

    /** An application names the baggage that is stored with its events. */
    private static MessageHeaders withoutBaggage(MessageHeaders trace) {
        return trace.contains(EventEnvelope.BAGGAGE)
                ? trace.toBuilder().remove(EventEnvelope.BAGGAGE).build()
                : trace;
    }

    /** Publishes bytes as they are, as for dead letters. */
    Mono<Void> forward(String pubsub, BrokerMessage message) {
        PublishRequest request =
                new PublishRequest(pubsub, message.topic(), message.data(), "", Map.of(), MessageHeaders.empty());
        return brokers.call(pubsub, message.topic(), error -> failed(request, error), ready -> {
            checkScopes(message.topic(), ready.context());
            return publish(message, ready);
        });
    }

    /** @return the errors by the ids of the events */
    Mono<Map<String, Throwable>> publishAll(Map<String, PublishRequest> events) {
        if (events.isEmpty()) {
            return Mono.just(Map.of());
        }
        PublishRequest any = events.values().iterator().next();
        return batches.call(
                        any.pubsub(),
                        any.topic(),
                        error -> failed(any, error),
                        ready -> Flux.fromIterable(events.entrySet())
                                .flatMap(
                                        event -> publish(event.getValue(), ready)
                                                .then(Mono.<Map.Entry<String, Throwable>>empty())
                                                .onErrorResume(error -> Mono.just(Map.entry(event.getKey(), error))),
                                        BULK_PARALLELISM)
                                .collectMap(Map.Entry::getKey, Map.Entry::getValue))
                .onErrorResume(error -> Flux.fromIterable(events.keySet()).collectMap(id -> id, id -> error))
                .map(failures -> inOrderOf(events.keySet(), failures));
    }

    private static Map<String, Throwable> inOrderOf(Set<String> ids, Map<String, Throwable> failures) {
        Map<String, Throwable> inOrder = new LinkedHashMap<>();
        ids.stream().filter(failures::containsKey).forEach(id -> inOrder.put(id, failures.get(id)));
        return inOrder;
    }

    void check(String pubsub, String topic, Map<String, String> metadata) {
        if (pubsub.isEmpty()) {
            throw rejected(PubsubError.NAME_EMPTY, pubsub, metadata, null);
        }
        try {
            brokers.find(pubsub);
        } catch (InlayException e) {
            throw rejected(PubsubError.NOT_FOUND, pubsub, metadata, e.getCause());
        }
        if (topic.isEmpty()) {
            throw rejected(PubsubError.TOPIC_EMPTY, pubsub, metadata, null);
        }
    }

    private static InlayException rejected(
            PubsubError code, String pubsub, Map<String, String> metadata, @Nullable Throwable cause) {
        return PubsubErrors.of(code, code.text(pubsub), pubsub, metadata, cause);
    }

    private void checkScopes(String topic, ComponentContext component) {
        scopes.of(component).checkPublishing(component.name(), appId, topic);
    }

    /** The message with the name that the topic has in the broker. */
    private static BrokerMessage withPrefix(BrokerMessage message, ComponentContext component) {
        String prefix = TopicScopes.prefix(component);
        return prefix.isEmpty()
                ? message
                : new BrokerMessage(prefix + message.topic(), message.data(), message.metadata());
    }

    /** Fails with an {@link InlayException} if the application may not subscribe to the topic. */
    void checkSubscription(Subscription subscription) {
        check(subscription.pubsub(), subscription.topic(), Map.of());
        scopes.of(brokers.find(subscription.pubsub()).context())
                .checkSubscription(subscription.pubsub(), appId, subscription.topic());
    }

    /** @param expires whether the broker itself discards old messages */
    BrokerMessage message(PublishRequest request, MessageHeaders trace, boolean expires) {
        Map<String, String> metadata = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        metadata.putAll(request.metadata());
        // Copied from a dead letter, they would keep the event from expiring, or make subscribers skip it.
        DeadLetterMetadata.NAMES.forEach(metadata::remove);
        try {
            checkUnicode(metadata);
            BrokerMessage raw = new BrokerMessage(request.topic(), request.data(), metadata);
            Duration ttl = raw.timeToLive();
            if (ttl != null) {
                // Rejects a TTL beyond all dates, which is a mistake rather than a wish for a long time.
                ChronoField.EPOCH_DAY.checkValidValue(Long.parseLong(
                                metadata.getOrDefault(EventMetadata.TTL, "").strip())
                        / 86_400);
            }
            if (EventEnvelope.isRaw(metadata)) {
                EventEnvelope.addTrace(trace, metadata);
                metadata.computeIfAbsent(BrokerMessage.ID, key -> RandomIds.uuid());
                return raw;
            }
            Instant now = time.now();
            EventEnvelope event = EventEnvelope.of(request, appId, trace, now);
            if (ttl != null && !expires) {
                event.expireAt(now.plus(ttl));
            }
            return new BrokerMessage(request.topic(), event.toJson(), metadata);
        } catch (CodecException e) {
            throw PubsubErrors.of(
                    PubsubError.CLOUD_EVENT, PubsubError.CLOUD_EVENT.text(), request.pubsub(), request.metadata(), e);
        } catch (NumberFormatException | DateTimeException e) {
            throw invalidMetadata(
                    request, EventMetadata.TTL + " is '" + metadata.get(EventMetadata.TTL) + "' (expected: seconds)");
        } catch (IllegalArgumentException e) {
            throw invalidMetadata(request, ErrorMessages.of(e));
        }
    }

    /** Brokers would write a question mark for half of a surrogate pair. */
    private static void checkUnicode(Map<String, String> metadata) {
        metadata.forEach((name, value) -> {
            if (!Unicode.isValid(name) || !Unicode.isValid(value)) {
                throw new IllegalArgumentException(
                        "'" + name + "' has an unpaired surrogate (expected: valid Unicode)");
            }
        });
    }

    private static InlayException invalidMetadata(PublishRequest request, String problem) {
        return PubsubErrors.of(
                PubsubError.METADATA, PubsubError.METADATA.text(problem), request.pubsub(), request.metadata(), null);
    }

    private static InlayException failed(PublishRequest request, Throwable error) {
        return error instanceof InlayException known && known.code() instanceof PubsubError
                ? known
                : PubsubErrors.notPublished(request.pubsub(), request.topic(), error);
    }
}
