package dev.inlay.component.pluggable.internal;

import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.component.ComponentContext;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.protocol.components.v1.FeaturesRequest;
import dev.inlay.protocol.components.v1.PubSubGrpc;
import dev.inlay.protocol.components.v1.PubSubInitRequest;
import dev.inlay.protocol.components.v1.PublishRequest;
import dev.inlay.protocol.components.v1.Topic;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import io.grpc.Channel;
import java.util.List;
import reactor.core.publisher.Mono;

/** A message broker in a process of its own. */
final class PluggableMessageBroker extends PluggableComponent implements MessageBroker {

    private volatile List<String> features = List.of();

    PluggableMessageBroker(ComponentContext context, ComponentSocket socket) {
        super(context, socket, PubSubGrpc.getPingMethod());
    }

    @Override
    Mono<Void> initialise(Channel channel) {
        PubSubInitRequest request =
                PubSubInitRequest.newBuilder().setMetadata(metadata()).build();
        return ReactiveCalls.unary(channel, PubSubGrpc.getInitMethod(), request)
                .then(ReactiveCalls.unary(
                        channel, PubSubGrpc.getFeaturesMethod(), FeaturesRequest.getDefaultInstance()))
                .doOnNext(response -> features = List.copyOf(response.getFeaturesList()))
                .then();
    }

    @Override
    public List<String> capabilities() {
        return features;
    }

    @Override
    public boolean expiresMessages() {
        return features.contains("MESSAGE_TTL");
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        PublishRequest request = PublishRequest.newBuilder()
                .setPubsubName(context.name())
                .setTopic(message.topic())
                .setData(UnsafeByteOperations.unsafeWrap(message.data()))
                .putAllMetadata(message.metadata())
                .build();
        return process.call(PubSubGrpc.getPublishMethod(), request).then();
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        Topic subscribed = Topic.newBuilder()
                .setName(request.topic())
                .putAllMetadata(request.metadata())
                .build();
        return process.call(channel -> TopicStream.open(
                channel, subscribed, request, handler, context.time().scheduler()));
    }
}
