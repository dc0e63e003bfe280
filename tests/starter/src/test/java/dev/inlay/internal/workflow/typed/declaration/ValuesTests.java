package dev.inlay.internal.workflow.typed.declaration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.json.CodecVariants;
import dev.inlay.internal.json.CodecVariants.Variant;
import dev.inlay.spring.BootClasses;
import dev.inlay.spring.internal.boot.InlayJacksonAutoConfiguration;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.DayOfWeek;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Date;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;

/** With the mapper of Spring Boot, so that the profile boot3 tests Jackson 2. The contexts have no runtime. */
@ExtendWith(OutputCaptureExtension.class)
class ValuesTests {

    private static final ZonedDateTime BERLIN = ZonedDateTime.parse("2031-03-01T00:30+01:00[Europe/Berlin]");
    private static final Stay STAY = new Stay(BERLIN, OffsetDateTime.parse("2031-01-01T08:00+09:00"));
    private static final JsonCodec APPLICATION = CodecVariants.of(codec(), Variant.PLAIN);
    private static final Values VALUES = new Values(APPLICATION, "shop");

    private static JsonCodec codec(String... properties) {
        List<JsonCodec> found = new ArrayList<>();
        new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(BootClasses.JACKSON, InlayJacksonAutoConfiguration.class))
                .withPropertyValues(properties)
                .run(context -> found.add(context.getBean(JsonCodec.class)));
        return found.get(0);
    }

    private static <T> T copy(JsonCodec codec, T value) {
        return codec.decode(codec.encode(value, value.getClass()), value.getClass());
    }

    record Stay(ZonedDateTime arrivalTime, OffsetDateTime paid) {}

    record Untyped(Map<String, Object> data) {}

    record Names(Set<String> names, Set<DayOfWeek> days, HashMap<String, Integer> counts) {}

    record Copied(Set<Stay> stays, Map<String, Stay> byName) {
        Copied {
            stays = Set.copyOf(stays);
            byName = Map.copyOf(byName);
        }
    }

    record Dated(Date at) {}

    record Sorted(SortedSet<String> names) {}

    sealed interface Reply<T> {}

    sealed interface Negative<T> extends Reply<T> {}

    record Accepted<T>(T value, Object fee) implements Reply<T> {}

    record Declined<T>() implements Negative<T> {}

    record Replies(List<Reply<Stay>> all, Accepted<String> first) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME)
    @JsonSubTypes(@JsonSubTypes.Type(value = Card.class, name = "card"))
    sealed interface Payment {}

    record Card(ZonedDateTime at) implements Payment {}

    record Paid(Payment payment) {}

    static final class Invoice {
        private final boolean sent;
        private final boolean isFullyPaid;

        public Invoice(boolean sent, boolean isFullyPaid) {
            this.sent = sent;
            this.isFullyPaid = isFullyPaid;
        }

        public boolean isSent() {
            return sent;
        }

        public boolean isFullyPaid() {
            return isFullyPaid;
        }
    }

    @JsonIgnoreProperties("draft")
    static class Customer {
        public String draft;
        public transient String session;

        @JsonIgnore
        public String password;

        @JsonProperty(access = JsonProperty.Access.WRITE_ONLY)
        public String pin;

        @JsonFormat(pattern = "yyyy-MM-dd HH:mm")
        public LocalDateTime seen;

        public Collection<String> roles;
        public Optional<String> nickname;
        public Date since;
        public byte[] picture;
        final Object lock = new Object();
        private List<String> notes;
        private String cached;

        public List<String> getNotes() {
            return notes == null ? List.of() : notes;
        }

        public void setNotes(List<String> notes) {
            this.notes = notes;
        }

        String describe() {
            if (cached == null) {
                cached = roles.toString();
            }
            return cached;
        }
    }

    static class Vip extends Customer {}

    record Order(List<Customer> customers) {}

    static class Fluent {
        public int id;
        String token;
    }

    record Code(@JsonValue String text, int uses) {
        @JsonCreator
        static Code of(String text) {
            return new Code(text, 0);
        }
    }

    interface Open {}

    record Closed(String text) implements Open {}

    record Holder(List<Open> all) {}

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spring.application.name=shop",
                "inlay.json-mapper=standard",
                "spring.jackson.time-zone=Asia/Tokyo",
                "spring.jackson.property-naming-strategy=SNAKE_CASE",
                "spring.jackson.deserialization.fail-on-unknown-properties=true"
            })
    void theCommonTypesArriveAsTheyWereSent(String setting) {
        Values values = new Values(codec(setting), "shop");
        BigDecimal price = new BigDecimal("19.90");
        Stay later = new Stay(BERLIN.plusMonths(4), STAY.paid());
        Names names = new Names(
                new LinkedHashSet<>(List.of("c", "a", "b")),
                new LinkedHashSet<>(List.of(DayOfWeek.FRIDAY, DayOfWeek.MONDAY)),
                new LinkedHashMap<>(new TreeMap<>(Map.of("a", 1, "b", 2)).descendingMap()));

        assertThat(List.<Object>of(
                        STAY,
                        BERLIN,
                        new Paid(new Card(BERLIN)),
                        new Copied(Set.of(STAY, later), Map.of("a", STAY, "b", later)),
                        new Untyped(Map.of(
                                "price",
                                price,
                                "rate",
                                0.5,
                                "more",
                                List.of(BigDecimal.TEN, new BigDecimal("1E+3"), 1e20, 3))),
                        new Replies(List.of(new Accepted<>(STAY, price), new Declined<>()), new Accepted<>("a", 0.5))))
                .allSatisfy(sent -> assertThat(copy(values, sent)).isEqualTo(sent));
        assertThat(copy(values, names)).hasToString(names.toString());
        assertThat(copy(values, new Invoice(true, true)).isFullyPaid()).isTrue();
    }

    @Test
    void theMapperOfTheApplicationIsUnchangedAndReadsTheAdditions() {
        Untyped price = new Untyped(Map.of("price", new BigDecimal("19.90")));

        assertThat(APPLICATION
                        .<Stay>decode(VALUES.encode(STAY, Stay.class), Stay.class)
                        .arrivalTime()
                        .toOffsetDateTime())
                .hasToString("2031-02-28T23:30Z");
        assertThat(APPLICATION
                        .<Untyped>decode(VALUES.encode(price, Untyped.class), Untyped.class)
                        .data())
                .containsEntry("price", 19.9);
        assertThat(VALUES.resultsTo("other").encode(STAY, Stay.class))
                .asString(UTF_8)
                .doesNotContain("Berlin");
    }

    @Test
    void aValueThatArrivesIsWrittenAsTheMapperWritesIt() {
        Customer customer = new Customer();
        customer.draft = customer.session = customer.password = customer.pin = "left out";
        customer.seen = BERLIN.toLocalDateTime().plusSeconds(1);
        customer.roles = Set.of("a", "b");
        customer.since = new Timestamp(1234);
        customer.picture = new byte[] {1};
        customer.describe();

        assertThat(List.<Object>of(
                        new Order(Arrays.asList(customer, customer, null)),
                        new Code("a", 2),
                        new Accepted<>("a", 1),
                        BigDecimal.TEN,
                        STAY.paid()))
                .allSatisfy(
                        sent -> assertThat(VALUES.encode(sent, sent.getClass())).isEqualTo(APPLICATION.encode(sent)));
    }

    static Stream<Arguments> losses() {
        Fluent fluent = new Fluent();
        fluent.token = "secret";
        return Stream.of(
                Arguments.of(fluent, "Fluent.token arrives as null"),
                Arguments.of(
                        new Dated(Timestamp.valueOf("2031-03-01 00:30:00.123456")),
                        "Dated.at is sent as Timestamp, and arrives as Date"),
                Arguments.of(
                        new Untyped(Map.of("secret", 5L)), "Untyped.data[] is sent as Long, and arrives as Integer"),
                Arguments.of(
                        new Untyped(Map.of("a", new Closed("secret"))),
                        "is sent as Closed, and arrives as LinkedHashMap"),
                Arguments.of(
                        new Order(List.of(new Vip())), "Order.customers[] is sent as Vip, and arrives as Customer"),
                Arguments.of(
                        new Sorted(new TreeSet<>(Set.of("a", "secret")).descendingSet()),
                        "Sorted.names[] arrives with another value"),
                Arguments.of(new Holder(List.of(new Closed("secret"))), "Holder cannot be read"));
    }

    @ParameterizedTest
    @MethodSource("losses")
    void aLossIsRefusedOrLoggedOnceWithItsPathAndWithoutData(Object sent, String text, CapturedOutput log) {
        assertThatThrownBy(() -> VALUES.encode(sent, sent.getClass()))
                .isInstanceOf(CodecException.class)
                .hasMessageContaining(text)
                .hasMessageNotContaining("secret");

        assertThatThrownBy(() -> VALUES.resultsTo("shop").encode(sent, sent.getClass()))
                .hasMessageContaining(text);
        Values replay = new Values(APPLICATION, "shop");
        assertThat(replay.encode(sent, sent.getClass(), Values.Use.STORED))
                .isEqualTo(replay.encode(sent, sent.getClass(), Values.Use.STORED))
                .isEqualTo(APPLICATION.encode(sent));
        assertThat(log.getAll()).containsOnlyOnce(text).doesNotContain("secret");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"{}", "1", "{\"@subtype\":\"Closed\"}", "{\"@subtype\":\"Negative\"}", "{\"@subtype\":[1]}"})
    void onlyAPermittedClassIsCreated(String json) {
        assertThatThrownBy(() -> VALUES.decode(json.getBytes(UTF_8), Reply.class))
                .hasMessageContaining("one class that Reply permits");
    }

    @Test
    void aValueThatCanBeWrittenOnlyOnceKeepsItsElements() {
        byte[] json = VALUES.encode(List.of(1).iterator(), Object.class, Values.Use.STORED);

        assertThat(json).asString(UTF_8).isEqualTo("[1]");
    }

    interface Generic<T> {
        T inherited(List<? extends T> all, T[] more);
    }

    interface Methods extends Generic<Stay> {
        Reply<Stay> readable(
                Paid paid,
                Invoice invoice,
                Code code,
                Untyped untyped,
                ZoneId zone,
                Number number,
                CharSequence text,
                List<?> any,
                Set<DayOfWeek> days,
                Replies replies);

        Open open();

        void nested(Map<String, Holder> holders);

        void keys(Map<Stay, String> byStay);

        <V> void variable(List<V> all);
    }

    @Test
    void theTypesThatCannotBeReadAreFoundInSignatures() {
        assertThat(Stream.of(Methods.class.getMethods())
                        .filter(method -> SignatureCheck.problems(Signature.of(Methods.class, method), true, VALUES)
                                .findAny()
                                .isPresent())
                        .map(Method::getName))
                .containsExactlyInAnyOrder("open", "nested", "keys", "variable");
    }

    @Test
    void anInheritedMethodHasTheTypesOfItsSubclass() {
        Signature signature = Signature.of(Methods.class, Generic.class.getMethods()[0]);
        Object[] sent = {List.of(STAY), new Stay[] {STAY}};

        assertThat(signature.readArguments(signature.writeArguments(sent, VALUES), VALUES))
                .isEqualTo(sent);
        assertThat(signature.readResult(signature.writeResult(STAY, VALUES), VALUES))
                .isEqualTo(STAY);
    }

    @Test
    void otherBuildingBlocksKeepOffsets() {
        JsonCodec codec = codec();

        assertThat(codec.encode(STAY)).isEqualTo(APPLICATION.encode(STAY));
        assertThat(copy(codec, STAY)).isEqualTo(new Stay(BERLIN.withFixedOffsetZone(), STAY.paid()));
    }
}
