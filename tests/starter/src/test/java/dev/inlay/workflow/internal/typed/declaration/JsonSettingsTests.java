package dev.inlay.workflow.internal.typed.declaration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.json.CodecVariants;
import dev.inlay.internal.json.CodecVariants.Variant;
import dev.inlay.internal.workflow.typed.declaration.Values;
import dev.inlay.internal.workflow.typed.declaration.Values.Use;
import dev.inlay.spring.internal.boot.RestMapper;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The settings of a REST API neither change nor fail a value of a workflow or task. The profile boot3 tests Jackson 2. */
class JsonSettingsTests {

    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2031-03-01T00:30:05.123456+01:00[Europe/Berlin]");
    private static final LocalDateTime NOW = BERLIN.toLocalDateTime();
    private static final DateTimeFormatter SECONDS = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    enum Status {
        OPEN,
        PAID;

        @Override
        public String toString() {
            return "is " + ordinal();
        }
    }

    record Times(
            LocalDateTime paidAt,
            Instant sentAt,
            OffsetDateTime dueAt,
            ZonedDateTime leavesAt,
            LocalDate day,
            Duration delay,
            Date since,
            Timestamp storedAt) {}

    record Amounts(
            long orderId,
            Long customerId,
            BigDecimal price,
            double rate,
            int count,
            boolean flag,
            Map<String, Object> extras) {}

    record Gaps(
            @Nullable String note,
            String blank,
            String padded,
            List<String> none,
            List<String> one,
            Optional<String> nickname,
            @Nullable Integer limit,
            Integer zero) {}

    @JsonInclude(Include.NON_EMPTY)
    record Sparse(List<String> none) {}

    /** The first pattern cannot be read as its type, and the second cannot be written without a zone. */
    record Annotated(
            @JsonFormat(pattern = "yyyy-MM-dd") LocalDateTime day,
            @JsonFormat(pattern = "yyyy-MM-dd HH:mm") Instant minute) {}

    record Computed(int net, Status status) {
        public int getGross() {
            return net * 2;
        }
    }

    sealed interface Reply {}

    record Charged(LocalDateTime paidAt) implements Reply {}

    private record Sample(@Nullable Object value, Type type) {

        static Sample of(Object value) {
            return new Sample(value, value.getClass());
        }
    }

    private static final List<Sample> SAMPLES = List.of(
            Sample.of(new Times(
                    NOW,
                    BERLIN.toInstant(),
                    BERLIN.toOffsetDateTime(),
                    BERLIN,
                    NOW.toLocalDate(),
                    Duration.ofNanos(1_500_000_001),
                    Date.from(BERLIN.toInstant()),
                    Timestamp.from(BERLIN.toInstant()))),
            Sample.of(new Amounts(
                    Long.MAX_VALUE,
                    5L,
                    new BigDecimal("19.999"),
                    0.125,
                    0,
                    false,
                    Map.of("count", 1, "rate", 0.5, "id", Long.MAX_VALUE))),
            Sample.of(new Gaps(null, "", " a ", List.of(), List.of("a"), Optional.empty(), null, 0)),
            Sample.of(new Sparse(List.of())),
            Sample.of(new Annotated(NOW, BERLIN.toInstant())),
            Sample.of(new Computed(3, Status.PAID)),
            Sample.of(NOW),
            Sample.of(Status.PAID),
            Sample.of(new BigDecimal("0.005")),
            Sample.of("text"),
            new Sample(Long.MAX_VALUE, long.class),
            new Sample(3, int.class),
            new Sample(true, boolean.class),
            new Sample(null, String.class),
            new Sample(null, Computed.class),
            new Sample(new Charged(NOW), Reply.class),
            new Sample(List.of(new Charged(NOW)), new TypeRef<List<Charged>>() {}.type()),
            new Sample(Map.of(Status.PAID, NOW), new TypeRef<Map<Status, LocalDateTime>>() {}.type()));

    private static RestMapper inSeconds(RestMapper mapper) {
        return mapper.writes(LocalDateTime.class, SECONDS::format)
                .reads(LocalDateTime.class, text -> LocalDateTime.parse(text, SECONDS));
    }

    private static Named<UnaryOperator<RestMapper>> row(String name, UnaryOperator<RestMapper> settings) {
        return named(name, settings);
    }

