package dev.inlay.spring.internal.boot;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.CodecVariants;
import dev.inlay.internal.json.Jackson2Variants;
import dev.inlay.internal.json.Jackson2Writer;
import dev.inlay.internal.json.JsonWriter;
import dev.inlay.internal.json.TypeOutline;
import dev.inlay.spring.InlayProperties.Mapper;
import dev.inlay.spring.internal.json.ApplicationCodec;
import dev.inlay.spring.internal.json.JacksonCodec;
import dev.inlay.spring.internal.json.TwoFormatCodec;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/**
 * {@link AutoConfiguration Auto-configuration} for a {@link JsonCodec} for state and calls. It writes with the
 * application's {@code ObjectMapper} or with the standard codec, see {@code inlay.json-mapper}.
 */
@AutoConfiguration(
        after = JacksonAutoConfiguration.class,
        beforeName = "dev.inlay.spring.internal.runtime.InlayAutoConfiguration")
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayJacksonAutoConfiguration {

    private static final Logger LOG = LoggerFactory.getLogger(InlayJacksonAutoConfiguration.class);

    @Bean
    @ConditionalOnMissingBean
    JsonCodec inlayJsonCodec(ConfigurableListableBeanFactory beans, Environment environment) {
        return new ApplicationCodec(choose(beans, environment));
    }

    private static JsonCodec choose(ConfigurableListableBeanFactory beans, Environment environment) {
        ApplicationMapper application = new ApplicationMapper(beans, environment);
        JsonCodec standard = TwoFormatCodec.standardWithFallback(() -> codec(application.withoutSettings()));
        Mapper chosen = TwoFormatCodec.chosenWriter(environment);
        if (chosen != null) {
            return TwoFormatCodec.of(chosen, standard, codec(application.findOrBuild()));
        }
        if (application.isIntended()) {
            ObjectMapper mapper = application.find();
            if (mapper == null || application.isCertain()) {
                return mapper == null ? JsonCodec.standard() : codec(mapper);
            }
            LOG.warn(
                    "Inlay writes state, events, calls and job data with the application's Jackson settings, because a bean"
                            + " customizes its ObjectMapper. It reads both formats. Set inlay.json-mapper=application to keep this, or"
                            + " inlay.json-mapper=standard to write without the settings (see docs/starter.md#json)");
            return TwoFormatCodec.of(Mapper.APPLICATION, standard, codec(mapper));
        }
        if (!application.isCustomized()) {
            return standard;
        }
        LOG.warn(
                "Inlay writes state, events, calls and job data without the application's Jackson settings and modules,"
                        + " because {}. It reads both formats. Set"
                        + " inlay.json-mapper=standard to keep this, or inlay.json-mapper=application to write with the settings"
                        + " (see docs/starter.md#json)",
                application.isOfLaterFactory()
                        ? "its ObjectMapper comes from a FactoryBean"
                        : "the application has no ObjectMapper or web stack of its own");
        return TwoFormatCodec.of(Mapper.STANDARD, standard, codec(application.findOrBuild()));
    }

    private static JsonCodec codec(ObjectMapper mapper) {
        return new ObjectMapperCodec(withoutStringLimit(mapper));
    }

    /**
     * Returns a copy of the mapper without Jackson's default limit for the length of strings, because the runtime
     * already limits the size of bodies. If the application has changed the limit, the mapper is returned as it is.
     */
    private static ObjectMapper withoutStringLimit(ObjectMapper mapper) {
        StreamReadConstraints constraints = mapper.getFactory().streamReadConstraints();
        boolean isCustomized = constraints.getMaxStringLength() != StreamReadConstraints.DEFAULT_MAX_STRING_LEN;
        if (isCustomized || mapper.getClass() != JsonMapper.class && mapper.getClass() != ObjectMapper.class) {
            return mapper;
        }
        // Copies the factory, too. JsonMapper does not support copyWith.
        ObjectMapper copy = mapper.copy();
        copy.getFactory()
                .setStreamReadConstraints(
                        constraints.rebuild().maxStringLength(Integer.MAX_VALUE).build());
        return copy;
    }

    private static final class ObjectMapperCodec extends JacksonCodec implements CodecVariants {

        private final ObjectMapper mapper;
        private final JsonWriter writer;

        ObjectMapperCodec(ObjectMapper mapper) {
            this.mapper = mapper;
            this.writer = new Jackson2Writer(mapper);
        }

        @Override
        protected byte[] write(@Nullable Object value) throws Exception {
            return write(value, Object.class);
        }

        @Override
        protected byte[] write(@Nullable Object value, Type type) throws Exception {
            return writer.write(value, type);
        }

        @Override
        protected @Nullable Object read(byte[] json, Type type) throws Exception {
            return mapper.readValue(json, mapper.constructType(type));
        }

        @Override
        public JsonCodec variant(Variant variant) {
            return variants().variant(variant);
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
            return new Jackson2Variants(mapper, ObjectMapperCodec::new);
        }
    }
}
