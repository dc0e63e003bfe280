package dev.inlay.spring.boot;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.mockito.Mockito.mock;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.module.SimpleModule;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.spring.internal.boot.InlayJacksonAutoConfiguration;
import dev.inlay.spring.internal.invoke.InvokeExchangeFactoryBean;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.util.Date;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.jackson.Jackson2ObjectMapperBuilderCustomizer;
import org.springframework.boot.autoconfigure.jackson.JacksonAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/**
 * An application without a web stack reads the JSON of both releases: 002a84f9 has written with its Jackson settings, and
 * 9b05492e without them.
 */
@ExtendWith(OutputCaptureExtension.class)
@SuppressWarnings("JavaUtilDate") // spring.jackson.date-format applies to Date only.
class StoredJsonTests {

    private static final String SNAKE_CASE = "spring.jackson.property-naming-strategy=SNAKE_CASE";
    private static final String[] SETTINGS = {
        SNAKE_CASE,
        "spring.jackson.serialization.write-dates-as-timestamps=true",
        "spring.jackson.serialization.write-date-timestamps-as-nanoseconds=false",
        "spring.jackson.deserialization.read-date-timestamps-as-nanoseconds=false",
        "spring.jackson.serialization.write-enums-using-to-string=true",
        "spring.jackson.deserialization.read-enums-using-to-string=true",
        "spring.jackson.default-property-inclusion=non_null"
    };

    /** {@link #ORDER} as release 002a84f9 has stored it with {@link #SETTINGS}. */
    private static final String WITH_SETTINGS = """
        {"customer_name":"ann","order_lines":[{"product_id":"tea","unit_count":2}],\
        "by_group":{"hotDrinks":{"product_id":"mate","unit_count":1}},\
        "created_at":1772360130123,"due_date":1772960400000,"order_status":"paid"}""";

    /** The same of release 9b05492e. */
    private static final String STANDARD = """
        {"customerName":"ann","orderLines":[{"productId":"tea","unitCount":2}],\
        "byGroup":{"hotDrinks":{"productId":"mate","unitCount":1}},\
        "createdAt":"2026-03-01T10:15:30.123Z","dueDate":"2026-03-08T09:00:00.000+00:00",\
        "orderStatus":"PAID","giftNote":null}""";

    private static final Order ORDER = new Order(
            "ann",
            List.of(new Line("tea", 2)),
            Map.of("hotDrinks", new Line("mate", 1)),
            Instant.parse("2026-03-01T10:15:30.123Z"),
            Date.from(Instant.parse("2026-03-08T09:00:00Z")),
            Status.PAID,
            null);

    enum Status {
        PAID;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    record Line(String productId, int unitCount) {}

    record Order(
            String customerName,
            List<Line> orderLines,
            Map<String, Line> byGroup,
            Instant createdAt,
            Date dueDate,
            Status orderStatus,
            @Nullable String giftNote) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Customer(@Nullable String customerName) {}

    record Times(
            @Nullable Instant at,
            @Nullable Date due,
            @Nullable LocalDate day) {}

    record Visit(@Nullable String customerName, OffsetDateTime from, OffsetDateTime to) {}

    static final class Extensible {
        public @Nullable String customerName;

        @JsonAnyGetter
        @JsonAnySetter
        final Map<String, Object> others = new HashMap<>();
    }

    static final class Money {
        public final long cents;
        public final String currencyCode;

        public Money(long cents, String currencyCode) {
            this.cents = cents;
            this.currencyCode = currencyCode;
        }
    }

    interface Renamed {
        @JsonProperty("who")
        String customerName();
    }

    /** The class path of an application that has only this starter. */
    enum Starter {
        SLIM("org.springframework.http", "org.springframework.web"),
        COMPLETE("org.springframework.web.servlet", "org.springframework.web.reactive");

        private final String first;
        private final String second;

        Starter(String first, String second) {
            this.first = first;
            this.second = second;
        }

        ApplicationContextRunner application() {
            return webApplication()
                    .withClassLoader(new FilteredClassLoader(first, second, "com.fasterxml.jackson.module.paramnames"));
        }
    }

    @ParameterizedTest
    @EnumSource
    void readsTheValuesOfBothReleasesAndWritesLikeTheLater(Starter starter, CapturedOutput output) {
        starter.application().withPropertyValues(SETTINGS).run(context -> {
            assertThat(context.getBeansOfType(ObjectMapper.class)).hasSize(starter == Starter.SLIM ? 0 : 1);
            JsonCodec codec = context.getBean(JsonCodec.class);
            assertThat(read(codec, WITH_SETTINGS, Order.class)).isEqualTo(ORDER);
            assertThat(read(codec, STANDARD, Order.class)).isEqualTo(ORDER);
            assertThat(write(codec, ORDER)).isEqualTo(STANDARD);
        });
        assertThat(output).contains("inlay.json-mapper=application");
    }

