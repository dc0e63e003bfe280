package dev.inlay.spring.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.spring.internal.boot.InlayJacksonAutoConfiguration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.util.ClassUtils;

/** The advice of docs/state.md on changing a stored type, with the Jackson of this generation of Spring Boot. */
class ChangedTypeTests {

    private static final boolean IS_JACKSON_3 = ClassUtils.isPresent("tools.jackson.databind.json.JsonMapper", null);
    private static final String JACKSON = IS_JACKSON_3
            ? "org.springframework.boot.jackson.autoconfigure.JacksonAutoConfiguration"
            : "org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration";

    private static final byte[] STORED = "{\"items\":[\"tea\"],\"note\":\"removed since\"}".getBytes(UTF_8);

    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(
                    ClassUtils.resolveClassName(JACKSON, null), InlayJacksonAutoConfiguration.class));

    record Cart(@JsonAlias("items") List<String> products, Integer discount) {

        Cart {
            discount = discount == null ? 0 : discount;
        }
    }

    record WithPrimitive(List<String> items, int discount) {}

    @Test
    void aBoxedFieldAnAliasAndARemovedFieldReadOldValues() {
        application.run(context -> assertThat(context.getBean(JsonCodec.class).<Cart>decode(STORED, Cart.class))
                .isEqualTo(new Cart(List.of("tea"), 0)));
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(CreditCard.class))
    interface Method {}

    @JsonTypeName("Card")
    record CreditCard(long cents) implements Method {}

    @Test
    void aRenamedClassIsFoundByItsOldTypeId() {
        byte[] stored = "{\"@type\":\"Card\",\"cents\":5}".getBytes(UTF_8);

        application.run(context -> assertThat(context.getBean(JsonCodec.class).<Method>decode(stored, Method.class))
                .isEqualTo(new CreditCard(5)));
    }

    @Test
    void aNewPrimitiveInARecordFailsWithJackson3Only() {
        application.run(context -> {
            JsonCodec codec = context.getBean(JsonCodec.class);
            if (IS_JACKSON_3) {
                assertThatExceptionOfType(CodecException.class)
                        .isThrownBy(() -> codec.decode(STORED, WithPrimitive.class))
                        .withMessageContaining("discount");
            } else {
                assertReadsZero(codec);
            }
        });
    }

    @Test
    void aSettingMakesAMissingPrimitiveZero() {
        application
                .withPropertyValues("spring.jackson.deserialization.fail-on-null-for-primitives=false")
                .run(context -> assertReadsZero(context.getBean(JsonCodec.class)));
    }

    private static void assertReadsZero(JsonCodec codec) {
        assertThat(codec.<WithPrimitive>decode(STORED, WithPrimitive.class))
                .isEqualTo(new WithPrimitive(List.of("tea"), 0));
    }
}
