package dev.inlay.spring.internal.boot;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.CodecVariants;
import dev.inlay.internal.json.JsonWriter;
import dev.inlay.internal.json.TypeOutline;
import dev.inlay.spring.InlayProperties.Mapper;
import dev.inlay.spring.internal.json.ApplicationCodec;
import dev.inlay.spring.internal.json.JacksonCodec;
import dev.inlay.spring.internal.json.TwoFormatCodec;
import java.lang.reflect.Type;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import tools.jackson.databind.json.JsonMapper;

/**
 * {@link AutoConfiguration Auto-configuration} for a {@link JsonCodec} for state and calls that uses the application's
 * {@code JsonMapper}.
 */
@AutoConfiguration(
        after = JacksonAutoConfiguration.class,
        beforeName = "dev.inlay.spring.internal.runtime.InlayAutoConfiguration")
@ConditionalOnClass({JsonMapper.class, JacksonAutoConfiguration.class})
@ConditionalOnProperty(name = "inlay.enabled", matchIfMissing = true)
public class InlayJacksonAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    @ConditionalOnSingleCandidate(JsonMapper.class)
    JsonCodec inlayJsonCodec(JsonMapper mapper, Environment environment) {
        JsonCodec application = new JsonMapperCodec(mapper);
        Mapper chosen = TwoFormatCodec.chosenWriter(environment);
        return new ApplicationCodec(
                chosen == null ? application : TwoFormatCodec.of(chosen, JsonCodec.standard(), application));
    }

    private static final class JsonMapperCodec extends JacksonCodec implements CodecVariants {

        private final JsonMapper mapper;
        private final JsonWriter writer;

        JsonMapperCodec(JsonMapper mapper) {
            this.mapper = mapper;
            this.writer = new Jackson3Writer(mapper);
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
            return Jackson3LongStrings.read(mapper, json, mapper.constructType(type));
        }

        @Override
        public JsonCodec variant(Variant variant) {
            return new JsonMapperCodec(Jackson3Variants.derive(mapper, variant));
        }

        @Override
        public boolean isCustomized(Class<?> type) {
            return Jackson3Variants.isCustomized(mapper, type);
        }

        @Override
        public TypeOutline outline(Type type) {
            return new Jackson3Outlines(mapper).of(type);
        }
    }
}
