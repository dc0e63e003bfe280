package dev.inlay.internal.network.api.grpc;

import com.google.protobuf.Empty;
import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.memory.BulkLimits;
import dev.inlay.internal.pubsub.PubsubErrors;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.GetMetadataResponse;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.PubsubSubscription;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.PubsubSubscriptionRule;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.PubsubSubscriptionRules;
import dev.inlay.protocol.internal.api.DaprMetadataProtos.PubsubSubscriptionType;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.BulkPublishRequest;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.BulkPublishRequestEntry;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.BulkPublishResponse;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.BulkPublishResponseFailedEntry;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.PublishEventRequest;
import dev.inlay.pubsub.PublishRequest;
import io.grpc.ServerCallHandler;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import reactor.core.publisher.Mono;

/** The methods for publish/subscribe. */
final class PublishMethods implements GrpcBlock {

    private final RawPublishClient client;

    PublishMethods(ApiBackend backend) {
        this.client = backend.client(RawPublishClient.class);
    }

    @Override
    public void addTo(DaprServiceBuilder methods, UnaryHandlers handlers) {
        ApiGroup stable = new ApiGroup("publish", "v1.0");
        methods.add(stable, DaprGrpc.getPublishEventMethod(), traced(handlers, this::publish))
                .add(stable, DaprGrpc.getBulkPublishEventMethod(), traced(handlers, this::publishAll))
                .add(
                        new ApiGroup("publish", "v1.0-alpha1"),
                        DaprGrpc.getBulkPublishEventAlpha1Method(),
                        traced(handlers, this::publishAll))
                .add(
                        new ApiGroup("subscribe", "v1.0-alpha1"),
                        DaprGrpc.getSubscribeTopicEventsAlpha1Method(),
                        SubscriptionStream.handler(client, handlers.errors()));
    }

    /** Creates a handler whose method also receives the trace of the call. */
    private static <Q, A> ServerCallHandler<Q, A> traced(
            UnaryHandlers handlers, BiFunction<Q, MessageHeaders, Mono<A>> method) {
        return (call, metadata) -> {
            MessageHeaders trace = TracingInterceptor.traceAndBaggage(metadata);
            return handlers.of((Q request) -> method.apply(request, trace)).startCall(call, metadata);
        };
    }

    private Mono<Empty> publish(PublishEventRequest request, MessageHeaders trace) {
        return client.publish(new PublishRequest(
                        request.getPubsubName(),
                        request.getTopic(),
                        request.getData().toByteArray(),
                        request.getDataContentType(),
                        request.getMetadataMap(),
                        trace))
                .thenReturn(Empty.getDefaultInstance());
    }

    private Mono<BulkPublishResponse> publishAll(BulkPublishRequest request, MessageHeaders trace) {
        client.check(request.getPubsubName(), request.getTopic(), request.getMetadataMap());
        return BulkLimits.withItems(
                request.getEntriesCount(), request.getMetadataMap(), () -> publishEntries(request, trace));
    }

    private Mono<BulkPublishResponse> publishEntries(BulkPublishRequest request, MessageHeaders trace) {
        Map<String, PublishRequest> events = new LinkedHashMap<>();
        for (BulkPublishRequestEntry entry : request.getEntriesList()) {
            Map<String, String> metadata = new HashMap<>(request.getMetadataMap());
            metadata.putAll(entry.getMetadataMap());
            PublishRequest event = new PublishRequest(
                    request.getPubsubName(),
                    request.getTopic(),
                    entry.getEvent().toByteArray(),
                    entry.getContentType(),
                    metadata,
                    trace);
            if (entry.getEntryId().isEmpty() || events.putIfAbsent(entry.getEntryId(), event) != null) {
                return Mono.error(PubsubErrors.invalidEntryId(request.getPubsubName(), request.getTopic()));
            }
        }
        return client.publishAll(events).map(PublishMethods::response);
    }

    private static BulkPublishResponse response(Map<String, Throwable> failures) {
        BulkPublishResponse.Builder response = BulkPublishResponse.newBuilder();
        failures.forEach((id, error) -> {
            if (error instanceof InlayException known && known.code() != PubsubError.PUBLISH) {
                throw known;
            }
            response.addFailedEntries(
                    BulkPublishResponseFailedEntry.newBuilder().setEntryId(id).setError(ErrorMessages.of(error)));
        });
        return response.build();
    }

    @Override
    public void addMetadata(GetMetadataResponse.Builder response) {
        client.subscriptions().forEach(subscription -> response.addSubscriptions(message(subscription)));
    }

    private static PubsubSubscription.Builder message(Subscription subscription) {
        PubsubSubscriptionRules.Builder rules = PubsubSubscriptionRules.newBuilder();
        subscription
                .routes()
                .forEach(route -> rules.addRules(PubsubSubscriptionRule.newBuilder()
                        .setMatch(route.match())
                        .setPath(route.path())));
        return PubsubSubscription.newBuilder()
                .setPubsubName(subscription.pubsub())
                .setTopic(subscription.topic())
                .putAllMetadata(subscription.metadata())
                .setRules(rules)
                .setDeadLetterTopic(subscription.deadLetterTopic())
                .setType(PubsubSubscriptionType.valueOf(subscription.type().name()));
    }
}
