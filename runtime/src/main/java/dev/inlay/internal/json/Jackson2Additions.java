package dev.inlay.internal.json;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.VirtualAnnotatedMember;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.VirtualBeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.std.NumberSerializer;
import com.fasterxml.jackson.databind.util.SimpleBeanPropertyDefinition;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** Makes Jackson 2 write the names of {@link SealedTypes}, and {@link MarkedDecimals}. */
final class Jackson2Additions extends BeanSerializerModifier {

    static SimpleModule module() {
        return new SimpleModule("inlay-additions").setSerializerModifier(new Jackson2Additions());
    }

    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription bean, List<BeanPropertyWriter> properties) {
        AnnotatedClass owner = bean.getClassInfo();
        if (!SealedTypes.isMember(bean.getBeanClass()) || owner.hasAnnotation(JsonTypeInfo.class)) {
            return properties;
        }
        JavaType text = config.constructType(String.class);
        VirtualAnnotatedMember member =
                new VirtualAnnotatedMember(owner, bean.getBeanClass(), SealedTypes.PROPERTY, text);
        List<BeanPropertyWriter> all = new ArrayList<>(properties);
        all.add(new SubtypeName(SimpleBeanPropertyDefinition.construct(config, member), owner, text));
        return all;
    }

    @Override
    public JsonSerializer<?> modifySerializer(
            SerializationConfig config, BeanDescription bean, JsonSerializer<?> serializer) {
        if (bean.getBeanClass() != BigDecimal.class || serializer.getClass() != NumberSerializer.class) {
            return serializer;
        }
        return new NumberSerializer(BigDecimal.class) {
            @Override
            public void serialize(Number value, JsonGenerator json, SerializerProvider context) throws IOException {
                json.writeNumber(MarkedDecimals.write((BigDecimal) value));
            }
        };
    }

    private static final class SubtypeName extends VirtualBeanPropertyWriter {

        SubtypeName(BeanPropertyDefinition definition, AnnotatedClass owner, JavaType type) {
            super(definition, owner.getAnnotations(), type);
        }

        @Override
        protected Object value(Object bean, JsonGenerator json, SerializerProvider context) {
            return bean.getClass().getSimpleName();
        }

        @Override
        public VirtualBeanPropertyWriter withConfig(
                MapperConfig<?> config, AnnotatedClass owner, BeanPropertyDefinition definition, JavaType type) {
            return new SubtypeName(definition, owner, type);
        }
    }
}
