package dev.inlay.spring.internal.topic;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.event.TypedData;
import dev.inlay.internal.json.JsonText;
import dev.inlay.internal.support.ContentType;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.CloudEvent;
import java.lang.reflect.Type;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The whole event as the body, for a parameter of type {@link CloudEvent}. The application's mapper finds the data only in the field
 * {@code data}, so they are always written there.
 *
 * @param target the type argument of the parameter
 */
record EnvelopeBody(Class<?> target) implements EndpointBody {

    private static final JsonCodec JSON = JsonCodec.standard();

    @Override
    public Type dataType() {
        return target == String.class || target == byte[].class ? target : TypedData.class;
    }

    @Override
    public byte[] write(CloudEvent<?> event, MessageHeaders.Builder headers) {
        Map<String, byte[]> fields = new LinkedHashMap<>();
        event.extensions().forEach((name, value) -> fields.put(name, JSON.encode(value)));
        fields.put("specversion", JsonText.string("1.0"));
        fields.put("id", JsonText.string(event.id()));
        fields.put("source", JsonText.string(event.source()));
        fields.put("type", JsonText.string(event.type()));
        fields.put("time", JSON.encode(event.time()));
        fields.put("subject", JSON.encode(event.subject()));
        if (event.data() instanceof TypedData data) {
            addData(data.bytes(), data.type(), fields);
        } else {
            fields.put("data", JSON.encode(event.data()));
        }
        return JsonText.object(fields);
    }

    private void addData(byte[] data, ContentType type, Map<String, byte[]> fields) {
        if (data.length == 0) {
            return;
        }
        // Text and bytes are parsed only for a type that needs it.
        boolean isParsed = type.isJson() || target != Object.class;
        if (isParsed && type.charset().isEmpty() && JsonText.isDocument(data)) {
            fields.put("data", data);
        } else if (target == Object.class && (type.isBinary() || !type.isUtf8(data))) {
            fields.put("data_base64", JSON.encode(data));
        } else {
            byte[] text = ContentType.TEXT.encode(type.decode(data));
            fields.put("data", isParsed && JsonText.isDocument(text) ? text : JsonText.string(type.decode(data)));
        }
    }
}
