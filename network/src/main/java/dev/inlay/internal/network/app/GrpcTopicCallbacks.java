package dev.inlay.internal.network.app;

import com.google.protobuf.Empty;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.internal.app.AppStatusException;
import dev.inlay.internal.app.TopicBatch;
import dev.inlay.internal.app.TopicCallbacks;
import dev.inlay.internal.app.TopicEvent;
import dev.inlay.message.MessageHeaders;
import dev.inlay.protocol.internal.api.AppCallbackAlphaGrpc;
import dev.inlay.protocol.internal.api.AppCallbackGrpc;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.BulkSubscribeConfig;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.ListTopicSubscriptionsResponse;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.TopicEventBulkRequest;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.TopicEventBulkRequestEntry;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.TopicEventBulkResponse;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.TopicEventBulkResponseEntry;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.TopicEventCERequest;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.TopicRoutes;
import dev.inlay.protocol.internal.api.DaprAppCallbackProtos.TopicSubscription;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.stub.MetadataUtils;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/** The calls of publish/subscribe to an application that speaks gRPC. Thread-safe. */
final class GrpcTopicCallbacks implements TopicCallbacks {

    /** The method of applications that were built before {@code OnBulkTopicEvent} existed. */
    private static final MethodDescriptor<TopicEventBulkRequest, TopicEventBulkResponse> BATCH_ALPHA =
            AppCallbackAlphaGrpc.getOnBulkTopicEventAlpha1Method();

    private final Channel application;

    GrpcTopicCallbacks(Channel application) {
        this.application = application;
    }

    @Override
    public Mono<List<Object>> subscriptions() {
        return GrpcServices.call(
                        application, AppCallbackGrpc.getListTopicSubscriptionsMethod(), Empty.getDefaultInstance())
                .map(GrpcTopicCallbacks::document)
                .onErrorResume(AppStatusException::isUnimplemented, error -> Mono.just(List.of()));
    }

    private static List<Object> document(ListTopicSubscriptionsResponse response) {
        return response.getSubscriptionsList().stream()
                .<Object>map(subscription -> Map.of(
                        "pubsubname", subscription.getPubsubName(),
                        "topic", subscription.getTopic(),
                        "metadata", subscription.getMetadataMap(),
                        "deadLetterTopic", subscription.getDeadLetterTopic(),
                        "routes", routes(subscription),
                        "bulkSubscribe", batches(subscription.getBulkSubscribe())))
                .toList();
    }

    private static Map<String, Object> batches(BulkSubscribeConfig config) {
        return Map.of(
                "enabled", config.getEnabled(),
                "maxMessagesCount", config.getMaxMessagesCount(),
                "maxAwaitDurationMs", config.getMaxAwaitDurationMs());
    }

    private static Map<String, Object> routes(TopicSubscription subscription) {
        TopicRoutes routes = subscription.getRoutes();
        return Map.of(
                "default",
                routes.getDefault(),
                "rules",
                routes.getRulesList().stream()
                        .map(rule -> Map.of("match", rule.getMatch(), "path", rule.getPath()))
                        .toList());
    }

    @Override
    public Mono<String> deliver(TopicEvent event) {
        return GrpcServices.call(
                        withHeaders(event.metadata()),
                        AppCallbackGrpc.getOnTopicEventMethod(),
                        TopicMessages.message(event))
                .map(response -> response.getStatus().name());
    }

    private Channel withHeaders(MessageHeaders headers) {
        return ClientInterceptors.intercept(
                application, MetadataUtils.newAttachHeadersInterceptor(AppMetadata.ofEvent(headers)));
    }

    @Override
    public Mono<Map<String, String>> deliver(TopicBatch batch) {
        TopicEventBulkRequest.Builder request = TopicEventBulkRequest.newBuilder()
                .setId(batch.id())
                .setType(TopicBatch.TYPE)
                .setTopic(batch.topic())
                .setPubsubName(batch.pubsub())
                .setPath(batch.path())
                .putAllMetadata(batch.metadata());
        batch.entries().forEach(entry -> request.addEntries(message(entry)));
        TopicEventBulkRequest message = request.build();
        Channel called = withHeaders(batch.headers());
        return GrpcServices.call(called, AppCallbackGrpc.getOnBulkTopicEventMethod(), message)
                .onErrorResume(
                        AppStatusException::isUnimplemented, error -> GrpcServices.call(called, BATCH_ALPHA, message))
                .map(response -> response.getStatusesList().stream()
                        .collect(Collectors.toMap(
                                TopicEventBulkResponseEntry::getEntryId,
                                entry -> entry.getStatus().name(),
                                (first, second) -> second)));
    }

    private static TopicEventBulkRequestEntry message(TopicBatch.Entry entry) {
        TopicEventBulkRequestEntry.Builder message = TopicEventBulkRequestEntry.newBuilder()
                .setEntryId(entry.id())
                .setContentType(entry.contentType())
                .putAllMetadata(entry.metadata());
        TopicEvent event = entry.event();
        return event == null
                ? message.setBytes(UnsafeByteOperations.unsafeWrap(entry.bytes()))
                        .build()
                : message.setCloudEvent(TopicEventCERequest.newBuilder()
                                .setId(event.id())
                                .setSource(event.source())
                                .setType(event.type())
                                .setSpecVersion(event.specVersion())
                                .setDataContentType(event.contentType())
                                .setData(UnsafeByteOperations.unsafeWrap(event.data()))
                                .setExtensions(TopicMessages.struct(event.extensions())))
                        .build();
    }
}
