package dev.inlay.internal.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.deser.std.StringDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.NullSerializer;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import java.io.IOException;
import java.time.DateTimeException;

/** Takes back the settings of Jackson 2 that {@link CodecVariants.Variant#NEUTRAL} does without. */
final class Jackson2Neutral extends SimpleModule {

    private static final JsonInclude.Value ALWAYS =
            JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);

    private Jackson2Neutral() {
        super("inlay-neutral");
        NeutralScalar.ALL.forEach(this::add);
        addDeserializer(String.class, StringDeserializer.instance);
    }

    @SuppressWarnings("deprecation") // An application can still disable WRITE_EMPTY_JSON_ARRAYS.
    static ObjectMapper apply(ObjectMapper copy) {
        copy.getSerializerProvider().setNullValueSerializer(NullSerializer.instance);
        return copy.registerModule(new Jackson2Neutral())
                .setDateFormat(new StdDateFormat())
                .setDefaultPropertyInclusion(ALWAYS)
                .setDefaultSetterInfo(JsonSetter.Value.empty())
                .disable(JsonWriteFeature.WRITE_NUMBERS_AS_STRINGS.mappedFeature())
                .enable(SerializationFeature.WRITE_EMPTY_JSON_ARRAYS)
                .disable(
                        SerializationFeature.WRAP_ROOT_VALUE,
                        SerializationFeature.INDENT_OUTPUT,
                        SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS,
                        SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED)
                .disable(
                        DeserializationFeature.UNWRAP_ROOT_VALUE,
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_IGNORED_PROPERTIES,
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS,
                        DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                        DeserializationFeature.USE_BIG_INTEGER_FOR_INTS,
                        DeserializationFeature.USE_LONG_FOR_INTS)
                .configure(
                        DeserializationFeature.READ_ENUMS_USING_TO_STRING,
                        copy.isEnabled(SerializationFeature.WRITE_ENUMS_USING_TO_STRING));
    }

    private <T> void add(NeutralScalar<T> scalar) {
        addSerializer(scalar.type(), new StdScalarSerializer<T>(scalar.type()) {
            @Override
            public void serialize(T value, JsonGenerator json, SerializerProvider context) throws IOException {
                String text = scalar.writer().apply(value);
                if (NeutralScalar.isNumber(value, text)) {
                    json.writeNumber(text);
                } else {
                    json.writeString(text);
                }
            }
        });
        // Jackson's own gives a primitive its zero if a property is missing.
        if (!scalar.type().isPrimitive()) {
            addDeserializer(scalar.type(), new StdScalarDeserializer<T>(scalar.type()) {
                @Override
                public T deserialize(JsonParser json, DeserializationContext context) throws IOException {
                    try {
                        return scalar.reader().apply(json.getText());
                    } catch (DateTimeException | NumberFormatException e) {
                        // At the root of a document, Jackson would pass these on as they are.
                        return context.reportInputMismatch(
                                this, "expected a %s", scalar.type().getSimpleName());
                    }
                }
            });
        }
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.insertAnnotationIntrospector(new NopAnnotationIntrospector() {
            @Override
            public JsonInclude.Value findPropertyInclusion(Annotated member) {
                return ALWAYS;
            }
        });
    }
}
