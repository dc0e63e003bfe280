package dev.inlay.internal.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Makes Jackson 2 read what it would drop. The deserializers and type mappings of the application keep their precedence. */
final class Jackson2Reading extends SimpleModule {

    private final SerializationConfig writing;

    Jackson2Reading(SerializationConfig writing) {
        super("inlay-reading");
        this.writing = writing;
        createAs(HashSet.class, LinkedHashSet::new);
        createAs(HashMap.class, LinkedHashMap::new);
        setDeserializerModifier(new Additions());
    }

    private void createAs(Class<?> type, Supplier<Object> ordered) {
        addValueInstantiator(type, new ValueInstantiator.Base(type) {
            @Override
            public boolean canCreateUsingDefault() {
                return true;
            }

            @Override
            public Object createUsingDefault(DeserializationContext context) {
                return ordered.get();
            }
        });
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.appendAnnotationIntrospector(new NopAnnotationIntrospector() {
            @Override
            public @Nullable List<PropertyName> findPropertyAliases(Annotated member) {
                return member instanceof AnnotatedParameter parameter ? namesOfFlag(parameter) : null;
            }
        });
    }

    /** The getter {@code isPaid} is written as {@code paid}, which the parameter {@code isPaid} of a constructor would not get. */
    private @Nullable List<PropertyName> namesOfFlag(AnnotatedParameter parameter) {
        String name = writing.getAnnotationIntrospector().findImplicitPropertyName(parameter);
        if (name == null || !name.startsWith("is")) {
            return null;
        }
        JavaType owner = writing.constructType(parameter.getDeclaringClass());
        BeanDescription written = writing.introspect(owner);
        return written.findProperties().stream()
                .filter(each ->
                        each.hasGetter() && each.getGetter().getName().equals(name) && !each.hasConstructorParameter())
                .map(BeanPropertyDefinition::getFullName)
                .toList();
    }

    private static final class Additions extends BeanDeserializerModifier {

        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config, BeanDescription bean, BeanDeserializerBuilder builder) {
            if (SealedTypes.isMember(bean.getBeanClass())) {
                builder.addIgnorable(SealedTypes.PROPERTY);
            }
            return builder;
        }

        @Override
        public JsonDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription bean, JsonDeserializer<?> found) {
            if (found instanceof AbstractDeserializer && bean.getBeanClass().isSealed()) {
                return new Sealed(found, bean.getType());
            }
            // Jackson also uses that of Number for the numbers in untyped values.
            return bean.getBeanClass() == Number.class ? new Decimals(found) : found;
        }
    }

    private static final class Decimals extends DelegatingDeserializer {

        Decimals(JsonDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
            return new Decimals(standard);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
            return json.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && MarkedDecimals.isMarked(json.getText())
                    ? json.getDecimalValue()
                    : super.deserialize(json, context);
        }
    }

    /** A type with type ids is read by {@code deserializeWithType}, which stays as it is. */
    private static final class Sealed extends DelegatingDeserializer {

        private final JavaType type;

        Sealed(JsonDeserializer<?> standard, JavaType type) {
            super(standard);
            this.type = type;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> standard) {
            return new Sealed(standard, type);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) throws IOException {
            Class<?> ofConstant = json.hasToken(JsonToken.VALUE_STRING)
                    ? SealedTypes.findEnum(type.getRawClass(), json.getText())
                    : null;
            if (ofConstant != null) {
                return context.readValue(json, ofConstant);
            }
            String name = null;
            TokenBuffer others = context.bufferForInputBuffering(json);
            others.writeStartObject();
            JsonToken token = json.isExpectedStartObjectToken() ? json.nextToken() : json.currentToken();
            for (; token == JsonToken.FIELD_NAME; token = json.nextToken()) {
                if (SealedTypes.PROPERTY.equals(json.currentName())) {
                    name = json.nextTextValue();
                    json.skipChildren();
                } else {
                    others.copyCurrentStructure(json);
                }
            }
            others.writeEndObject();
            Class<?> member = SealedTypes.find(type.getRawClass(), name);
            if (member == null) {
                return context.reportInputMismatch(type, "%s", SealedTypes.expectation(type.getRawClass()));
            }
            try (JsonParser buffered = others.asParser(json)) {
                buffered.nextToken();
                return context.readValue(buffered, context.constructSpecializedType(type, member));
            }
        }
    }
}
