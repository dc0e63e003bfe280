package dev.inlay.spring.test;

import dev.inlay.InlayRuntime;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.pubsub.TopicRegistry;
import dev.inlay.pubsub.BrokerMessage;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishOptions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;

/**
 * A test bean that records the events that the application publishes, and delivers events to its
 * {@link dev.inlay.pubsub.Topic @Topic} methods.
 *
 * <p>The starter auto-configures the bean in tests. It records only the events of in-memory brokers, which tests use by
 * default. Each test sees only its own events. The bean is thread-safe.
 */
public final class TestEvents {

    private final ObjectProvider<InlayRuntime> runtime;
    private final JsonCodec json;
    private final List<Published> published = new CopyOnWriteArrayList<>();

    private record Published(String pubsub, BrokerMessage message) {}

    /**
     * Creates the bean. Tests inject the auto-configured bean instead of calling this constructor.
     *
     * @param runtime the provider of the application's runtime
     * @param json the codec that converts the data of events
     */
    public TestEvents(ObjectProvider<InlayRuntime> runtime, JsonCodec json) {
        this.runtime = runtime;
        this.json = json;
    }

    /**
     * Records a published message. In-memory brokers call this method; tests do not need to.
     *
     * @param pubsub the name of the broker's component; the default broker is named {@code pubsub}
     * @param message the message that the broker has accepted
     */
    public void add(String pubsub, BrokerMessage message) {
        published.add(new Published(pubsub, message));
    }

    /** Discards the events that were recorded so far. This happens automatically before each test. */
    public void clear() {
        published.clear();
    }

    /**
     * Returns the data of the events that were published to a topic in this test.
     *
     * @param <T> the type of the data
     * @param pubsub the name of the broker's component; the default broker is named {@code pubsub}
     * @param topic the name of the topic
     * @param dataType the class to which the data is converted
     * @return the data of each event in the order of publication, with {@code null} for an event without data
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to the class
     */
    public <T> List<@Nullable T> published(String pubsub, String topic, Class<T> dataType) {
        return publishedEvents(pubsub, topic, dataType).stream()
                .map(CloudEvent::data)
                .toList();
    }

    /**
     * Returns the events that were published to a topic in this test, with their attributes.
     *
     * @param <T> the type of the data
     * @param pubsub the name of the broker's component; the default broker is named {@code pubsub}
     * @param topic the name of the topic
     * @param dataType the class to which the data is converted
     * @return the events, in the order of publication
     * @throws dev.inlay.codec.CodecException if the data cannot be converted to the class
     */
    public <T> List<CloudEvent<T>> publishedEvents(String pubsub, String topic, Class<T> dataType) {
        return published.stream()
                .filter(each ->
                        each.pubsub().equals(pubsub) && each.message().topic().equals(topic))
                .map(each -> CloudEvent.read(each.message(), pubsub, dataType, json))
                .toList();
    }

    /**
     * Delivers an event directly to the application, without the broker, and returns when the application has handled
     * it. If the {@link dev.inlay.pubsub.Topic @Topic} method fails so that the event would be redelivered, this method
     * throws the same exception.
     *
     * @param pubsub the name of the broker's component; the default broker is named {@code pubsub}
     * @param topic the name of the topic
     * @param data the data of the event, which is converted as {@link dev.inlay.pubsub.PublishClient} converts it
     */
    public void deliver(String pubsub, String topic, @Nullable Object data) {
        deliver(pubsub, topic, data, PublishOptions.DEFAULT);
    }

    /**
     * Delivers an event directly to the application, without the broker, and returns when the application has handled
     * it. If the {@link dev.inlay.pubsub.Topic @Topic} method fails so that the event would be redelivered, this method
     * throws the same exception.
     *
     * @param pubsub the name of the broker's component; the default broker is named {@code pubsub}
     * @param topic the name of the topic
     * @param data the data of the event, which is converted as {@link dev.inlay.pubsub.PublishClient} converts it
     * @param options the attributes and metadata of the event, as for its publication
     */
    public void deliver(String pubsub, String topic, @Nullable Object data, PublishOptions options) {
        runtime.getObject().client(TopicRegistry.class).direct().blocking().publish(pubsub, topic, data, options);
    }
}
