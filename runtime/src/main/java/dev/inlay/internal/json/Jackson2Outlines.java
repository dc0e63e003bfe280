package dev.inlay.internal.json;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.CreatorProperty;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeIdResolver;
import com.fasterxml.jackson.databind.jsontype.impl.ClassNameIdResolver;
import com.fasterxml.jackson.databind.util.Converter;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Asks the deserializers of a mapper of Jackson 2 for {@link TypeOutline}s. */
record Jackson2Outlines(ObjectMapper mapper) {

    TypeOutline of(Type declared) {
        JavaType type = mapper.constructType(declared);
        if (type.isReferenceType()) {
            return new TypeOutline.Reference(type.getContentType());
        } else if (type.isMapLikeType()) {
            return new TypeOutline.Entries(type.getKeyType(), type.getContentType());
        } else if (type.isContainerType()) {
            return new TypeOutline.Elements(type.getContentType());
        } else if (type.isPrimitive() || type.isEnumType() || Supertypes.isOfJdk(type.getRawClass())) {
            return new TypeOutline.Leaf(type.getRawClass());
        }
        try {
            return ofClass(type, mapper.getDeserializationConfig());
        } catch (JsonMappingException | IllegalArgumentException unreadable) {
            return TypeOutline.UNKNOWN;
        }
    }

    private TypeOutline ofClass(JavaType type, DeserializationConfig config) throws JsonMappingException {
        TypeDeserializer typed = type.isAbstract() ? config.findTypeDeserializer(type) : null;
        if (typed != null) {
            return subtypes(type, typed, config);
        }
        JsonDeserializer<Object> found = ((DefaultDeserializationContext) mapper.getDeserializationContext())
                .createDummyInstance(config)
                .findNonContextualValueDeserializer(type);
        if (!(found instanceof BeanDeserializerBase bean)) {
            return new TypeOutline.Leaf(type.getRawClass());
        }
        BeanDescription description = config.introspect(type);
        if (description.findJsonValueAccessor() != null) {
            return TypeOutline.UNKNOWN;
        }
        List<TypeOutline.Property> properties = new ArrayList<>();
        bean.properties().forEachRemaining(property -> properties.add(property(property, config)));
        JsonIgnoreProperties.Value ignorals = JsonIgnoreProperties.Value.empty()
                .withOverrides(config.getDefaultPropertyIgnorals(type.getRawClass(), description.getClassInfo()));
        Set<String> ignored = new HashSet<>(ignorals.findIgnoredForDeserialization());
        ValueInstantiator creators = bean.getValueInstantiator();
        return new TypeOutline.Bean(
                properties,
                ignored,
                config.isEnabled(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                        && !ignorals.getIgnoreUnknown()
                        && description.findAnySetterAccessor() == null,
                creators.canCreateUsingDelegate()
                        || creators.canCreateFromString()
                        || creators.canCreateFromInt()
                        || creators.canCreateFromLong()
                        || creators.canCreateFromBigDecimal());
    }

    private static TypeOutline.Property property(SettableBeanProperty property, DeserializationConfig config) {
        JsonDeserialize custom = property.getAnnotation(JsonDeserialize.class);
        boolean isCustom = custom != null
                && (custom.using() != JsonDeserializer.None.class
                        || custom.contentUsing() != JsonDeserializer.None.class
                        || custom.converter() != Converter.None.class
                        || custom.contentConverter() != Converter.None.class);
        return new TypeOutline.Property(
                property.getName(),
                property.findAliases(config).stream()
                        .map(PropertyName::getSimpleName)
                        .toList(),
                isCustom ? Object.class : property.getType(),
                property instanceof CreatorProperty
                        && (property.isRequired()
                                || config.isEnabled(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)));
    }

    private static TypeOutline subtypes(JavaType type, TypeDeserializer typed, DeserializationConfig config) {
        JsonTypeInfo.As place = typed.getTypeInclusion();
        if (place != JsonTypeInfo.As.PROPERTY && place != JsonTypeInfo.As.EXISTING_PROPERTY) {
            return TypeOutline.UNKNOWN;
        }
        TypeIdResolver ids = typed.getTypeIdResolver();
        if (!ids.getClass().getName().startsWith("com.fasterxml.jackson.")) {
            // A resolver of the application may need a value to tell its id.
            return TypeOutline.UNKNOWN;
        }
        boolean usesNames = !(ids instanceof ClassNameIdResolver);
        Map<String, Type> byName = new HashMap<>();
        for (NamedType subtype : config.getSubtypeResolver()
                .collectAndResolveSubtypesByTypeId(
                        config, config.introspectClassAnnotations(type).getClassInfo())) {
            if (!config.constructType(subtype.getType()).isAbstract()) {
                String id = usesNames && subtype.hasName()
                        ? subtype.getName()
                        : ids.idFromValueAndType(null, subtype.getType());
                byName.put(id, subtype.getType());
            }
        }
        return new TypeOutline.Subtypes(typed.getPropertyName(), byName);
    }
}
