package dev.inlay.component.pluggable.internal;

import dev.inlay.protocol.components.v1.FeaturesRequest;
import dev.inlay.protocol.components.v1.FeaturesResponse;
import dev.inlay.protocol.components.v1.PingRequest;
import dev.inlay.protocol.components.v1.PingResponse;
import dev.inlay.protocol.components.v1.PubSubGrpc.PubSubImplBase;
import dev.inlay.protocol.components.v1.PubSubInitRequest;
import dev.inlay.protocol.components.v1.PubSubInitResponse;
import dev.inlay.protocol.components.v1.PublishRequest;
import dev.inlay.protocol.components.v1.PublishResponse;
import dev.inlay.protocol.components.v1.PullMessagesRequest;
import dev.inlay.protocol.components.v1.PullMessagesResponse;
import io.grpc.stub.StreamObserver;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** The service of a pluggable message broker, in memory. Sends a message again if its acknowledgement has an error. */
final class PubsubService extends PubSubImplBase {

    private final List<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final AtomicInteger ids = new AtomicInteger();

    private static <A> void respond(A response, StreamObserver<A> observer) {
        observer.onNext(response);
        observer.onCompleted();
    }

    long subscriptions(String topic) {
        return subscriptions.stream().filter(each -> each.topic.equals(topic)).count();
    }

    @Override
    public void init(PubSubInitRequest request, StreamObserver<PubSubInitResponse> observer) {
        respond(PubSubInitResponse.getDefaultInstance(), observer);
    }

    @Override
    public void features(FeaturesRequest request, StreamObserver<FeaturesResponse> observer) {
        respond(FeaturesResponse.newBuilder().addFeatures("MESSAGE_TTL").build(), observer);
    }

    @Override
    public void ping(PingRequest request, StreamObserver<PingResponse> observer) {
        respond(PingResponse.getDefaultInstance(), observer);
    }

    @Override
    public void publish(PublishRequest request, StreamObserver<PublishResponse> observer) {
        PullMessagesResponse message = PullMessagesResponse.newBuilder()
                .setId("message-" + ids.incrementAndGet())
                .setTopicName(request.getTopic())
                .setData(request.getData())
                .putAllMetadata(request.getMetadataMap())
                .build();
        subscriptions.stream()
                .filter(each -> each.topic.equals(request.getTopic()))
                .forEach(each -> each.send(message));
        respond(PublishResponse.getDefaultInstance(), observer);
    }

    @Override
    public StreamObserver<PullMessagesRequest> pullMessages(StreamObserver<PullMessagesResponse> messages) {
        return new Subscription(messages);
    }

    private final class Subscription implements StreamObserver<PullMessagesRequest> {

        private final StreamObserver<PullMessagesResponse> messages;
        private final Map<String, PullMessagesResponse> unacknowledged = new HashMap<>();
        private String topic = "";

        Subscription(StreamObserver<PullMessagesResponse> messages) {
            this.messages = messages;
        }

        synchronized void send(PullMessagesResponse message) {
            unacknowledged.put(message.getId(), message);
            messages.onNext(message);
        }

        @Override
        public synchronized void onNext(PullMessagesRequest request) {
            if (request.hasTopic()) {
                topic = request.getTopic().getName();
                subscriptions.add(this);
                return;
            }
            PullMessagesResponse message = unacknowledged.remove(request.getAckMessageId());
            if (message != null && request.hasAckError()) {
                send(message);
            }
        }

        @Override
        public void onError(Throwable failure) {
            subscriptions.remove(this);
        }

        @Override
        public void onCompleted() {
            subscriptions.remove(this);
            messages.onCompleted();
        }
    }
}
