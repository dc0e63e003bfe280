package dev.inlay.spring.internal.boot;

import dev.inlay.internal.json.MarkedDecimals;
import dev.inlay.internal.json.SealedTypes;
import java.util.AbstractSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.BeanDeserializerBuilder;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedParameter;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.introspect.ClassIntrospector;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleAbstractTypeResolver;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.util.TokenBuffer;

/** Makes Jackson 3 read what it would drop. The deserializers and type mappings of the application keep their precedence. */
final class Jackson3Reading extends SimpleModule {

    private static final Map<Class<?>, Class<?>> ORDERED = Map.of(
            Set.class,
            LinkedHashSet.class,
            AbstractSet.class,
            LinkedHashSet.class,
            HashSet.class,
            LinkedHashSet.class,
            HashMap.class,
            LinkedHashMap.class);

    private final SerializationConfig writing;
    private final DeserializationConfig reading;

    Jackson3Reading(JsonMapper mapper) {
        super("inlay-reading");
        this.writing = mapper.serializationConfig();
        this.reading = mapper.deserializationConfig();
        setDeserializerModifier(new Additions());
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.addAbstractTypeResolver(new SimpleAbstractTypeResolver() {
            @Override
            public @Nullable JavaType findTypeMapping(DeserializationConfig config, JavaType type) {
                Class<?> ordered = ORDERED.get(type.getRawClass());
                return ordered == null || !reading.mapAbstractType(type).equals(type)
                        ? null
                        : config.getTypeFactory().constructSpecializedType(type, ordered);
            }
        });
        context.appendAnnotationIntrospector(new NopAnnotationIntrospector() {
            @Override
            public @Nullable List<PropertyName> findPropertyAliases(MapperConfig<?> config, Annotated member) {
                return member instanceof AnnotatedParameter parameter ? namesOfFlag(parameter) : null;
            }
        });
    }

    /** The getter {@code isPaid} is written as {@code paid}, which the parameter {@code isPaid} of a constructor would not get. */
    private @Nullable List<PropertyName> namesOfFlag(AnnotatedParameter parameter) {
        String name = writing.getAnnotationIntrospector().findImplicitPropertyName(writing, parameter);
        if (name == null || !name.startsWith("is")) {
            return null;
        }
        JavaType owner = writing.constructType(parameter.getDeclaringClass());
        ClassIntrospector classes = writing.classIntrospectorInstance();
        BeanDescription written = classes.introspectForSerialization(owner, classes.introspectClassAnnotations(owner));
        return written.findProperties().stream()
                .filter(each ->
                        each.hasGetter() && each.getGetter().getName().equals(name) && !each.hasConstructorParameter())
                .map(BeanPropertyDefinition::getFullName)
                .toList();
    }

    private static final class Additions extends ValueDeserializerModifier {

        @Override
        public BeanDeserializerBuilder updateBuilder(
                DeserializationConfig config, BeanDescription.Supplier bean, BeanDeserializerBuilder builder) {
            if (SealedTypes.isMember(bean.getBeanClass())) {
                builder.addIgnorable(SealedTypes.PROPERTY);
            }
            return builder;
        }

        @Override
        public ValueDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> found) {
            if (found instanceof AbstractDeserializer && bean.getBeanClass().isSealed()) {
                return new Sealed(found, bean.getType());
            }
            // Jackson also uses that of Number for the numbers in untyped values.
            return bean.getBeanClass() == Number.class ? new Decimals(found) : found;
        }
    }

    private static final class Decimals extends DelegatingDeserializer {

        Decimals(ValueDeserializer<?> standard) {
            super(standard);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
            return new Decimals(standard);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            return json.hasToken(JsonToken.VALUE_NUMBER_FLOAT) && MarkedDecimals.isMarked(json.getString())
                    ? json.getDecimalValue()
                    : super.deserialize(json, context);
        }
    }

    /** A type with type ids is read by {@code deserializeWithType}, which stays as it is. */
    private static final class Sealed extends DelegatingDeserializer {

        private final JavaType type;

        Sealed(ValueDeserializer<?> standard, JavaType type) {
            super(standard);
            this.type = type;
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> standard) {
            return new Sealed(standard, type);
        }

        @Override
        public Object deserialize(JsonParser json, DeserializationContext context) {
            Class<?> ofConstant = json.hasToken(JsonToken.VALUE_STRING)
                    ? SealedTypes.findEnum(type.getRawClass(), json.getString())
                    : null;
            if (ofConstant != null) {
                return context.readValue(json, ofConstant);
            }
            String name = null;
            TokenBuffer others = context.bufferForInputBuffering(json);
            others.writeStartObject();
            JsonToken token = json.isExpectedStartObjectToken() ? json.nextToken() : json.currentToken();
            for (; token == JsonToken.PROPERTY_NAME; token = json.nextToken()) {
                if (SealedTypes.PROPERTY.equals(json.currentName())) {
                    name = json.nextStringValue();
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
            try (JsonParser buffered = others.asParser(context, json)) {
                buffered.nextToken();
                return context.readValue(buffered, context.constructSpecializedType(type, member));
            }
        }
    }
}
