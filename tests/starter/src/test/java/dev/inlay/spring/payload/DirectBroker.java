package dev.inlay.spring.payload;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.MetadataField;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.SubscribeRequest;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * A broker that several runtimes share. A message for {@code a} goes to the subscriptions of all topics {@code a.…}, and its
 * publication completes when they have handled it, so a test waits for nothing else.
 */
final class DirectBroker implements ComponentFactory, MessageBroker {

    private final Map<String, MessageHandler> handlers = new ConcurrentHashMap<>();

    /** The number of subscriptions. */
    int size() {
        return handlers.size();
    }

    @Override
    public String type() {
        return "pubsub.direct";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of();
    }

    @Override
    public MessageBroker create(ComponentContext context) {
        return this;
    }

    @Override
    public Mono<Void> publish(BrokerMessage message) {
        return Flux.fromIterable(handlers.entrySet())
                .filter(each -> each.getKey().startsWith(message.topic() + "."))
                .flatMap(each ->
                        each.getValue().handle(new BrokerMessage(each.getKey(), message.data(), message.metadata())))
                .then();
    }

    @Override
    public Mono<Void> subscribe(SubscribeRequest request, MessageHandler handler) {
        return request.stop().doFirst(() -> handlers.put(request.topic(), handler));
    }
}
