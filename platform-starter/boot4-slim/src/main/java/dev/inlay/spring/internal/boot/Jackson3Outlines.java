package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.inlay.internal.json.Supertypes;
import dev.inlay.internal.json.TypeOutline;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.cfg.PackageVersion;
import tools.jackson.databind.deser.CreatorProperty;
import tools.jackson.databind.deser.SettableBeanProperty;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.jsontype.TypeIdResolver;
import tools.jackson.databind.jsontype.impl.ClassNameIdResolver;
import tools.jackson.databind.util.Converter;

/** Asks the deserializers of a mapper of Jackson 3 for {@link TypeOutline}s. */
record Jackson3Outlines(JsonMapper mapper) {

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
            return ofClass(type, mapper._deserializationContext());
        } catch (DatabindException | IllegalArgumentException unreadable) {
            return TypeOutline.UNKNOWN;
        }
    }

    private static TypeOutline ofClass(JavaType type, DeserializationContext context) {
        TypeDeserializer typed = type.isAbstract() ? context.findTypeDeserializer(type) : null;
        if (typed != null) {
            return subtypes(type, typed, context);
        }
        if (!(context.findNonContextualValueDeserializer(type) instanceof BeanDeserializerBase bean)) {
            return new TypeOutline.Leaf(type.getRawClass());
        }
        BeanDescription description = context.introspectBeanDescription(type);
        if (description.findJsonValueAccessor() != null) {
            return TypeOutline.UNKNOWN;
        }
        DeserializationConfig config = context.getConfig();
        List<TypeOutline.Property> properties = new ArrayList<>();
        bean.properties().forEachRemaining(property -> properties.add(property(property, config)));
        JsonIgnoreProperties.Value ignorals = JsonIgnoreProperties.Value.empty()
                .withOverrides(config.getDefaultPropertyIgnorals(type.getRawClass(), description.getClassInfo()));
        ValueInstantiator creators = bean.getValueInstantiator();
        return new TypeOutline.Bean(
                properties,
                Set.copyOf(ignorals.findIgnoredForDeserialization()),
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
                && (custom.using() != ValueDeserializer.None.class
                        || custom.contentUsing() != ValueDeserializer.None.class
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
                                || (property.getType().isPrimitive() && needsPrimitives(config))
                                || config.isEnabled(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)));
    }

    /** Before 3.2, Jackson treats an absent primitive as a null. */
    private static boolean needsPrimitives(DeserializationConfig config) {
        return config.isEnabled(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                && PackageVersion.VERSION.getMinorVersion() < 2;
    }

    private static TypeOutline subtypes(JavaType type, TypeDeserializer typed, DeserializationContext context) {
        JsonTypeInfo.As place = typed.getTypeInclusion();
        if (place != JsonTypeInfo.As.PROPERTY && place != JsonTypeInfo.As.EXISTING_PROPERTY) {
            return TypeOutline.UNKNOWN;
        }
        TypeIdResolver ids = typed.getTypeIdResolver();
        if (!ids.getClass().getName().startsWith("tools.jackson.")) {
            // A resolver of the application may need a value to tell its id.
            return TypeOutline.UNKNOWN;
        }
        boolean usesNames = !(ids instanceof ClassNameIdResolver);
        DeserializationConfig config = context.getConfig();
        Map<String, Type> byName = new HashMap<>();
        for (NamedType subtype : config.getSubtypeResolver()
                .collectAndResolveSubtypesByTypeId(config, context.introspectClassAnnotations(type))) {
            if (!config.constructType(subtype.getType()).isAbstract()) {
                String id = usesNames && subtype.hasName()
                        ? subtype.getName()
                        : ids.idFromValueAndType(context, null, subtype.getType());
                byName.put(id, subtype.getType());
            }
        }
        return new TypeOutline.Subtypes(typed.getPropertyName(), byName);
    }
}
