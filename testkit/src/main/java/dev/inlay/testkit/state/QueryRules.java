package dev.inlay.testkit.state;

import static dev.inlay.testkit.state.StoreUnderTest.json;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.And;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Filter;
import dev.inlay.state.StateQuery.In;
import dev.inlay.state.StateQuery.Operator;
import dev.inlay.state.StateQuery.Or;
import dev.inlay.state.StateQuery.Sort;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreSet;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Values are found by their content ({@link StateFeature#QUERY_API}). If a store needs an index, its test creates one
 * for the text {@code city} and the number {@code age}.
 */
interface QueryRules extends StateRules {

    @Test
    default void values_are_found_by_their_content() {
        underTest().requires(StateFeature.QUERY_API);
        writePeople();
        assertThat(keys(new Compare(Operator.EQ, "city", "Bern"))).containsExactlyInAnyOrder("app||ann", "app||cid");
        assertThat(keys(new In("city", List.of("Rome", "Oslo")))).containsExactlyInAnyOrder("app||bob", "app||dee");
        assertThat(keys(new Compare(Operator.GT, "age", 30))).containsExactlyInAnyOrder("app||cid", "app||dee");
        assertThat(keys(new Compare(Operator.LTE, "age", 30))).containsExactlyInAnyOrder("app||ann", "app||bob");
    }

    @Test
    default void conditions_are_combined() {
        underTest().requires(StateFeature.QUERY_API);
        writePeople();
        Filter bern = new Compare(Operator.EQ, "city", "Bern");
        Filter old = new Compare(Operator.GTE, "age", 40);
        assertThat(keys(new And(List.of(bern, old)))).containsExactly("app||cid");
        assertThat(keys(new Or(List.of(bern, old)))).containsExactlyInAnyOrder("app||ann", "app||cid", "app||dee");
    }

    @Test
    default void pages_follow_each_other_in_order() {
        underTest().requires(StateFeature.QUERY_API);
        writePeople();
        List<String> found = new ArrayList<>();
        String token = null;
        for (int page = 0; page < 3; page++) {
            StateQueryResult result = query(null, List.of(new Sort("age", true)), 3, token);
            result.items().stream().map(StoreGetResult::key).forEach(found::add);
            token = result.token();
            if (token == null) {
                break;
            }
        }
        assertThat(found).containsExactly("app||dee", "app||cid", "app||bob", "app||ann");
    }

    @Test
    default void timestamps_are_compared_and_sorted_by_time() {
        underTest().requires(StateFeature.QUERY_API);
        List<String> seconds = List.of("00", "01", "01.000000001", "01.25", "01.500", "01.500500", "02.000");
        List<String> all = new ArrayList<>();
        for (String second : seconds) {
            // The keys have the opposite order. The field is the one for which stores have an index of texts.
            String name = "t" + (seconds.size() - all.size());
            writePerson(name, "2025-03-01T10:00:" + second + "Z", 1);
            all.add("app||" + name);
        }
        for (int i = 0; i < all.size(); i++) {
            String text = "2025-03-01T10:00:" + seconds.get(i) + "Z";
            Instant time = Instant.parse(text);
            assertThat(keys(new Compare(Operator.LT, "city", time))).hasSameElementsAs(all.subList(0, i));
            assertThat(keys(new Compare(Operator.LTE, "city", text))).hasSameElementsAs(all.subList(0, i + 1));
            assertThat(keys(new Compare(Operator.GT, "city", text))).hasSameElementsAs(all.subList(i + 1, all.size()));
            assertThat(keys(new Compare(Operator.GTE, "city", time))).hasSameElementsAs(all.subList(i, all.size()));
        }
        assertThat(keys(new Compare(Operator.EQ, "city", Instant.parse("2025-03-01T10:00:01Z"))))
                .containsExactly(all.get(1));
        List<Sort> ascending = List.of(new Sort("city", false));
        StateQueryResult first = query(null, ascending, 3, null);
        assertThat(first.items()).map(StoreGetResult::key).isEqualTo(all.subList(0, 3));
        assertThat(query(null, ascending, 3, first.token()).items())
                .map(StoreGetResult::key)
                .isEqualTo(all.subList(3, 6));
        assertThat(query(null, List.of(new Sort("city", true)), 2, null).items())
                .map(StoreGetResult::key)
                .containsExactly(all.get(6), all.get(5));
    }

    @Test
    default void timestamps_are_sorted_by_time_across_pages_that_end_within_a_second() {
        underTest().requires(StateFeature.QUERY_API);
        List<String> all = new ArrayList<>();
        for (int age = 1; age <= 2; age++) {
            for (String second : List.of("00", "00.1", "00.12", "00.123", "01", "01.5", "02")) {
                String name = "t" + (99 - all.size());
                writePerson(name, "2025-03-01T10:00:" + second + "Z", age);
                all.add("app||" + name);
            }
        }

        assertThat(pagesOfTwo(List.of(new Sort("age", false), new Sort("city", false))))
                .isEqualTo(all);
        Collections.reverse(all);
        assertThat(pagesOfTwo(List.of(new Sort("age", true), new Sort("city", true))))
                .isEqualTo(all);
    }

    @Test
    default void pages_have_each_value_once_if_times_with_and_without_an_offset_share_a_second() {
        underTest().requires(StateFeature.QUERY_API);
        List<String> all = new ArrayList<>();
        for (String second : List.of("00Z", "00.1+00:00", "00.2+00:00", "00.3", "00.4+00:00", "00.5Z[UTC]", "01Z")) {
            String name = "t" + all.size();
            writePerson(name, "2025-03-01T10:00:" + second, 1);
            all.add("app||" + name);
        }

        assertThat(pagesOfTwo(List.of(new Sort("city", false)))).containsExactlyInAnyOrderElementsOf(all);
        assertThat(pagesOfTwo(List.of(new Sort("city", true)))).containsExactlyInAnyOrderElementsOf(all);
    }

    private List<String> pagesOfTwo(List<Sort> sort) {
        List<String> found = new ArrayList<>();
        String token = null;
        do {
            StateQueryResult page = query(null, sort, 2, token);
            page.items().forEach(item -> found.add(item.key()));
            token = page.items().isEmpty() ? null : page.token();
        } while (token != null && found.size() < 100);
        return found;
    }

    private void writePeople() {
        writePerson("ann", "Bern", 20);
        writePerson("bob", "Rome", 30);
        writePerson("cid", "Bern", 40);
        writePerson("dee", "Oslo", 50);
    }

    private void writePerson(String name, String city, int age) {
        underTest()
                .apply(new StoreSet(
                        "app||" + name,
                        json(Map.of("city", city, "age", age)),
                        null,
                        Concurrency.UNSPECIFIED,
                        Consistency.UNSPECIFIED,
                        null,
                        underTest().kit().queryMetadata()));
    }

    private List<String> keys(Filter filter) {
        return query(filter, List.of(), 0, null).items().stream()
                .map(StoreGetResult::key)
                .toList();
    }

    private StateQueryResult query(@Nullable Filter filter, List<Sort> sort, int limit, @Nullable String token) {
        return underTest()
                .store()
                .query(new StateQuery(
                        filter, sort, limit, token, underTest().kit().queryMetadata()))
                .blockOptional(Calls.TIMEOUT)
                .orElseThrow();
    }
}
