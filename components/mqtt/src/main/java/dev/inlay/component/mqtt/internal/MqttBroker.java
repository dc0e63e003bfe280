package dev.inlay.component.mqtt.internal;

import dev.inlay.internal.failure.BrokerException;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Publish/subscribe on MQTT 3.1.1, with the session that Dapr's component uses. Thread-safe. */
final class MqttBroker implements MessageBroker {

    private final MqttClient client;
    private final MqttSettings settings;

    MqttBroker(MqttClient client) {
        this.client = client;
        this.settings = client.settings();
    }

    @Override
    public Mono<Void> init() {
        return client.init();
    }

    @Override
    public Mono<Void> ping() {
        return client.ping();
    }

    @Override
    public String address() {
        return settings.url().toString();
    }

    @Override
    public List<String> capabilities() {
        return List.of("SUBSCRIBE_WILDCARDS");
    }

    @Override
    public boolean redelivers() {
        return settings.qos() > 0;
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.defer(() -> client.publish(message.topic(), message.data(), message.metadata()))
                .onErrorMap(
                        IllegalArgumentException.class,
                        error -> new BrokerException(String.valueOf(error.getMessage()), error, false));
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return Mono.defer(() -> client.subscribe(
                clientId(request),
                Subscriber.Terms.of(request.topic(), request.batchSize(), request.metadata(), settings),
                request.stop(),
                received -> handler.handle(new BrokerMessage(
                        received.topic(),
                        received.payload(),
                        Map.of("retained", Boolean.toString(received.isRetained()))))));
    }

    /** The topics of another group come and go one by one, so they do not share a session. */
    private String clientId(SubscribeRequest request) {
        if (!request.group().isEmpty()) {
            return request.group() + "-" + request.topic();
        }
        String own = request.metadata().getOrDefault(MqttSettings.CONSUMER_ID, "");
        return own.isEmpty() ? settings.sessionId() : own;
    }

    @Override
    public Mono<Void> close() {
        return client.close();
    }
}
