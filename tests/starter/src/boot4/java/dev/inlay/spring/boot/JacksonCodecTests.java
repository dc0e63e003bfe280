package dev.inlay.spring.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.spring.internal.boot.InlayJacksonAutoConfiguration;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

class JacksonCodecTests {

    record Order(int orderId, @Nullable String note) {}

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(JacksonAutoConfiguration.class, InlayJacksonAutoConfiguration.class));

    @Test
    void usesTheSettingsOfTheApplication() {
        application
                .withPropertyValues("spring.jackson.property-naming-strategy=SNAKE_CASE")
                .run(context -> {
                    JsonCodec codec = context.getBean(JsonCodec.class);
                    assertThat(new String(codec.encode(new Order(42, null)), StandardCharsets.UTF_8))
                            .contains("\"order_id\":42");
                    assertThat(codec.<Order>decode("{\"order_id\":43}".getBytes(StandardCharsets.UTF_8), Order.class))
                            .isEqualTo(new Order(43, null));
                });
    }

    @Test
    void readsStringsLongerThanTheLimitInSpringBoot40() {
        int length = 20_000_001;
        String json = "\"" + "a".repeat(length) + "\"";
        application.run(context -> assertThat(context.getBean(JsonCodec.class)
                        .<String>decode(json.getBytes(StandardCharsets.UTF_8), String.class))
                .hasSize(length));
    }
}
