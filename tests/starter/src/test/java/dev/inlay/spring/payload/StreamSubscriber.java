package dev.inlay.spring.payload;

import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprPubsubProtos.SubscribeTopicEventsRequestAlpha1;
import io.dapr.v1.DaprPubsubProtos.SubscribeTopicEventsRequestInitialAlpha1;
import io.dapr.v1.DaprPubsubProtos.SubscribeTopicEventsRequestProcessedAlpha1;
import io.dapr.v1.DaprPubsubProtos.SubscribeTopicEventsResponseAlpha1;
import io.grpc.Channel;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** An application with a streaming subscription. */
final class StreamSubscriber
        implements ClientResponseObserver<SubscribeTopicEventsRequestAlpha1, SubscribeTopicEventsResponseAlpha1> {

    private final Arrivals arrivals;
    private @Nullable ClientCallStreamObserver<SubscribeTopicEventsRequestAlpha1> requests;

    StreamSubscriber(Arrivals arrivals) {
        this.arrivals = arrivals;
    }

    void subscribe(Channel api, String topic) {
        DaprGrpc.newStub(api)
                .subscribeTopicEventsAlpha1(this)
                .onNext(SubscribeTopicEventsRequestAlpha1.newBuilder()
                        .setInitialRequest(SubscribeTopicEventsRequestInitialAlpha1.newBuilder()
                                .setPubsubName("pubsub")
                                .setTopic(topic)
                                .putMetadata("rawPayload", Boolean.toString(topic.startsWith("raw"))))
                        .build());
    }

    @Override
    public void beforeStart(ClientCallStreamObserver<SubscribeTopicEventsRequestAlpha1> stream) {
        requests = stream;
    }

    @Override
    public void onNext(SubscribeTopicEventsResponseAlpha1 message) {
        if (message.hasEventMessage()) {
            arrivals.add("stream", message.getEventMessage().getData().toByteArray());
            Objects.requireNonNull(requests)
                    .onNext(SubscribeTopicEventsRequestAlpha1.newBuilder()
                            .setEventProcessed(SubscribeTopicEventsRequestProcessedAlpha1.newBuilder()
                                    .setId(message.getEventMessage().getId()))
                            .build());
        }
    }

    @Override
    public void onError(Throwable error) {
        arrivals.add("stream", error);
    }

    @Override
    public void onCompleted() {}
}
