package dev.inlay.formats;

import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.MessageBroker.MessageHandler;
import dev.inlay.pubsub.SubscribeRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import reactor.core.publisher.Mono;

/** A broker that keeps what is published. */
final class RecordingBroker implements ComponentFactory, MessageBroker {

    final List<BrokerMessage> messages = new CopyOnWriteArrayList<>();

    ComponentManifest manifest(String name) {
        return ComponentManifest.of(name, type(), "v1", Map.of(), ResourceSource.of("test"));
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Mono.fromRunnable(() -> messages.add(message));
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return Mono.never();
    }

    @Override
    public String type() {
        return "pubsub.recording";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public Component create(ComponentContext context) {
        return this;
    }
}
