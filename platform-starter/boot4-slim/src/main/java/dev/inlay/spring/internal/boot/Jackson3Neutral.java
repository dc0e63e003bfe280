package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import dev.inlay.internal.json.CodecVariants;
import dev.inlay.internal.json.NeutralScalar;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.SerializationFeature;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.jdk.StringDeserializer;
import tools.jackson.databind.deser.std.StdScalarDeserializer;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.NullSerializer;
import tools.jackson.databind.ser.std.StdScalarSerializer;
import tools.jackson.databind.util.StdDateFormat;

/** Takes back the settings of Jackson 3 that {@link CodecVariants.Variant#NEUTRAL} does without. */
final class Jackson3Neutral extends SimpleModule {

    private static final JsonInclude.Value ALWAYS =
            JsonInclude.Value.construct(JsonInclude.Include.ALWAYS, JsonInclude.Include.ALWAYS);

    private Jackson3Neutral() {
        super("inlay-neutral");
        NeutralScalar.ALL.forEach(this::add);
        addDeserializer(String.class, StringDeserializer.instance);
        setDefaultNullValueSerializer(NullSerializer.instance);
    }

    static void apply(JsonMapper.Builder copy, JsonMapper original) {
        copy.addModule(new Jackson3Neutral())
                .defaultDateFormat(new StdDateFormat())
                .changeDefaultPropertyInclusion(chosen -> ALWAYS)
                .changeDefaultNullHandling(chosen -> JsonSetter.Value.empty())
                .disable(JsonWriteFeature.WRITE_NUMBERS_AS_STRINGS)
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
                        DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                        DeserializationFeature.USE_BIG_INTEGER_FOR_INTS,
                        DeserializationFeature.USE_LONG_FOR_INTS)
                .disable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .configure(
                        EnumFeature.READ_ENUMS_USING_TO_STRING,
                        original.serializationConfig().isEnabled(EnumFeature.WRITE_ENUMS_USING_TO_STRING));
    }

    private <T> void add(NeutralScalar<T> scalar) {
        addSerializer(scalar.type(), new StdScalarSerializer<T>(scalar.type()) {
            @Override
            public void serialize(T value, JsonGenerator json, SerializationContext context) {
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
                public T deserialize(JsonParser json, DeserializationContext context) {
                    return scalar.reader().apply(json.getString());
                }
            });
        }
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.insertAnnotationIntrospector(new NopAnnotationIntrospector() {
            @Override
            public JsonInclude.Value findPropertyInclusion(MapperConfig<?> config, Annotated member) {
                return ALWAYS;
            }
        });
    }
}
