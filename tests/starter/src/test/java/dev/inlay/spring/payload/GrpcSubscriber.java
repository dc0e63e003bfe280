package dev.inlay.spring.payload;

import com.google.protobuf.Empty;
import io.dapr.v1.AppCallbackGrpc;
import io.dapr.v1.DaprAppCallbackProtos.BulkSubscribeConfig;
import io.dapr.v1.DaprAppCallbackProtos.ListTopicSubscriptionsResponse;
import io.dapr.v1.DaprAppCallbackProtos.TopicEventBulkRequest;
import io.dapr.v1.DaprAppCallbackProtos.TopicEventBulkRequestEntry;
import io.dapr.v1.DaprAppCallbackProtos.TopicEventBulkResponse;
import io.dapr.v1.DaprAppCallbackProtos.TopicEventBulkResponseEntry;
import io.dapr.v1.DaprAppCallbackProtos.TopicEventRequest;
import io.dapr.v1.DaprAppCallbackProtos.TopicEventResponse;
import io.dapr.v1.DaprAppCallbackProtos.TopicSubscription;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An application beside a sidecar that speaks gRPC. */
final class GrpcSubscriber extends AppCallbackGrpc.AppCallbackImplBase implements ServerInterceptor {

    private static final List<String> TOPICS =
            List.of("events.grpc", "events.grpc-bulk", "raw.grpc", "raw.grpc-bulk", "plain.grpc", "headers.grpc");

    static final int SIZE = TOPICS.size();

    private final Arrivals arrivals;
    private volatile Map<String, String> latestHeaders = Map.of();

    GrpcSubscriber(Arrivals arrivals) {
        this.arrivals = arrivals;
    }

    Server start() throws IOException {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .addService(this)
                .intercept(this)
                .build()
                .start();
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata metadata, ServerCallHandler<Q, A> next) {
        Map<String, String> headers = new TreeMap<>();
        for (String name : metadata.keys()) {
            if (!name.endsWith(Metadata.BINARY_HEADER_SUFFIX)) {
                String value = metadata.get(Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER));
                headers.put(name, URLDecoder.decode(String.valueOf(value), StandardCharsets.UTF_8));
            }
        }
        latestHeaders = headers;
        return next.startCall(call, metadata);
    }

    @Override
    public void listTopicSubscriptions(Empty request, StreamObserver<ListTopicSubscriptionsResponse> response) {
        ListTopicSubscriptionsResponse.Builder list = ListTopicSubscriptionsResponse.newBuilder();
        for (String topic : TOPICS) {
            list.addSubscriptions(TopicSubscription.newBuilder()
                    .setPubsubName("pubsub")
                    .setTopic(topic)
                    .putMetadata("rawPayload", Boolean.toString(topic.startsWith("raw")))
                    .setBulkSubscribe(BulkSubscribeConfig.newBuilder()
                            .setEnabled(topic.endsWith("bulk"))
                            .setMaxMessagesCount(1)));
        }
        respond(response, list.build());
    }

    @Override
    public void onTopicEvent(TopicEventRequest event, StreamObserver<TopicEventResponse> response) {
        arrivals.add(
                "gRPC",
                event.getTopic().startsWith("headers")
                        ? latestHeaders
                        : event.getData().toByteArray());
        respond(response, TopicEventResponse.getDefaultInstance());
    }

    @Override
    public void onBulkTopicEvent(TopicEventBulkRequest request, StreamObserver<TopicEventBulkResponse> response) {
        TopicEventBulkRequestEntry entry = request.getEntries(0);
        arrivals.add(
                "gRPC in bulk",
                (entry.hasCloudEvent() ? entry.getCloudEvent().getData() : entry.getBytes()).toByteArray());
        respond(
                response,
                TopicEventBulkResponse.newBuilder()
                        .addStatuses(TopicEventBulkResponseEntry.newBuilder().setEntryId(entry.getEntryId()))
                        .build());
    }

    private static <T> void respond(StreamObserver<T> response, T message) {
        response.onNext(message);
        response.onCompleted();
    }
}
