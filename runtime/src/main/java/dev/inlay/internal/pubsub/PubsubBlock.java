package dev.inlay.internal.pubsub;

import dev.inlay.component.MetadataField;
import dev.inlay.internal.app.TopicReceiver;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.block.BlockInstance;
import dev.inlay.internal.block.BlockManifests;
import dev.inlay.internal.block.BuildingBlock;
import dev.inlay.internal.call.EventContext;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.internal.telemetry.ComponentObservation;
import dev.inlay.internal.telemetry.ComponentObservation.Metric;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** The building block for publish/subscribe. */
public final class PubsubBlock implements BuildingBlock<List<Subscription>> {

    static final ComponentObservation PUBLISHING = new ComponentObservation(
            "pubsub",
            "inlay.pubsub.publish",
            new Metric("pubsub_egress", "topic"),
            "The publication of an event; the operation is the topic.");

    static final ComponentObservation BATCH_PUBLISHING = new ComponentObservation(
            "pubsub",
            "inlay.pubsub.publish.batch",
            new Metric("pubsub_egress_bulk", "topic", List.of("success"), PubsubBlock::batchOutcome),
            "The publication of several events with one request; the operation is the topic.");

    static final ComponentObservation DELIVERY = new ComponentObservation(
            "pubsub",
            "inlay.pubsub.delivery",
            new Metric("pubsub_ingress", "topic", List.of("process_status", "status"), DeliveryStatus::labels),
            "The delivery of an event to the application; the operation is the topic.");

    /** Dapr's metric has the label, but never a value for it. */
    static final ComponentObservation BATCH_DELIVERY = new ComponentObservation(
            "pubsub",
            "inlay.pubsub.delivery.batch",
            new Metric("pubsub_ingress_bulk", "topic", List.of("process_status"), (value, error) -> List.of("")),
            "The delivery of several events to the application with one call; the operation is the topic.");

    static final ComponentObservation BATCHED_EVENT = new ComponentObservation(
            "pubsub",
            "inlay.pubsub.delivery.batch.event",
            new Metric("pubsub_ingress_bulk_event", "topic", List.of("process_status"), DeliveryStatus::firstLabel),
            "The result of one of several events that were delivered with one call; the operation is the topic.");

    private static final ComponentObservation PREPARATION = new ComponentObservation(
            "outbox",
            "inlay.outbox.prepare",
            new Metric("outbox_prepare", "topic"),
            "The preparation of an event for an outbox, which gives it its trace; the operation is the topic.");

    private static final ComponentObservation RELAY = new ComponentObservation(
            "outbox",
            "inlay.outbox.relay",
            new Metric("outbox_relay", "topic"),
            "The way of an event from an outbox to the broker, in the trace of its publisher; the operation is the topic.");

    /** @param failures the errors by event */
    private static List<String> batchOutcome(@Nullable Object failures, @Nullable Throwable error) {
        return List.of(Boolean.toString(failures instanceof Map<?, ?> some && some.isEmpty()));
    }

    @Override
    public Map<String, List<MetadataField>> componentFields() {
        return Map.of(
                "pubsub",
                List.of(
                        MetadataField.string("allowedTopics"),
                        MetadataField.string("protectedTopics"),
                        MetadataField.string("publishingScopes"),
                        MetadataField.string("subscriptionScopes"),
                        MetadataField.bool(EventCipher.FIELD)));
    }

    @Override
    public Set<ResourceKind> resourceKinds() {
        return Set.of(ResourceKind.SUBSCRIPTION);
    }

    @Override
    public List<ComponentObservation> observations() {
        return List.of(PUBLISHING, BATCH_PUBLISHING, DELIVERY, BATCH_DELIVERY, BATCHED_EVENT, PREPARATION, RELAY);
    }

    @Override
    public List<Class<?>> applicationClients() {
        return List.of(PublishClient.class);
    }

