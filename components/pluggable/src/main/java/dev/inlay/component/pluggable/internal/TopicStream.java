package dev.inlay.component.pluggable.internal;

import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.protocol.components.v1.AckMessageError;
import dev.inlay.protocol.components.v1.PubSubGrpc;
import dev.inlay.protocol.components.v1.PullMessagesRequest;
import dev.inlay.protocol.components.v1.PullMessagesResponse;
import dev.inlay.protocol.components.v1.Topic;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import io.grpc.Channel;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** The subscription to one topic. As Dapr does, it handles one message at a time, so that their order is kept. */
final class TopicStream {

    private final AcknowledgedStream<PullMessagesRequest, PullMessagesResponse> stream;

    /** Then the application has not rejected a message whose handler fails, so the process must not count it as rejected. */
    private volatile boolean isStopping;

    private TopicStream(Channel channel, Scheduler scheduler) {
        this.stream = new AcknowledgedStream<>(channel, PubSubGrpc.getPullMessagesMethod(), scheduler);
    }

    /** Subscribes to a topic. Ends when the subscription is stopped, or the process or the connection ends the stream. */
    static Mono<Void> open(
            Channel channel, Topic topic, SubscribeRequest request, MessageHandler handler, Scheduler scheduler) {
        return Mono.defer(() -> new TopicStream(channel, scheduler).read(topic, request, handler));
    }

    private Mono<Void> read(Topic topic, SubscribeRequest request, MessageHandler handler) {
        return stream.messages(
                        PullMessagesRequest.newBuilder().setTopic(topic).build(),
                        request.stop().doOnSuccess(done -> isStopping = true))
                // The handler of a bulk subscription completes only when its batch is full.
                .flatMap(message -> handle(message, handler), request.batchSize())
                .then()
                .doFinally(end -> stream.close());
    }

    private Mono<Void> handle(PullMessagesResponse message, MessageHandler handler) {
        BrokerMessage received =
                new BrokerMessage(message.getTopicName(), message.getData().toByteArray(), message.getMetadataMap());
        PullMessagesRequest.Builder acknowledgement =
                PullMessagesRequest.newBuilder().setAckMessageId(message.getId());
        return Mono.defer(() -> handler.handle(received))
                .then(Mono.<Void>fromRunnable(() -> stream.send(acknowledgement.build())))
                .onErrorResume(error -> isStopping
                        ? Mono.empty()
                        : Mono.fromRunnable(() -> stream.send(acknowledgement
                                .setAckError(AckMessageError.newBuilder().setMessage(ErrorMessages.of(error)))
                                .build())));
    }
}
