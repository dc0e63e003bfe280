package dev.inlay.component.redis.internal;

import static dev.inlay.testkit.internal.component.Calls.await;

import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.component.Calls;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** An instance of an application: a broker with short times, and what its subscription has received. */
final class BrokerClient implements AutoCloseable {

    static final String GROUP = "app";

    private final MessageBroker broker;
    private final Sinks.Empty<Void> stop = Sinks.empty();
    private final Disposable.Swap subscription = Disposables.swap();
    final List<String> received = new CopyOnWriteArrayList<>();

    private BrokerClient(MessageBroker broker) {
        this.broker = broker;
        await(broker.init());
    }

    static BrokerClient open(String address, String... metadata) {
        TestManifest manifest = TestManifest.of("pubsub.redis")
                .with(Map.of("redisHost", address, "processingTimeout", "500ms", "redeliverInterval", "100ms"));
        for (int i = 0; i < metadata.length; i += 2) {
            manifest = manifest.with(metadata[i], metadata[i + 1]);
        }
        return new BrokerClient(manifest.create(MessageBroker.class));
    }

    MessageBroker broker() {
        return broker;
    }

    /** Receives the messages of a topic, and accepts all. */
    BrokerClient subscribe(String topic) {
        return subscribe(topic, message -> Mono.empty());
    }

    /** Receives the messages of a topic that the handler has accepted. */
    BrokerClient subscribe(String topic, MessageHandler handler) {
        SubscribeRequest request = new SubscribeRequest(topic, "", Map.of(), 1, stop.asMono());
        subscription.update(Calls.nonBlocking(broker.subscribe(
                        request, message -> handler.handle(message).doOnSuccess(done -> received.add(text(message)))))
                .subscribe(done -> {}, error -> {}));
        return this;
    }

    void stop() {
        stop.tryEmitEmpty();
    }

    boolean hasStopped() {
        Disposable current = subscription.get();
        return current != null && current.isDisposed();
    }

    void cancel() {
        subscription.dispose();
    }

    static String text(BrokerMessage message) {
        return new String(message.data(), StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        await(broker.close());
    }
}