    @Override
    public List<Subscription> read(BlockManifests manifests) {
        return manifests.resources(ResourceKind.SUBSCRIPTION).stream()
                .map(resource -> SubscriptionReader.read(resource, manifests.faults()))
                .toList();
    }

    @Override
    public BlockInstance<List<Subscription>> create(BlockContext context, List<Subscription> declared) {
        Publisher publisher = new Publisher(context);
        Subscriptions subscriptions = new Subscriptions(context, publisher, declared);
        PublisherClient raw = new PublisherClient(context, publisher, subscriptions);
        return new Instance(
                subscriptions,
                raw,
                new DeadLetterTopics(context, publisher.cipher(), subscriptions::all),
                raw.withPublisher(event -> TurnMessages.publish(event, raw, raw::publish)),
                publisher);
    }

    private record PublisherClient(BlockContext context, Publisher publisher, Subscriptions all)
            implements RawPublishClient, EventPreparation {

        @Override
        public void check(String pubsub, String topic, Map<String, String> metadata) {
            publisher.check(pubsub, topic, metadata);
        }

        @Override
        public Mono<PublishRequest> prepare(PublishRequest request) {
            // As for an event that is published at once, the observation finds the trace, also that of the thread.
            return Mono.defer(() -> {
                publisher.check(request.pubsub(), request.topic(), request.metadata());
                return context.telemetry()
                        .observeComponent(
                                PREPARATION, request.pubsub(), request.topic(), () -> publisher.prepare(request));
            });
        }

        @Override
        public Mono<Void> inTraceOf(PublishRequest prepared, Supplier<Mono<Void>> publication) {
            return Mono.defer(() -> {
                MessageHeaders trace = PreparedEvents.trace(prepared);
                return trace.contains(EventEnvelope.TRACE_PARENT)
                        ? context.telemetry()
                                .observeInbound(
                                        RELAY, prepared.pubsub(), prepared.topic(), trace, any -> publication.get())
                        : publication.get();
            });
        }

        @Override
        public PublishClient withPublisher(Function<PublishRequest, Mono<Void>> function) {
            return new DefaultPublishClient(function, publisher.json(), publisher);
        }

        @Override
        public Mono<Void> publish(PublishRequest request) {
            return publisher.publish(request);
        }

        @Override
        public Mono<Map<String, Throwable>> publishAll(Map<String, PublishRequest> events) {
            return publisher.publishAll(events);
        }

        @Override
        public InternalSubscription receive(String pubsub, String topic, MessageBroker.MessageHandler handler) {
            ActiveSubscription receiver =
                    ActiveSubscription.internal(pubsub, topic, context, all.deliveries(), handler);
            receiver.start();
            return receiver;
        }

        @Override
        public Disposable subscribe(Subscription subscription, TopicReceiver receiver) {
            return all.subscribe(
                    subscription,
                    (event, trace) -> receiver.deliver(event.toMessage(trace)).map(AppReceiver::status));
        }

        @Override
        public Mono<Void> ended() {
            return all.ended();
        }

        @Override
        public List<Subscription> subscriptions() {
            return all.all();
        }

        @Override
        public List<String> subscriptionErrors() {
            return all.problems();
        }
    }

    private record Instance(
            Subscriptions subscriptions,
            RawPublishClient raw,
            RawTopicClient topics,
            PublishClient typed,
            EventContext events)
            implements BlockInstance<List<Subscription>> {

        @Override
        public List<Object> clients() {
            return List.of(
                    typed,
                    raw,
                    events,
                    topics,
                    subscriptions,
                    subscriptions.deliveries().peers());
        }

        @Override
        public void reload(List<Subscription> declared) {
            subscriptions.reload(declared);
        }

        @Override
        public Mono<Void> startInbound() {
            return subscriptions.start();
        }

        @Override
        public Mono<Void> stopInbound() {
            return subscriptions.stop();
        }

        @Override
        public Mono<Void> drainInbound() {
            return subscriptions.end();
        }

        @Override
        public Mono<Void> endInbound() {
            return Mono.empty();
        }
    }
}
