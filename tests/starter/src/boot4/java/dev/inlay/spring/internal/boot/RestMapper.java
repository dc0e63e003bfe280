package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import dev.inlay.codec.JsonCodec;
import java.text.SimpleDateFormat;
import java.util.Arrays;
import java.util.TimeZone;
import java.util.function.Function;
import java.util.stream.Stream;
import org.springframework.mock.env.MockEnvironment;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.cfg.DatatypeFeature;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;

/** A mapper with the settings of a REST API, without a context. Each generation of Spring Boot has this class. */
public final class RestMapper {

    private final JsonMapper.Builder builder = JsonMapper.builder();
    private final SimpleModule module = new SimpleModule("rest");

    public RestMapper set(String name, boolean isOn) {
        Object feature = Stream.<Enum<?>[]>of(
                        SerializationFeature.values(),
                        DeserializationFeature.values(),
                        MapperFeature.values(),
                        DateTimeFeature.values(),
                        EnumFeature.values(),
                        JsonWriteFeature.values())
                .flatMap(Arrays::stream)
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        if (feature instanceof SerializationFeature writing) {
            builder.configure(writing, isOn);
        } else if (feature instanceof DeserializationFeature reading) {
            builder.configure(reading, isOn);
        } else if (feature instanceof MapperFeature mapping) {
            builder.configure(mapping, isOn);
        } else if (feature instanceof DatatypeFeature ofType) {
            builder.configure(ofType, isOn);
        } else {
            builder.configure((JsonWriteFeature) feature, isOn);
        }
        return this;
    }

    public RestMapper dateFormat(String pattern) {
        builder.defaultDateFormat(new SimpleDateFormat(pattern));
        return this;
    }

    public RestMapper timeZone(String id) {
        builder.defaultTimeZone(TimeZone.getTimeZone(id));
        return this;
    }

    public RestMapper snakeCase() {
        builder.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        return this;
    }

    public RestMapper include(JsonInclude.Include inclusion) {
        builder.changeDefaultPropertyInclusion(standard -> JsonInclude.Value.construct(inclusion, inclusion));
        return this;
    }

    public RestMapper visibility(PropertyAccessor accessor, Visibility visibility) {
        builder.changeDefaultVisibility(standard -> standard.withVisibility(accessor, visibility));
        return this;
    }

    public RestMapper mixIn(Class<?> type, Class<?> annotations) {
        builder.addMixIn(type, annotations);
        return this;
    }

    public <T> RestMapper writes(Class<T> type, Function<T, String> text) {
        module.addSerializer(type, serializer(text));
        return this;
    }

    public RestMapper writesNullAs(String text) {
        module.setDefaultNullValueSerializer(serializer(none -> text));
        return this;
    }

    private static <T> ValueSerializer<T> serializer(Function<T, String> text) {
        return new ValueSerializer<>() {
            @Override
            public void serialize(T value, JsonGenerator json, SerializationContext context) {
                json.writeString(text.apply(value));
            }
        };
    }

    public <T> RestMapper reads(Class<T> type, Function<String, T> value) {
        module.addDeserializer(type, new ValueDeserializer<T>() {
            @Override
            public T deserialize(JsonParser json, DeserializationContext context) {
                return value.apply(json.getString());
            }
        });
        return this;
    }

    public JsonCodec codec() {
        return new InlayJacksonAutoConfiguration()
                .inlayJsonCodec(builder.addModule(module).build(), new MockEnvironment());
    }
}