    /** @param features names, with a minus before those that are off */
    private static Named<UnaryOperator<RestMapper>> row(String features) {
        return named(features, mapper -> {
            Stream.of(features.split(" ")).forEach(each -> mapper.set(each.replace("-", ""), !each.startsWith("-")));
            return mapper;
        });
    }

    static Stream<Named<UnaryOperator<RestMapper>>> settings() {
        return Stream.of(
                row("none", mapper -> mapper),
                row("date-format", mapper -> mapper.dateFormat("yyyy-MM-dd HH:mm:ss")),
                row("time-zone", mapper -> mapper.timeZone("Asia/Tokyo").dateFormat("dd.MM.yyyy")),
                row("WRITE_DATES_AS_TIMESTAMPS WRITE_DURATIONS_AS_TIMESTAMPS"),
                row("WRITE_DATES_AS_TIMESTAMPS WRITE_DURATIONS_AS_TIMESTAMPS -WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS"),
                row(
                        "WRITE_DATES_AS_TIMESTAMPS -WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS -READ_DATE_TIMESTAMPS_AS_NANOSECONDS"),
                row("times in seconds", JsonSettingsTests::inSeconds),
                row("times that are only written", mapper -> mapper.writes(LocalDateTime.class, SECONDS::format)),
                row(
                        "longs as text",
                        mapper -> mapper.writes(Long.class, String::valueOf).writes(long.class, String::valueOf)),
                row(
                        "decimals as rounded text",
                        mapper -> mapper.writes(
                                BigDecimal.class,
                                price -> price.setScale(2, RoundingMode.HALF_UP).toPlainString())),
                row("trimmed texts", mapper -> mapper.reads(String.class, String::trim)),
                row("null as an empty text", mapper -> mapper.writesNullAs("")),
                row("snake case", mapper -> inSeconds(mapper).snakeCase()),
                row(
                        "non_null",
                        mapper -> mapper.include(Include.NON_NULL).set("FAIL_ON_MISSING_CREATOR_PROPERTIES", true)),
                row("non_empty", mapper -> mapper.include(Include.NON_EMPTY)),
                row(
                        "non_default",
                        mapper -> mapper.include(Include.NON_DEFAULT).set("FAIL_ON_NULL_FOR_PRIMITIVES", true)),
                row(
                        "fields instead of getters",
                        mapper -> mapper.visibility(PropertyAccessor.FIELD, Visibility.ANY)
                                .visibility(PropertyAccessor.GETTER, Visibility.NONE)
                                .visibility(PropertyAccessor.IS_GETTER, Visibility.NONE)),
                row(
                        "only fields",
                        mapper -> mapper.visibility(PropertyAccessor.ALL, Visibility.NONE)
                                .visibility(PropertyAccessor.FIELD, Visibility.ANY)),
                row("WRAP_ROOT_VALUE"),
                row("UNWRAP_ROOT_VALUE"),
                row("WRAP_ROOT_VALUE UNWRAP_ROOT_VALUE"),
                row("FAIL_ON_UNKNOWN_PROPERTIES FAIL_ON_NULL_CREATOR_PROPERTIES FAIL_ON_TRAILING_TOKENS"),
                row("WRITE_ENUMS_USING_TO_STRING -READ_ENUMS_USING_TO_STRING"),
                row("-WRITE_ENUMS_USING_TO_STRING READ_ENUMS_USING_TO_STRING READ_UNKNOWN_ENUM_VALUES_AS_NULL"),
                row("WRITE_ENUMS_USING_INDEX FAIL_ON_NUMBERS_FOR_ENUMS"),
                row("INDENT_OUTPUT ORDER_MAP_ENTRIES_BY_KEYS SORT_PROPERTIES_ALPHABETICALLY"),
                row("USE_BIG_DECIMAL_FOR_FLOATS USE_LONG_FOR_INTS"),
                row("WRITE_NUMBERS_AS_STRINGS"),
                row("WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED -WRITE_EMPTY_JSON_ARRAYS"),
                row(
                        "ACCEPT_SINGLE_VALUE_AS_ARRAY ACCEPT_EMPTY_STRING_AS_NULL_OBJECT ACCEPT_CASE_INSENSITIVE_PROPERTIES"));
    }

