package dev.inlay.internal.json;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import dev.inlay.codec.JsonCodec;
import java.lang.reflect.Type;
import java.util.function.Function;

/** The {@link CodecVariants} of a mapper of Jackson 2. */
public final class Jackson2Variants implements CodecVariants {

    private final ObjectMapper mapper;
    private final Function<ObjectMapper, JsonCodec> codecs;

    public Jackson2Variants(ObjectMapper mapper, Function<ObjectMapper, JsonCodec> codecs) {
        this.mapper = mapper;
        this.codecs = codecs;
    }

    @Override
    public JsonCodec variant(Variant variant) {
        return codecs.apply(variant == Variant.PLAIN ? mapper : derive(variant));
    }

    private ObjectMapper derive(Variant variant) {
        ObjectMapper copy;
        try {
            copy = mapper.copy();
        } catch (IllegalStateException subclassWithoutCopy) {
            return mapper;
        }
        if (variant.isComplete()) {
            copy.registerModule(new Jackson2Trees(mapper));
        }
        return switch (variant) {
            case EXTENDED -> withAdditions(copy);
            case NEUTRAL, NEUTRAL_COMPLETE -> Jackson2Neutral.apply(reading(withAdditions(copy), true));
            default -> reading(copy, variant != Variant.FAITHFUL);
        };
    }

    private static ObjectMapper withAdditions(ObjectMapper copy) {
        return copy.registerModule(Jackson2Additions.module())
                .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                .disable(SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);
    }

    private ObjectMapper reading(ObjectMapper copy, boolean keepsOffsets) {
        if (keepsOffsets || !mapper.getDeserializationConfig().hasExplicitTimeZone()) {
            copy.disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
        }
        return copy.registerModule(new Jackson2Reading(mapper.getSerializationConfig()));
    }

    @Override
    public boolean isCustomized(Class<?> type) {
        try {
            Object serializer = mapper.getSerializerProviderInstance().findValueSerializer(type);
            return !(serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer)
                    || Supertypes.of(type).anyMatch(each -> mapper.findMixInClassFor(each) != null);
        } catch (JsonMappingException notWritable) {
            return false;
        }
    }

    @Override
    public TypeOutline outline(Type type) {
        return new Jackson2Outlines(mapper).of(type);
    }
}
