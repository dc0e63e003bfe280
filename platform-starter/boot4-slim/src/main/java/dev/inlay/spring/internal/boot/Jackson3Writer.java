package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.inlay.internal.json.JsonWriter;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.JacksonSerializable;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.TypeSerializer;

/** A {@link JsonWriter} with a mapper of Jackson 3. */
final class Jackson3Writer extends JsonWriter {

    private final JsonMapper mapper;

    Jackson3Writer(JsonMapper mapper) {
        this.mapper = mapper;
    }

    @Override
    protected byte[] writeUntyped(@Nullable Object value) {
        return mapper.writeValueAsBytes(value);
    }

    @Override
    protected byte[] writeTyped(Object value, Type type, Class<?> writtenClass) {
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
        SerializationConfig config = mapper.serializationConfig();
        AnnotatedClass annotations =
                config.classIntrospectorInstance().introspectClassAnnotations(mapper.constructType(type));
        JsonTypeInfo.Value info = config.getAnnotationIntrospector().findPolymorphicTypeInfo(config, annotations);
        return info != null && info.getIdType() != JsonTypeInfo.Id.NONE;
    }

    @Override
    protected Object standalone(Object value) {
        return new JacksonSerializable.Base() {
            @Override
            public void serialize(JsonGenerator json, SerializationContext context) {
                context.writeValue(json, value);
            }

            /** With default typing, the container has ids for its elements already. */
            @Override
            public void serializeWithType(JsonGenerator json, SerializationContext context, TypeSerializer ids) {
                context.findValueSerializer(value.getClass()).serializeWithType(value, json, context, ids);
            }
        };
    }
}