    /** Tasks have the codec of {@link Values#strict}, and write as the arguments of workflows are written. */
    @ParameterizedTest
    @MethodSource("settings")
    void aValueArrivesAsItWasSentAndNoEarlierReleaseMisreadsIt(UnaryOperator<RestMapper> settings) {
        JsonCodec application = settings.apply(new RestMapper()).codec();
        Values values = new Values(application, "shop");
        JsonCodec released = CodecVariants.of(application, Variant.EXACT);

        assertThat(SAMPLES).allSatisfy(sample -> {
            byte[] json = values.encode(sample.value(), sample.type());

            assertThat(values.<Object>decode(json, sample.type())).isEqualTo(sample.value());
            assertThat(values.resultsTo("").encode(sample.value(), sample.type()))
                    .isEqualTo(json);
            if (isNeutral(json)) {
                assertThatThrownBy(() -> released.decode(json, sample.type())).isInstanceOf(RuntimeException.class);
            } else {
                assertThat(released.<Object>decode(json, sample.type())).isEqualTo(sample.value());
            }
        });
    }

    private static boolean isNeutral(byte[] json) {
        return new String(json, UTF_8).startsWith("[\"@neutral\"");
    }

    @Test
    void theNeutralFormKeepsTheNamesOfTheMapper() {
        JsonCodec tasks = Values.ofTasks(inSeconds(new RestMapper()).snakeCase().codec());

        assertThat(tasks.encode(new Charged(NOW.withNano(0)), Charged.class))
                .asString(UTF_8)
                .isEqualTo("{\"paid_at\":\"2031-03-01 00:30:05\"}");
        assertThat(tasks.encode(new Charged(NOW), Charged.class))
                .asString(UTF_8)
                .isEqualTo(
                        "[\"@neutral\",{\"value\":{\"paid_at\":\"2031-03-01T00:30:05.123456\",\"@subtype\":\"Charged\"}}]");
    }

    @Test
    void whatOthersCouldReadKeepsTheFormatOfTheMapper() {
        JsonCodec application = inSeconds(new RestMapper()).codec();
        Values values = new Values(application, "shop");

        assertThat(List.of(
                        values.encode(NOW, LocalDateTime.class, Use.OUTPUT),
                        values.resultsTo("other").encode(NOW, LocalDateTime.class)))
                .containsOnly(application.encode(NOW));
    }

    @Test
    void aValueThatCouldNotBeReadAtAllArrives() {
        Values values = new Values(
                new RestMapper().writes(LocalDateTime.class, SECONDS::format).codec(), "shop");

        assertThat(values.<Object>decode(values.encode(NOW, LocalDateTime.class), LocalDateTime.class))
                .isEqualTo(NOW);
    }

    @Test
    void dataThatLooksLikeTheNeutralFormStaysWhatItIs() {
        JsonCodec tasks = Values.ofTasks(new RestMapper().codec());
        List<Object> sent = List.of("@neutral", Map.of("value", 1));

        assertThat(tasks.<Object>decode(tasks.encode(sent, List.class), List.class))
                .isEqualTo(sent);
        assertThatThrownBy(() -> tasks.encode(5L, Object.class)).hasMessageContaining("is sent as Long");
    }

    record Pin(String digits) {}

    record Login(String user, String password) {}

    record Visit(LocalDateTime at, Pin pin, Login login) {}

    @JsonIgnoreProperties("password")
    interface WithoutPassword {}

    @Test
    void whatTheMapperHidesIsNotStored() {
        RestMapper mapper = inSeconds(new RestMapper())
                .writes(Pin.class, pin -> "***")
                .reads(Pin.class, Pin::new)
                .mixIn(Login.class, WithoutPassword.class);

        assertThat(Values.ofTasks(mapper.codec())
                        .encode(new Visit(NOW, new Pin("secret"), new Login("ada", "secret")), Visit.class))
                .asString(UTF_8)
                .contains(NOW.toString())
                .doesNotContain("secret");
    }

    @Test
    void aLossThatRemainsRefusesANewValueButNoStoredOne() {
        JsonCodec application = new RestMapper()
                .writes(String.class, text -> text.replace("<", "&lt;"))
                .codec();
        Values values = new Values(application, "shop");
        Pin sent = new Pin("<");

        assertThatThrownBy(() -> values.encode(sent, Pin.class))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining("Pin.digits arrives with another value");
        assertThat(values.encode(sent, Pin.class, Use.STORED)).isEqualTo(application.encode(sent));
    }
}
