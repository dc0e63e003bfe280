package dev.inlay.internal.network.api.grpc;

import dev.inlay.error.InlayException;
import dev.inlay.internal.app.TopicEvent;
import dev.inlay.internal.app.TopicReceiver;
import dev.inlay.internal.network.app.TopicMessages;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.SubscribeTopicEventsRequestAlpha1;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.SubscribeTopicEventsRequestInitialAlpha1;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.SubscribeTopicEventsRequestProcessedAlpha1;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.SubscribeTopicEventsResponseAlpha1;
import dev.inlay.protocol.internal.api.DaprPubsubProtos.SubscribeTopicEventsResponseInitialAlpha1;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/**
 * One {@code SubscribeTopicEventsAlpha1} call, by which an application gets the events of a topic without listening on a port.
 * The subscription exists as long as the call.
 */
final class SubscriptionStream implements StreamObserver<SubscribeTopicEventsRequestAlpha1>, TopicReceiver {

    private static final Logger LOG = LoggerFactory.getLogger(SubscriptionStream.class);

    private final RawPublishClient client;
    private final GrpcErrors errors;
    private final ServerCallStreamObserver<SubscribeTopicEventsResponseAlpha1> application;
    private final Disposable.Swap subscription = Disposables.swap();
    private final Disposable.Swap runtime = Disposables.swap();

    /** The events that the application has not processed yet, by their ids. An event can come twice at the same time. */
    private final Map<String, Queue<MonoSink<String>>> pending = new ConcurrentHashMap<>();

    private boolean isSubscribed;
    private boolean isEnded;

    private SubscriptionStream(
            RawPublishClient client,
            GrpcErrors errors,
            ServerCallStreamObserver<SubscribeTopicEventsResponseAlpha1> application) {
        this.client = client;
        this.errors = errors;
        this.application = application;
        application.setOnCancelHandler(this::end);
        runtime.update(client.ended().subscribe(done -> {}, error -> {}, () -> reject("stream closed")));
    }

    static ServerCallHandler<SubscribeTopicEventsRequestAlpha1, SubscribeTopicEventsResponseAlpha1> handler(
            RawPublishClient client, GrpcErrors errors) {
        return ServerCalls.asyncBidiStreamingCall(application -> new SubscriptionStream(
                client, errors, (ServerCallStreamObserver<SubscribeTopicEventsResponseAlpha1>) application));
    }

    @Override
    public void onNext(SubscribeTopicEventsRequestAlpha1 message) {
        if (isSubscribed && message.hasEventProcessed()) {
            processed(message.getEventProcessed());
        } else if (isSubscribed) {
            reject("duplicate initial request received");
        } else if (!message.hasInitialRequest()) {
            reject("initial request is required");
        } else if (message.getInitialRequest().getPubsubName().isEmpty()) {
            reject("pubsubName is required");
        } else if (message.getInitialRequest().getTopic().isEmpty()) {
            reject("topic is required");
        } else {
            subscribe(message.getInitialRequest());
        }
    }

    /** Events wait for the lock, so that the response to the first message is before them. */
    private synchronized void subscribe(SubscribeTopicEventsRequestInitialAlpha1 request) {
        try {
            subscription.update(client.subscribe(
                    new Subscription(
                            request.getPubsubName(),
                            request.getTopic(),
                            List.of(new Subscription.Route("", "/")),
                            request.getDeadLetterTopic(),
                            request.getMetadataMap(),
                            Subscription.Type.STREAMING),
                    this));
            isSubscribed = true;
            send(SubscribeTopicEventsResponseAlpha1.newBuilder()
                    .setInitialResponse(SubscribeTopicEventsResponseInitialAlpha1.getDefaultInstance())
                    .build());
        } catch (InlayException e) {
            fail(e);
        }
    }

    @Override
    public Mono<String> deliver(TopicEvent event) {
        return Mono.create(result -> {
            pending.compute(event.id(), (id, same) -> {
                Queue<MonoSink<String>> results = same == null ? new ConcurrentLinkedQueue<>() : same;
                results.add(result);
                return results;
            });
            result.onDispose(() -> pending.computeIfPresent(event.id(), (id, results) -> {
                results.remove(result);
                return results.isEmpty() ? null : results;
            }));
            send(SubscribeTopicEventsResponseAlpha1.newBuilder()
                    .setEventMessage(TopicMessages.message(event))
                    .build());
        });
    }

    private void processed(SubscribeTopicEventsRequestProcessedAlpha1 event) {
        Queue<MonoSink<String>> results = pending.get(event.getId());
        MonoSink<String> result = results == null ? null : results.poll();
        if (result == null) {
            LOG.warn("Received a response for the unknown event '{}'", event.getId());
        } else {
            result.success(event.getStatus().getStatus().name());
        }
    }

    private synchronized void send(SubscribeTopicEventsResponseAlpha1 message) {
        if (!isEnded) {
            application.onNext(message);
        }
    }

    private void reject(String reason) {
        fail(Status.UNKNOWN.withDescription(reason).asRuntimeException());
    }

    private void fail(Throwable error) {
        if (end()) {
            application.onError(errors.of(error));
        }
    }

    @Override
    public void onError(Throwable cancelled) {
        end();
    }

    /**
     * Ends with an error, as Dapr does: its SDK for Python opens the stream again after errors only, and can close its side by
     * accident when it opens one.
     */
    @Override
    public void onCompleted() {
        reject("EOF");
    }

    /** Ends the subscription before anything else, so that the broker delivers events without result again. */
    private boolean end() {
        subscription.dispose();
        runtime.dispose();
        synchronized (this) {
            boolean isFirst = !isEnded;
            isEnded = true;
            return isFirst;
        }
    }
}
