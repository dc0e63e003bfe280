package dev.inlay.internal.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import java.io.IOException;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;

/** A {@link JsonWriter} with a mapper of Jackson 2. */
public final class Jackson2Writer extends JsonWriter {

    private final ObjectMapper mapper;

    public Jackson2Writer(ObjectMapper mapper) {
        this.mapper = mapper;
    }

    @Override
    protected byte[] writeUntyped(@Nullable Object value) throws IOException {
        return mapper.writeValueAsBytes(value);
    }

    @Override
    protected byte[] writeTyped(Object value, Type type, Class<?> writtenClass) throws IOException {
        JavaType written;
        try {
            written = mapper.getTypeFactory().constructSpecializedType(mapper.constructType(type), writtenClass);
        } catch (IllegalArgumentException otherTypeArguments) {
            return writeUntyped(value);
        }
        // Unlike writerFor, this writes the elements by their own classes.
        return mapper.writer().forType(written).writeValueAsBytes(value);
    }

    @Override
    protected boolean hasTypeId(Class<?> type) {
        SerializationConfig config = mapper.getSerializationConfig();
        JsonTypeInfo.Value info = config.getAnnotationIntrospector()
                .findPolymorphicTypeInfo(
                        config, config.introspectClassAnnotations(type).getClassInfo());
        return info != null && info.getIdType() != JsonTypeInfo.Id.NONE;
    }

    @Override
    protected Object standalone(Object value) {
        return new JsonSerializable.Base() {
            @Override
            public void serialize(JsonGenerator json, SerializerProvider serializers) throws IOException {
                serializers.defaultSerializeValue(value, json);
            }

            /** With default typing, the container has ids for its elements already. */
            @Override
            public void serializeWithType(JsonGenerator json, SerializerProvider serializers, TypeSerializer ids)
                    throws IOException {
                serializers.findValueSerializer(value.getClass()).serializeWithType(value, json, serializers, ids);
            }
        };
    }
}
