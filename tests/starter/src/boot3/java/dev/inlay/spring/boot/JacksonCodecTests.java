package dev.inlay.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.spring.internal.boot.InlayJacksonAutoConfiguration;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class JacksonCodecTests {

    private static final int DEFAULT_LIMIT = StreamReadConstraints.DEFAULT_MAX_STRING_LEN;

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(JacksonAutoConfiguration.class, InlayJacksonAutoConfiguration.class));

    @Test
    void readsLongStringsWithoutChangingTheMapperOfTheApplication() {
        application.run(context -> {
            assertThat(read(context.getBean(JsonCodec.class), DEFAULT_LIMIT + 1))
                    .hasSize(DEFAULT_LIMIT + 1);
            assertThat(context.getBean(ObjectMapper.class)
                            .getFactory()
                            .streamReadConstraints()
                            .getMaxStringLength())
                    .isEqualTo(DEFAULT_LIMIT);
        });
    }

    @Test
    void acceptsAJsonMapperOfTheApplication() {
        JsonMapper own = JsonMapper.builder().build();
        application.withBean(ObjectMapper.class, () -> own).run(context -> {
            assertThat(read(context.getBean(JsonCodec.class), DEFAULT_LIMIT + 1))
                    .hasSize(DEFAULT_LIMIT + 1);
            assertThat(own.getFactory().streamReadConstraints().getMaxStringLength())
                    .isEqualTo(DEFAULT_LIMIT);
        });
    }

    @Test
    void keepsTheStringLimitOfTheApplication() {
        ObjectMapper customized = new ObjectMapper();
        customized
                .getFactory()
                .setStreamReadConstraints(
                        StreamReadConstraints.builder().maxStringLength(10).build());
        application
                .withBean(ObjectMapper.class, () -> customized)
                .run(context -> assertThatExceptionOfType(CodecException.class)
                        .isThrownBy(() -> read(context.getBean(JsonCodec.class), 100_000)));
    }

    private static String read(JsonCodec codec, int length) {
        String json = "\"" + "a".repeat(length) + "\"";
        return String.valueOf(codec.<String>decode(json.getBytes(StandardCharsets.UTF_8), String.class));
    }
}
