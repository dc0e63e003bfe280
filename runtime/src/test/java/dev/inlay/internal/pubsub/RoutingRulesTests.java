package dev.inlay.internal.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class RoutingRulesTests {

    private static final List<String> VALUES = """
            absent
            null
            true
            false
            0
            1
            1.0
            1.5
            -2
            1e3
            ""
            "1"
            "abc"
            "é😀"
            "2024-01-02T03:04:05Z"
            []
            [1,"a"]
            [1.0,2]
            [null]
            {}
            {"a":1}
            {"a":null}
            """.lines().toList();

    /**
     * The results of cel-go 0.20.1, set up as in Dapr, with a column for each of the values as {@code event.data.x}: {@code T} is true,
     * {@code -} false and {@code E} an error.
     */
    private static final String RESULTS = """
            EET-EEEEEEEEEEEEEEEEEE event.data.x
            EE-TEEEEEEEEEEEEEEEEEE !event.data.x
            E-T------------------- event.data.x == true
            ET-TTTTTTTTTTTTTTTTTTT event.data.x != true
            ET-------------------- event.data.x == null
            E-TTTTTTTTTTTTTTTTTTTT event.data.x != null
            E----TT--------------- event.data.x == 1
            ETTTT--TTTTTTTTTTTTTTT event.data.x != 1
            E----TT--------------- 1 == event.data.x
            E----TT--------------- event.data.x == 1.0
            E----TT--------------- event.data.x == 1u
            E--------T------------ event.data.x == 1000
            E----------T---------- event.data.x == "1"
            ETTTTTTTTTTT-TTTTTTTTT event.data.x != "abc"
            E--------------T------ event.data.x == []
            E----------------T---- event.data.x == [1, 2]
            ETTTTTTTTTTTTTTTT-TTTT event.data.x != [1, 2]
            E---------------T----- event.data.x == [1, "a"]
            E------------------T-- event.data.x == {}
            E-------------------T- event.data.x == {"a": 1}
            E--------------------T event.data.x == {"a": null}
            ETTTTTTTTTTTTTTTTTTTTT event.data.x == event.data.x
            EEEE---T-TEEEEEEEEEEEE event.data.x > 1
            EEEE-TTT-TEEEEEEEEEEEE event.data.x >= 1
            EEEET---T-EEEEEEEEEEEE event.data.x < 1
            EEEETTT-T-EEEEEEEEEEEE event.data.x <= 1.0
            EEEE---T-TEEEEEEEEEEEE event.data.x > 1.2
            EEEE---T-TEEEEEEEEEEEE 1 < event.data.x
            EEEE-TTT-TEEEEEEEEEEEE event.data.x > 0u
            EEEEEEEEEE--TT-EEEEEEE event.data.x > "a"
            EET-EEEEEEEEEEEEEEEEEE event.data.x > false
            EEEE-TT---EEEEEEEEEEEE event.data.x + 1.0 == 2.0
            EEEE---T-TEEEEEEEEEEEE event.data.x * 2.0 > 2.5
            EEEE-TT---EEEEEEEEEEEE event.data.x / 2.0 == 0.5
            EEEE----T-EEEEEEEEEEEE -event.data.x == 2
            EEEEEEEEEE--T--EEEEEEE event.data.x + "d" == "abcd"
            EEEEEEEEEEEEEEE-TT-EEE size(event.data.x + [1]) == 3
            EET-EEEEEEEEEEEEEEEEEE event.data.x && true
            ---------------------- event.data.x && false
            TTTTTTTTTTTTTTTTTTTTTT event.data.x || true
            EET-EEEEEEEEEEEEEEEEEE event.data.x || false
            EET-EEEEEEEEEEEEEEEEEE event.data.x ? true : false
            TTTTTTTTTTTTTTTTTTTTTT event.data.x == 1 || event.type == "a"
            ---------------------- event.data.x > 1 && event.type == "b"
            -TTTTTTTTTTTTTTTTTTTTT has(event.data.x)
            --T------------------- has(event.data.x) && event.data.x == true
            E--------------EEEE-TT has(event.data.x.a)
            -TTTTTTTTTTTTTTTTTTTTT "x" in event.data
            E----TT--------------- event.data.x in [1, 2]
            ET-----T----T--------- event.data.x in [1.5, "abc", null]
            E----------TT--------- event.data.x in ["abc", "1"]
            E-----------T--------- event.data.x in {"abc": 1}
            EEEEEEEEEEEEEEE-TT---- 1 in event.data.x
            EEEEEEEEEEEEEEE-T---TT "a" in event.data.x
            EEEEEEEEEEEEEEE---T--- null in event.data.x
            EEEEEEEEEEEEEEEEEEEET- event.data.x.a == 1
            EEEEEEEEEEEEEEEEEEEE-T event.data.x.a == null
            EEEEEEEEEEEEEEEEEEEET- event.data.x["a"] == 1
            EEEEEEEEEEEEEEEETT-EEE event.data.x[0] == 1
            EEEEEEEEEEEEEEEE--TEEE event.data.x[0] == null
            EEEE-TTEEEEEEEEEEEEEEE [5, 6][event.data.x] == 6
            EEEEEEEEEE---T--TT---- size(event.data.x) == 2
            EEEEEEEEEE-TTTT-TTT-TT event.data.x.size() > 0
            EEEEEEEEEE--T--EEEEEEE event.data.x.startsWith("a")
            EEEEEEEEEE--T--EEEEEEE event.data.x.endsWith("c")
            EEEEEEEEEE--T--EEEEEEE event.data.x.contains("b")
            EEEEEEEEEE--T--EEEEEEE event.data.x.matches("^[a-c]+$")
            EEEEEEEEEE--T--EEEEEEE event.data.x.matches("b")
            EEEEEEEEEEEEEEE-TT---- event.data.x.exists(e, e == 1)
            EEEEEEEEEEEEEEE-T---TT event.data.x.exists(e, e == "a")
            EEEEEEEEEEEEEEETETETEE event.data.x.all(e, e > 0)
            EEEEEEEEEEEEEEE--T---- event.data.x.exists_one(e, e == 2)
            EEEEEEEEEEEEEEE-TT---- event.data.x.filter(e, e == 1).size() == 1
            EEEEEEEEEEEEEEEETT-E-- event.data.x.map(e, e)[0] == 1
            EEEE-TTT--ETEEEEEEEEEE int(event.data.x) == 1
            EEEET---TTE-EEEEEEEEEE int(event.data.x) % 2 == 0
            EEEE-TTTE-ETEEEEEEEEEE uint(event.data.x) == 1u
            EEEE-TT---ETEEEEEEEEEE double(event.data.x) == 1.0
            EE---TT----T---EEEEEEE string(event.data.x) == "1"
            EE-----T-------EEEEEEE string(event.data.x) == "1.5"
            EE-------T-----EEEEEEE string(event.data.x) == "1000"
            EET------------EEEEEEE string(event.data.x) == "true"
            EET-EEEEEEETEEEEEEEEEE bool(event.data.x)
            EEEEEEEEEE--T--EEEEEEE bytes(event.data.x) == b"abc"
            E---TTTTTT------------ type(event.data.x) == double
            E--------------------- type(event.data.x) == int
            E---------TTTTT------- type(event.data.x) == string
            E--------------TTTT--- type(event.data.x) == list
            E------------------TTT type(event.data.x) == map
            ET-------------------- type(event.data.x) == null_type
            EEEEEEEEEEEEEETEEEEEEE timestamp(event.data.x) > timestamp("2024-01-01T00:00:00Z")
            EEEEEEEEEEEEEETEEEEEEE timestamp(event.data.x).getFullYear() == 2024
            -TTTTTTTTTTTTTTTTTTTTT event["data"].size() == 1
            """;

    private static RoutingRules rules(String... matches) {
        return new RoutingRules(Arrays.stream(matches)
                .map(match -> new Subscription.Route(match, match.isEmpty() ? "rest" : match))
                .toList());
    }

    private static @Nullable String path(RoutingRules rules, String value, boolean skipsFailures) {
        String data = value.equals("absent") ? "{}" : "{\"x\":" + value + "}";
        return rules.path(() -> ("{\"type\":\"a\",\"data\":" + data + "}").getBytes(UTF_8), skipsFailures);
    }

    private static String results(String expression, Stream<String> values) {
        RoutingRules rules = rules(expression);
        return values.map(value -> {
                    try {
                        return path(rules, value, false) == null ? "-" : "T";
                    } catch (IllegalArgumentException e) {
                        return "E";
                    }
                })
                .collect(Collectors.joining());
    }

    @Test
    void expressions_have_the_results_that_they_have_in_dapr() {
        assertThat(RESULTS.lines()).allSatisfy(row -> {
            String expression = row.substring(VALUES.size() + 1);
            assertThat(results(expression, VALUES.stream()) + " " + expression).isEqualTo(row);
        });
    }

    @Test
    void whole_numbers_can_also_be_used_as_integers_and_keep_all_their_digits() {
        assertThat(results("event.data.x + 1 == 2", Stream.of("1", "2", "null")))
                .isEqualTo("T-E");
        assertThat(results("event.data.x % 2 == 0", Stream.of("4", "5", "\"4\"")))
                .isEqualTo("T-E");
        assertThat(results("event.data.x / 2 == 1", Stream.of("3", "4"))).isEqualTo("T-");
        assertThat(results("event.data.x == 9007199254740993", Stream.of("9007199254740993", "9007199254740994")))
                .isEqualTo("T-");
        assertThat(results("string(event.data.x) == '12345678'", Stream.of("12345678")))
                .isEqualTo("T");
    }

    @Test
    void a_rule_that_fails_can_leave_the_event_to_the_next_route() {
        RoutingRules rules = rules("event.data.x > 1", "event.data.x == 'a'", "");

        assertThat(path(rules, "\"a\"", true)).isEqualTo("event.data.x == 'a'");
        assertThat(path(rules, "absent", true)).isEqualTo("rest");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> path(rules("event.data.x > 1"), "absent", true))
                .withMessageContaining("routing rule 'event.data.x > 1'");
    }

    @Test
    void an_expression_that_cannot_be_true_is_rejected() {
        for (String invalid : List.of("1 + 1", "'a'", "order.rush", "has(event)", "event.type = 1")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> RoutingRules.parse(invalid))
                    .withMessageContaining(invalid);
        }
    }

    @Test
    void only_the_fields_that_a_rule_refers_to_are_decoded_and_these_have_a_limit() {
        String large = "{\"rush\":true,\"items\":[" + "{},".repeat(250_000) + "{}]}";

        assertThat(path(rules("event.data.x.rush && has(event.data.x.items)"), large, false))
                .isNotNull();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> path(rules("size(event.data.x.items) > 0", ""), large, true))
                .withMessageContaining("more than 250000 values");
    }
}
