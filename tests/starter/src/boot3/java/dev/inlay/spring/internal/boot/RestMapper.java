package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import dev.inlay.codec.JsonCodec;
import java.io.IOException;
import java.text.SimpleDateFormat;
import java.util.Arrays;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.http.converter.json.Jackson2ObjectMapperBuilder;
import org.springframework.mock.env.MockEnvironment;

/** A mapper with the settings of a REST API, without a context. Each generation of Spring Boot has this class. */
public final class RestMapper {

    private final Jackson2ObjectMapperBuilder builder = new Jackson2ObjectMapperBuilder()
            .modulesToInstall(new ParameterNamesModule())
            .featuresToDisable(
                    SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS);

    public RestMapper set(String name, boolean isOn) {
        Object feature = Stream.<Enum<?>[]>of(
                        SerializationFeature.values(),
                        DeserializationFeature.values(),
                        MapperFeature.values(),
                        JsonGenerator.Feature.values())
                .flatMap(Arrays::stream)
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        if (isOn) {
            builder.featuresToEnable(feature);
        } else {
            builder.featuresToDisable(feature);
        }
        return this;
    }

    public RestMapper dateFormat(String pattern) {
        builder.dateFormat(new SimpleDateFormat(pattern));
        return this;
    }

    public RestMapper timeZone(String id) {
        builder.timeZone(TimeZone.getTimeZone(id));
        return this;
    }

    public RestMapper snakeCase() {
        builder.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        return this;
    }

    public RestMapper include(JsonInclude.Include inclusion) {
        builder.serializationInclusion(inclusion);
        return this;
    }

    public RestMapper visibility(PropertyAccessor accessor, Visibility visibility) {
        builder.visibility(accessor, visibility);
        return this;
    }

    public RestMapper mixIn(Class<?> type, Class<?> annotations) {
        builder.mixIn(type, annotations);
        return this;
    }

    public <T> RestMapper writes(Class<T> type, Function<T, String> text) {
        builder.serializerByType(type, serializer(text));
        return this;
    }

    public RestMapper writesNullAs(String text) {
        builder.postConfigurer(
                mapper -> mapper.getSerializerProvider().setNullValueSerializer(serializer(none -> text)));
        return this;
    }

    private static <T> JsonSerializer<T> serializer(Function<T, String> text) {
        return new JsonSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator json, SerializerProvider context) throws IOException {
                json.writeString(text.apply(value));
            }
        };
    }

    public <T> RestMapper reads(Class<T> type, Function<String, T> value) {
        builder.deserializerByType(type, new JsonDeserializer<T>() {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                return value.apply(json.getText());
            }
        });
        return this;
    }

    public JsonCodec codec() {
        DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
        beans.registerBeanDefinition("mapper", new RootBeanDefinition(ObjectMapper.class, builder::build));
        return new InlayJacksonAutoConfiguration().inlayJsonCodec(beans, new MockEnvironment());
    }
}
