package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.inlay.internal.json.MarkedDecimals;
import dev.inlay.internal.json.SealedTypes;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.AnnotatedClass;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.VirtualAnnotatedMember;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.BeanPropertyWriter;
import tools.jackson.databind.ser.ValueSerializerModifier;
import tools.jackson.databind.ser.VirtualBeanPropertyWriter;
import tools.jackson.databind.ser.jdk.NumberSerializer;
import tools.jackson.databind.util.SimpleBeanPropertyDefinition;

/** Makes Jackson 3 write the names of {@link SealedTypes}, and {@link MarkedDecimals}. */
final class Jackson3Additions extends ValueSerializerModifier {

    static SimpleModule module() {
        return new SimpleModule("inlay-additions").setSerializerModifier(new Jackson3Additions());
    }

    @Override
    public List<BeanPropertyWriter> changeProperties(
            SerializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyWriter> properties) {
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
    public ValueSerializer<?> modifySerializer(
            SerializationConfig config, BeanDescription.Supplier bean, ValueSerializer<?> serializer) {
        if (bean.getBeanClass() != BigDecimal.class || serializer.getClass() != NumberSerializer.class) {
            return serializer;
        }
        return new NumberSerializer(BigDecimal.class) {
            @Override
            public void serialize(Number value, JsonGenerator json, SerializationContext context) {
                json.writeNumber(MarkedDecimals.write((BigDecimal) value));
            }
        };
    }

    private static final class SubtypeName extends VirtualBeanPropertyWriter {

        SubtypeName(BeanPropertyDefinition definition, AnnotatedClass owner, JavaType type) {
            super(definition, owner.getAnnotations(), type);
        }

        @Override
        protected Object value(Object bean, JsonGenerator json, SerializationContext context) {
            return bean.getClass().getSimpleName();
        }

        @Override
        public VirtualBeanPropertyWriter withConfig(
                MapperConfig<?> config, AnnotatedClass owner, BeanPropertyDefinition definition, JavaType type) {
            return new SubtypeName(definition, owner, type);
        }
    }
}
