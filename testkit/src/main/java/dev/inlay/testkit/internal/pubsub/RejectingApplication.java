package dev.inlay.testkit.internal.pubsub;

import static dev.inlay.testkit.internal.component.Calls.await;

import dev.inlay.RuntimeOptions;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.pubsub.RawTopicClient;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.pubsub.TopicRegistry;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.EventHandler;
import dev.inlay.pubsub.MessageBroker;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.testkit.internal.component.Calls;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** An application that drops all events. It never subscribes at the broker, so its consumer groups do not exist. */
public final class RejectingApplication implements AutoCloseable {

    /** The name of its broker. */
    public static final String PUBSUB = "pubsub";

    public static final String TYPE = "pubsub.under-test";

    private final ManagedRuntime runtime;

    /** @param broker is initialized and closed here */
    public RejectingApplication(MessageBroker broker, String deadLetterTopic, List<String> topics) {
        runtime = new RuntimeBuilder(RuntimeOptions.of("app").withHostAddress("127.0.0.1"))
                .factories(List.of(new Factory(broker)))
                .component(ComponentManifest.of(PUBSUB, TYPE, "v1", Map.of(), ResourceSource.of("the kit")))
                .build();
        for (String topic : topics) {
            List<Subscription.Route> routes = List.of(new Subscription.Route("", "drop"));
            runtime.client(TopicRegistry.class)
                    .register(
                            new Subscription(
                                    PUBSUB, topic, routes, deadLetterTopic, Map.of(), Subscription.Type.PROGRAMMATIC),
                            Map.of("drop", new Dropping()));
        }
        runtime.start().block(Calls.TIMEOUT);
    }

    /** Makes a dead letter of an event that has a time to live, and its id as key. */
    public void reject(String topic, String id) {
        PublishOptions options = PublishOptions.DEFAULT
                .withMetadata("cloudevent.id", id)
                .withKey(id)
                .withTimeToLive(Duration.ofSeconds(1));
        await(runtime.client(TopicRegistry.class).direct().publish(PUBSUB, topic, id, options));
    }

    /** The client for its dead letters. */
    public RawTopicClient deadLetters() {
        return runtime.client(RawTopicClient.class);
    }

    @Override
    public void close() {
        runtime.stop().block(Calls.TIMEOUT);
    }

    public record Factory(MessageBroker broker) implements ComponentFactory {

        @Override
        public String type() {
            return TYPE;
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            return broker;
        }
    }

    private static final class Dropping implements EventHandler {

        @Override
        public Type dataType() {
            return byte[].class;
        }

        @Override
        public Mono<Void> handle(List<Received> events) {
            return Mono.error(new DropEventException("not wanted"));
        }
    }
}
