package dev.inlay.internal.json;

import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A {@link JsonCodec} based on Jackson 2, configured like Spring Boot's: unknown properties are ignored, dates are ISO
 * text.
 */
public final class JacksonJsonCodec implements JsonCodec, CodecVariants {

    public static final JsonCodec STANDARD = new JacksonJsonCodec(() -> Standard.WRITER, () -> Standard.MAPPER);

    private final Supplier<JsonWriter> writer;
    private final Supplier<ObjectMapper> mapper;
    private final Map<Variant, JsonCodec> derived = new ConcurrentHashMap<>();

    /** Initialized on first use, because Jackson starts slowly and many sidecars never need it. */
    private static final class Standard {

        /** In digits. Parsing a number takes quadratic time. */
        private static final int MAX_NUMBER_LENGTH = 10_000;

        static final ObjectMapper MAPPER = JsonMapper.builder(new JsonFactoryBuilder()
                        .streamReadConstraints(StreamReadConstraints.builder()
                                .maxStringLength(Integer.MAX_VALUE)
                                .maxNameLength(Integer.MAX_VALUE)
                                .maxNumberLength(MAX_NUMBER_LENGTH)
                                .build())
                        .build())
                .addModule(new JavaTimeModule())
                .addModule(new Jdk8Module())
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS)
                .disable(SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build();

        static final JsonWriter WRITER = new Jackson2Writer(MAPPER);
    }

    JacksonJsonCodec(ObjectMapper mapper) {
        JsonWriter own = new Jackson2Writer(mapper);
        this.writer = () -> own;
        this.mapper = () -> mapper;
    }

    private JacksonJsonCodec(Supplier<JsonWriter> writer, Supplier<ObjectMapper> mapper) {
        this.writer = writer;
        this.mapper = mapper;
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        return encode(value, Object.class);
    }

    @Override
    public byte[] encode(@Nullable Object value, Type type) {
        try {
            return writer.get().write(value, type);
        } catch (IOException e) {
            String name = value == null ? "null" : value.getClass().getName();
            String reason = e instanceof JsonProcessingException json ? json.getOriginalMessage() : e.getMessage();
            throw new CodecException("a value of " + name + " cannot be written as JSON: " + reason, e);
        }
    }

    @Override
    public <T> @Nullable T decode(byte[] json, Type type) {
        ObjectMapper resolved = mapper.get();
        JavaType javaType = resolved.constructType(type);
        try {
            return resolved.readValue(json, javaType);
        } catch (MismatchedInputException e) {
            String expected = JsonErrorText.of(javaType);
            throw new CodecException(
                    expected == null
                            ? "JSON cannot be read as " + type.getTypeName() + ": " + e.getOriginalMessage()
                            : "it is not " + expected + JsonErrorText.position(e),
                    e);
        } catch (JsonProcessingException e) {
            throw new CodecException("it is not valid JSON: " + e.getOriginalMessage() + JsonErrorText.position(e), e);
        } catch (IOException e) {
            throw new CodecException("JSON cannot be read: " + e.getMessage(), e);
        }
    }

    @Override
    public JsonCodec variant(Variant variant) {
        return derived.computeIfAbsent(variant, variants()::variant);
    }

    @Override
    public boolean isCustomized(Class<?> type) {
        return variants().isCustomized(type);
    }

    @Override
    public TypeOutline outline(Type type) {
        return variants().outline(type);
    }

    private Jackson2Variants variants() {
        return new Jackson2Variants(mapper.get(), JacksonJsonCodec::new);
    }
}
