package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.inlay.internal.json.Supertypes;
import java.lang.reflect.Constructor;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.stream.Stream;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** Makes Jackson 3 set a final field that has a getter. A field that JSON cannot be read into stays as it is, or a value that was readable would fail. */
final class Jackson3FinalFields extends ValueDeserializerModifier {

    private static final long serialVersionUID = 1;

    static void apply(JsonMapper.Builder copy) {
        if (!copy.isEnabled(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)) {
            copy.enable(MapperFeature.ALLOW_FINAL_FIELDS_AS_MUTATORS)
                    .addModule(
                            new SimpleModule("inlay-final-fields").setDeserializerModifier(new Jackson3FinalFields()));
        }
    }

    @Override
    public List<BeanPropertyDefinition> updateProperties(
            DeserializationConfig config, BeanDescription.Supplier bean, List<BeanPropertyDefinition> properties) {
        return properties.stream()
                .filter(property -> !isUnreadableFinalField(property))
                .toList();
    }

    private static boolean isUnreadableFinalField(BeanPropertyDefinition property) {
        if (property.hasSetter()
                || property.hasConstructorParameter()
                || property.isExplicitlyIncluded()
                || !property.hasField()
                || !Modifier.isFinal(property.getField().getModifiers())) {
            return false;
        }
        JavaType type = property.getField().getType();
        return !isReadable(type)
                || (property.hasGetter()
                        && !type.isTypeOrSubTypeOf(property.getGetter().getRawType()));
    }

    private static boolean isReadable(JavaType type) {
        Class<?> raw = type.getRawClass();
        if (type.isContainerType() || type.isReferenceType()) {
            return isReadable(type.getContentType());
        } else if (Supertypes.isOfJdk(raw) || raw.isPrimitive()) {
            return !raw.isInterface();
        }
        return raw.isEnum()
                || raw.isRecord()
                || raw.isSealed()
                || Supertypes.of(raw).anyMatch(each -> each.isAnnotationPresent(JsonTypeInfo.class))
                || (!type.isAbstract()
                        && Stream.of(raw.getDeclaredConstructors()).anyMatch(Jackson3FinalFields::isCreator));
    }

    private static boolean isCreator(Constructor<?> constructor) {
        return constructor.getParameterCount() == 0
                || constructor.isAnnotationPresent(JsonCreator.class)
                || (Modifier.isPublic(constructor.getModifiers()) && constructor.getParameters()[0].isNamePresent());
    }
}