    @ParameterizedTest
    @EnumSource
    void writesWithTheSettingsOnRequest(Starter starter, CapturedOutput output) {
        run(
                starter.application().withPropertyValues(SETTINGS).withPropertyValues("inlay.json-mapper=application"),
                codec -> {
                    assertThat(read(codec, WITH_SETTINGS, Order.class)).isEqualTo(ORDER);
                    assertThat(read(codec, STANDARD, Order.class)).isEqualTo(ORDER);
                    assertThat(write(codec, ORDER)).isEqualTo(WITH_SETTINGS);
                });
        assertThat(output).doesNotContain("Inlay writes");
    }

    @ParameterizedTest
    @EnumSource
    void namesOfBothReleasesAreReadIntoClassesThatTolerateOthers(Starter starter) {
        run(starter.application().withPropertyValues(SNAKE_CASE), codec -> {
            for (String json : List.of("{\"customer_name\":\"ann\"}", "{\"customerName\":\"ann\"}")) {
                assertThat(read(codec, json, Customer.class)).isEqualTo(new Customer("ann"));
                assertThat(read(codec, json.replace("}", ",\"removed\":1}"), Customer.class))
                        .isEqualTo(new Customer("ann"));
                assertThat(read(codec, json, Extensible.class).customerName).isEqualTo("ann");
                assertThat(read(codec, json, Extensible.class).others).isEmpty();
            }
        });
    }

    @ParameterizedTest
    @EnumSource
    void millisecondsAreNotTakenForSeconds(Starter starter) {
        run(
                starter.application().withPropertyValues(SETTINGS),
                codec -> assertThat(read(codec, "{\"at\":1772360130123,\"day\":[2026,3,1]}", Times.class))
                        .isEqualTo(new Times(ORDER.createdAt(), null, LocalDate.of(2026, 3, 1))));
    }

    @ParameterizedTest
    @EnumSource
    void datesAreReadInTheirFormatAndZone(Starter starter) {
        ApplicationContextRunner application = starter.application()
                .withPropertyValues("spring.jackson.date-format=yyyy-MM-dd", "spring.jackson.time-zone=Europe/Berlin");
        run(application, codec -> {
            assertThat(read(codec, "{\"due\":\"2026-03-08\"}", Times.class).due())
                    .isEqualTo(Date.from(Instant.parse("2026-03-07T23:00:00Z")));
            assertThat(read(codec, "{\"due\":\"2026-03-08T09:00:00.000+00:00\"}", Times.class)
                            .due())
                    .isEqualTo(ORDER.dueDate());
        });
    }

    @ParameterizedTest
    @EnumSource
    void aPropertyCountsMoreThanTheFormOfOthers(Starter starter) {
        String json = """
            {"customerName":"ann","from":"2026-03-01T10:00:00+01:00","to":"2026-03-01T11:00:00+01:00"}""";
        run(
                starter.application().withPropertyValues(SNAKE_CASE, "spring.jackson.time-zone=Europe/Berlin"),
                codec -> assertThat(read(codec, json, Visit.class).customerName())
                        .isEqualTo("ann"));
    }

    @ParameterizedTest
    @EnumSource
    void valuesThatAModuleHasWrittenAreRead(Starter starter) {
        Module module = new SimpleModule().setMixInAnnotation(Customer.class, Renamed.class);
        run(starter.application().withBean(Module.class, () -> module), codec -> {
            assertThat(read(codec, "{\"who\":\"ann\"}", Customer.class)).isEqualTo(new Customer("ann"));
            assertThat(write(codec, new Customer("ann"))).isEqualTo("{\"customerName\":\"ann\"}");
        });
    }

    @ParameterizedTest
    @EnumSource
    void withoutSettingsAClassIsReadByItsConstructorAndNothingIsLogged(Starter starter, CapturedOutput output) {
        run(starter.application(), codec -> {
            assertThat(read(codec, "{\"cents\":5,\"currencyCode\":\"EUR\"}", Money.class))
                    .usingRecursiveComparison()
                    .isEqualTo(new Money(5, "EUR"));
            assertThatExceptionOfType(CodecException.class)
                    .isThrownBy(() -> read(codec, "[1]", Customer.class))
                    .withMessageContaining(Customer.class.getName());
        });
        assertThat(output).doesNotContain("Inlay writes");
    }

