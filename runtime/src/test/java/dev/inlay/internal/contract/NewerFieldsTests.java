package dev.inlay.internal.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.inlay.codec.JsonCodec;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An old version changes a value whose field {@code n} it does not know. */
class NewerFieldsTests {

    record Line(int a) implements Comparable<Line> {

        @Override
        public int compareTo(Line other) {
            return Integer.compare(a, other.a);
        }
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "t")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Card.class, name = "c"),
        @JsonSubTypes.Type(value = Cash.class, name = "m")
    })
    interface Payment {}

    record Card(int a) implements Payment {}

    record Cash(int a) implements Payment {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Cart(Integer a, Line one, List<Line> list, SortedSet<Line> set, Map<String, Line> map, Payment pay) {}

    record NewLine(int a, int n) {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "t")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = NewCard.class, name = "c"),
        @JsonSubTypes.Type(value = NewCash.class, name = "m")
    })
    interface NewPayment {}

    record NewCard(int a, int n) implements NewPayment {}

    record NewCash(int a) implements NewPayment {}

    record NewCart(
            Integer a,
            Object n,
            NewLine one,
            List<NewLine> list,
            List<NewLine> set,
            Map<String, NewLine> map,
            NewPayment pay) {}

    private static NewerFields read(String stored) {
        ApplicationVersions versions = new ApplicationVersions();
        ContractReader old = deploy(versions, Cart.class);
        deploy(versions, NewCart.class);
        return Objects.requireNonNull(old.checkKeepingNewerFieldsNow(json(stored)));
    }

    private static ContractReader deploy(ApplicationVersions versions, Class<?> type) {
        Contracts contracts = versions.create();
        ContractReader reader = contracts.declare(
                Declaration.of(WorkKind.ACTOR_STATE, "Cart/state").withValue(type), JsonCodec.standard());
        versions.publish(contracts);
        return reader;
    }

    private static byte[] json(String withoutQuotes) {
        return withoutQuotes.replaceAll("[a-z]+", "\"$0\"").getBytes(UTF_8);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {a:1,n:0.10}                        | {a:2}                      | {a:2,n:0.10}
            {one:{a:1,n:5}}                     | {one:{a:2}}                | {one:{a:2,n:5}}
            {one:{a:1,n:5}}                     | {a:2}                      | {a:2}
            {map:{x:{a:1,n:5},y:{a:2,n:6}}}     | {map:{y:{a:3},z:{a:4}}}    | {map:{y:{a:3,n:6},z:{a:4}}}
            {list:[{a:1,n:5},{a:2,n:6}]}        | {list:[{a:3},{a:2},{a:1}]} | {list:[{a:3},{a:2,n:6},{a:1,n:5}]}
            {list:[{a:1,n:5},{a:2,n:6}]}        | {list:[{a:2}]}             | {list:[{a:2,n:6}]}
            {list:[{a:1,n:5},{a:1,n:6}]}        | {a:2,list:[{a:1},{a:1}]}   | {a:2,list:[{a:1,n:5},{a:1,n:6}]}
            {list:[{a:1,n:5},{a:2}]}            | {list:[{a:1},{a:3}]}       | {list:[{a:1,n:5},{a:3}]}
            {set:[{a:2,n:6},{a:1,n:5}]}         | {set:[{a:1},{a:2},{a:3}]}  | {set:[{a:1,n:5},{a:2,n:6},{a:3}]}
            {pay:{t:c,a:1,n:5}}                 | {pay:{t:c,a:2}}            | {pay:{t:c,a:2,n:5}}
            {pay:{t:c,a:1,n:5}}                 | {pay:{t:m,a:1}}            | {pay:{t:m,a:1}}
            """)
    void aNewerFieldStaysWithItsObject(String stored, String changed, String expected) {
        NewerFields saved = read(stored).in(json(changed));

        assertThat(saved.json()).asString(UTF_8).isEqualTo(new String(json(expected), UTF_8));
        assertThat(saved.in(json(changed)).json()).isEqualTo(saved.json());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {list:[{a:1,n:5}]}           | {list:[{a:2}]}
            {list:[{a:1,n:5},{a:1,n:6}]} | {list:[{a:1}]}
            {list:[{a:1,n:5}]}           | {one:{a:1},list:[]}
            {map:{x:{a:1,n:5}}}          | {map:{y:{a:1}}}
            """)
    void aValueIsNotWrittenIfItIsUncertainWhereANewerFieldBelongs(String stored, String changed) {
        NewerFields fields = read(stored);

        assertThatThrownBy(() -> fields.in(json(changed)))
                .isInstanceOf(NotUnderstoodException.class)
                .hasMessageContainingAll("[].n'", "cure: deploy the newer version");
    }
}
