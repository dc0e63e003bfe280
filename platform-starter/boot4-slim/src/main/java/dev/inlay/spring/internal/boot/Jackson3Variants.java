package dev.inlay.spring.internal.boot;

import dev.inlay.internal.json.CodecVariants;
import dev.inlay.internal.json.CodecVariants.Variant;
import dev.inlay.internal.json.Supertypes;
import tools.jackson.databind.DatabindException;
import tools.jackson.databind.cfg.DateTimeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.ser.bean.BeanSerializerBase;
import tools.jackson.databind.ser.impl.UnknownSerializer;

/** The {@link CodecVariants} of a mapper of Jackson 3. */
final class Jackson3Variants {

    private Jackson3Variants() {}

    static JsonMapper derive(JsonMapper mapper, Variant variant) {
        if (variant == Variant.PLAIN) {
            return mapper;
        }
        JsonMapper.Builder copy = mapper.rebuild();
        boolean isNeutral = variant == Variant.NEUTRAL || variant == Variant.NEUTRAL_COMPLETE;
        if (variant == Variant.EXTENDED || isNeutral) {
            copy.addModule(Jackson3Additions.module())
                    .enable(DateTimeFeature.WRITE_DATES_WITH_ZONE_ID)
                    .disable(DateTimeFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE)
                    .disable(DateTimeFeature.WRITE_DATES_AS_TIMESTAMPS);
        }
        if (variant != Variant.EXTENDED) {
            if (variant != Variant.FAITHFUL || !mapper.deserializationConfig().hasExplicitTimeZone()) {
                copy.disable(DateTimeFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE);
            }
            copy.addModule(new Jackson3Reading(mapper));
        }
        if (variant.isComplete()) {
            Jackson3FinalFields.apply(copy);
            copy.addModule(new Jackson3Trees(mapper));
        }
        if (isNeutral) {
            Jackson3Neutral.apply(copy, mapper);
        }
        return copy.build();
    }

    static boolean isCustomized(JsonMapper mapper, Class<?> type) {
        try {
            Object serializer = mapper._serializationContext().findValueSerializer(type);
            return !(serializer instanceof BeanSerializerBase || serializer instanceof UnknownSerializer)
                    || Supertypes.of(type)
                            .anyMatch(each -> mapper.serializationConfig().findMixInClassFor(each) != null);
        } catch (DatabindException notWritable) {
            return false;
        }
    }
}
