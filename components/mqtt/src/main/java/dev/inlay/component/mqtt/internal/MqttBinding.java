package dev.inlay.component.mqtt.internal;

import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.binding.SequentialEvents;
import dev.inlay.internal.delivery.MessagePosition;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** Publishes to a topic, and reads it. Thread-safe. */
final class MqttBinding implements InputBinding, OutputBinding, SequentialEvents {

    private static final String TOPIC = "topic";

    private final MqttClient client;
    private final String topic;
    private final Subscriber.Terms terms;

    /** @throws InvalidComponentException if the topic is no topic filter */
    MqttBinding(MqttClient client, String topic) {
        this.client = client;
        this.topic = topic;
        try {
            this.terms = Subscriber.Terms.of(topic, 1, Map.of(), client.settings());
        } catch (IllegalArgumentException e) {
            throw new InvalidComponentException("metadata field 'topic' has '" + topic
                    + "' (expected: a topic filter, in which + is a whole level and # the last one)");
        }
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
        return client.settings().url().toString();
    }

    @Override
    public List<String> operations() {
        return List.of("create");
    }

    @Override
    public Mono<BindingResponse> invoke(BindingRequest request) {
        String own = request.metadata().getOrDefault(TOPIC, "");
        return Mono.defer(() -> client.publish(own.isEmpty() ? topic : own, request.data(), request.metadata()))
                .onErrorMap(
                        IllegalArgumentException.class,
                        error -> BindingException.invalidRequest(String.valueOf(error.getMessage())))
                .then(Mono.empty());
    }

    @Override
    public Mono<Void> read(Mono<Void> stop, Handler handler) {
        return client.subscribe(client.settings().sessionId(), terms, stop, received -> {
            BindingEvent event = new BindingEvent(received.payload(), Map.of(TOPIC, received.topic()));
            return MessagePosition.mark(handler.handle(event).then(), () -> "topic " + received.topic());
        });
    }

    @Override
    public Mono<Void> close() {
        return client.close();
    }
}
