package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.PropertyNamingStrategy;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.ConstructorDetector;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.lang.reflect.Field;
import java.text.DateFormat;
import java.text.SimpleDateFormat;
import java.util.Objects;
import java.util.TimeZone;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.autoconfigure.jackson.JacksonProperties;
import org.springframework.boot.context.properties.PropertyMapper;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Applies the {@code spring.jackson} properties without spring-web, which has the builder that Spring Boot uses for it. */
final class JacksonSettings {

    private JacksonSettings() {}

    static ObjectMapper toMapper(JacksonProperties properties, ClassLoader loader) {
        JsonMapper.Builder builder = JsonMapper.builder()
                .addModules(new Jdk8Module(), new JavaTimeModule())
                .disable(MapperFeature.DEFAULT_VIEW_INCLUSION)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);
        properties.getMapper().forEach(builder::configure);
        properties.getSerialization().forEach(builder::configure);
        properties.getDeserialization().forEach(builder::configure);
        properties.getParser().forEach(builder::configure);
        properties.getGenerator().forEach(builder::configure);
        properties.getDatatype().getEnum().forEach(builder::configure);
        properties.getDatatype().getJsonNode().forEach(builder::configure);
        properties.getVisibility().forEach(builder::visibility);

        ObjectMapper mapper = builder.build();
        PropertyMapper map = PropertyMapper.get().alwaysApplyingWhenNonNull();
        map.from(properties.getDateFormat())
                .as(text -> dateFormat(text, loader))
                .to(mapper::setDateFormat);
        map.from(properties.getTimeZone()).to(mapper::setTimeZone);
        map.from(properties.getLocale()).to(mapper::setLocale);
        map.from(properties.getDefaultLeniency()).to(mapper::setDefaultLeniency);
        map.from(properties.getDefaultPropertyInclusion()).to(mapper::setDefaultPropertyInclusion);
        map.from(properties.getPropertyNamingStrategy())
                .as(text -> namingStrategy(text, loader))
                .to(mapper::setPropertyNamingStrategy);
        map.from(properties.getConstructorDetector())
                .as(strategy -> switch (strategy) {
                    case USE_PROPERTIES_BASED -> ConstructorDetector.USE_PROPERTIES_BASED;
                    case USE_DELEGATING -> ConstructorDetector.USE_DELEGATING;
                    case EXPLICIT_ONLY -> ConstructorDetector.EXPLICIT_ONLY;
                    case DEFAULT -> ConstructorDetector.DEFAULT;
                })
                .to(mapper::setConstructorDetector);
        return mapper;
    }

    /** @param text the name of a class, or a pattern */
    private static DateFormat dateFormat(String text, ClassLoader loader) {
        if (ClassUtils.isPresent(text, loader)) {
            return (DateFormat) BeanUtils.instantiateClass(ClassUtils.resolveClassName(text, loader));
        }
        DateFormat format = new SimpleDateFormat(text);
        format.setTimeZone(TimeZone.getTimeZone("UTC"));
        return format;
    }

    /** @param text the name of a class, or of a constant in {@link PropertyNamingStrategies} */
    private static PropertyNamingStrategy namingStrategy(String text, ClassLoader loader) {
        if (ClassUtils.isPresent(text, loader)) {
            return (PropertyNamingStrategy) BeanUtils.instantiateClass(ClassUtils.resolveClassName(text, loader));
        }
        Field constant = ReflectionUtils.findField(PropertyNamingStrategies.class, text, PropertyNamingStrategy.class);
        if (constant == null) {
            throw new InvalidConfigurationPropertyValueException(
                    "spring.jackson.property-naming-strategy",
                    text,
                    "Expected a constant of PropertyNamingStrategies, such as SNAKE_CASE, or the name of a class.");
        }
        return (PropertyNamingStrategy) Objects.requireNonNull(ReflectionUtils.getField(constant, null));
    }
}