    @ParameterizedTest
    @EnumSource
    void aClassIsReadByItsConstructorInBothFormats(Starter starter) {
        run(starter.application().withPropertyValues(SNAKE_CASE), codec -> {
            for (String json : List.of("{\"cents\":5,\"currency_code\":\"EUR\"}", write(codec, new Money(5, "EUR")))) {
                assertThat(read(codec, json, Money.class).currencyCode).isEqualTo("EUR");
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"standard", "application"})
    void anInvalidValueFailsInsteadOfBeingSkippedByTheOtherMapper(String mapper) {
        run(
                Starter.SLIM
                        .application()
                        .withPropertyValues(SETTINGS)
                        .withPropertyValues("inlay.json-mapper=" + mapper),
                codec -> {
                    String own = write(codec, ORDER);
                    assertThatExceptionOfType(CodecException.class)
                            .isThrownBy(() -> read(codec, own.replace(":2}", ":\"two\"}"), Order.class));
                });
    }

    @Test
    void aValueThatOnlyTheSettingsCanReadMayHaveARemovedProperty() {
        run(
                Starter.SLIM.application().withPropertyValues("spring.jackson.date-format=dd.MM.yyyy"),
                codec -> assertThat(read(codec, "{\"due\":\"08.03.2026\",\"removed\":1}", Times.class)
                                .due())
                        .isEqualTo(Date.from(Instant.parse("2026-03-08T00:00:00Z"))));
    }

    @Test
    void anApplicationThatHadAMapperInBothReleasesUsesOnlyThat(CapturedOutput output) {
        ObjectMapper own = new ObjectMapper().setPropertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);
        ClassLoader slimWithSpringWeb = new FilteredClassLoader(name -> name.startsWith("org.springframework.web.")
                || name.startsWith("com.fasterxml.jackson.module.paramnames")
                || name.equals("META-INF/inlay/complete-starter"));
        for (ApplicationContextRunner application : List.of(
                webApplication().withPropertyValues(SNAKE_CASE),
                webApplication().withPropertyValues(SNAKE_CASE).withClassLoader(slimWithSpringWeb),
                Starter.COMPLETE.application().withBean("jacksonObjectMapper", ObjectMapper.class, () -> own),
                Starter.SLIM.application().withBean(ObjectMapper.class, () -> own))) {
            run(application, codec -> {
                assertThat(write(codec, new Customer("ann"))).isEqualTo("{\"customer_name\":\"ann\"}");
                assertThat(read(codec, "{\"customerName\":\"ann\"}", Customer.class))
                        .isEqualTo(new Customer(null));
            });
        }
        assertThat(output).doesNotContain("Inlay writes");
    }

    @Test
    void aCustomizerMayComeFromALibraryThatFindsSpringWebSoBothFormatsAreRead(CapturedOutput output) {
        Jackson2ObjectMapperBuilderCustomizer customizer =
                builder -> builder.propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE);

        run(
                Starter.COMPLETE.application().withBean(Jackson2ObjectMapperBuilderCustomizer.class, () -> customizer),
                codec -> {
                    assertThat(write(codec, new Customer("ann"))).isEqualTo("{\"customer_name\":\"ann\"}");
                    assertThat(read(codec, "{\"customerName\":\"ann\"}", Customer.class))
                            .isEqualTo(new Customer("ann"));
                });
        assertThat(output).contains("a bean customizes its ObjectMapper", "inlay.json-mapper=standard");
    }

    @Test
    void anApplicationWithAnInvokeExchangeInterfaceHadSpringWebAndKeepsItsFormat() {
        ApplicationContextRunner application = Starter.COMPLETE
                .application()
                .withPropertyValues(SNAKE_CASE)
                .withBean("orders", InvokeExchangeFactoryBean.class, () -> mock(), bean -> bean.setLazyInit(true));
        run(
                application,
                codec -> assertThat(write(codec, new Customer("ann"))).isEqualTo("{\"customer_name\":\"ann\"}"));
    }

    @Test
    void anUnknownNamingStrategyFailsTheStart() {
        Starter.SLIM
                .application()
                .withPropertyValues("spring.jackson.property-naming-strategy=SNAIL_CASE")
                .run(context -> assertThat(context)
                        .getFailure()
                        .rootCause()
                        .hasMessageContaining("spring.jackson.property-naming-strategy"));
    }

    private static ApplicationContextRunner webApplication() {
        return new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(JacksonAutoConfiguration.class, InlayJacksonAutoConfiguration.class));
    }

    private static void run(ApplicationContextRunner application, Consumer<JsonCodec> test) {
        application.run(context -> test.accept(context.getBean(JsonCodec.class)));
    }

    private static <T> T read(JsonCodec codec, String json, Class<T> type) {
        return Objects.requireNonNull(codec.decode(json.getBytes(UTF_8), type));
    }

    private static String write(JsonCodec codec, Object value) {
        return new String(codec.encode(value), UTF_8);
    }
}
