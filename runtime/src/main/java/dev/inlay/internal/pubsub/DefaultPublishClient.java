package dev.inlay.internal.pubsub;

import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypedValue;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.support.ContentType;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.pubsub.PublishRequest;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * {@link PublishClient} that turns values into bytes.
 *
 * @param publisher gets the events that may wait for a commit
 */
record DefaultPublishClient(Function<PublishRequest, Mono<Void>> publisher, JsonCodec json, Publisher origin)
        implements PublishClient {

    @Override
    public Mono<Void> publish(String pubsub, String topic, @Nullable Object event, PublishOptions options) {
        return Mono.deferContextual(subscriber -> {
                    Map<String, String> attributes = origin.attributesOf(subscriber);
                    String contentType = options.contentType();
                    byte[] data;
                    if ((event instanceof TypedValue<?> typed ? typed.value() : event) instanceof CloudEvent<?> ready) {
                        data = toJson(ready, dataType(event), options, attributes);
                        contentType = EventEnvelope.CONTENT_TYPE;
                    } else {
                        contentType = contentType.isEmpty() ? EventData.defaultType(event) : contentType;
                        data = EventData.encode(event, Object.class, ContentType.of(contentType), json);
                    }
                    PublishRequest request = new PublishRequest(
                            pubsub, topic, data, contentType, options.metadata(), MessageHeaders.empty(), attributes);
                    return options.isImmediate() ? origin.publish(request) : publisher.apply(request);
                })
                .onErrorMap(error ->
                        CallerErrors.explain(error, "publish to the topic '" + topic + "' of '" + pubsub + "'"));
    }

    private static Type dataType(@Nullable Object event) {
        return event instanceof TypedValue<?> typed && typed.type().type() instanceof ParameterizedType generic
                ? generic.getActualTypeArguments()[0]
                : Object.class;
    }

    private byte[] toJson(CloudEvent<?> event, Type dataType, PublishOptions options, Map<String, String> attributes) {
        Map<String, byte[]> fields = new LinkedHashMap<>();
        event.extensions().forEach((name, value) -> fields.put(name, json.encode(value)));
        attributes.forEach((name, value) -> fields.put(name, json.encode(value)));
        Object data = event.data();
        if (data != null) {
            String contentType = options.contentType();
            if (contentType.isEmpty() || ContentType.of(contentType).is(EventEnvelope.TYPE_OF_EVENT)) {
                contentType = event.extensions().get(EventData.CONTENT_TYPE) instanceof String own
                        ? own
                        : EventData.defaultType(data);
            }
            fields.remove(EventData.DATA);
            fields.remove(EventData.BASE64);
            EventData.write(EventData.encode(data, dataType, ContentType.of(contentType), json), contentType, fields);
        }
        EventEnvelope.addAttributes(event, options.metadata(), fields);
        return JsonText.object(fields);
    }
}
