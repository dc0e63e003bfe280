package dev.inlay.internal.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.fasterxml.jackson.annotation.JsonAlias;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.contract.Deployments.Instance;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Values without a stamp, as those of events, actors and named jobs. */
class StoredValuesTests {

    record Quote(int amount, String currency) {}

    record Moved(String currency, int amount) {
        public boolean isFree() {
            return amount == 0;
        }
    }

    record Longer(int amount, String currency, String note) {}

    record Demanding(
            int amount,
            String currency,
            @JsonProperty(required = true) String note) {}

    record Shorter(String currency) {}

    record Renamed(int cents, String currency) {}

    record Insisting(@JsonProperty(required = true) int cents, String currency) {}

    record Aliased(@JsonAlias("amount") int cents, String currency) {}

    record Mapped(@JsonProperty("amount") int cents, String currency) {}

    @JsonIgnoreProperties("amount")
    record Replaced(int percent, String currency) {}

    record Wider(long amount, String currency) {}

    record Decimal(BigDecimal amount, String currency) {}

    record Nullable(Integer amount, String currency) {}

    record Money(int cents) {}

    record Nested(Money amount, String currency) {}

    record Converting(int cents) {
        @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
        static Converting of(int cents) {
            return new Converting(cents);
        }
    }

    record Converted(Converting amount, String currency) {}

    enum Method {
        CARD,
        CASH
    }

    enum Fewer {
        CARD
    }

    enum Successor {
        CARD,
        @JsonAlias("CASH")
        COINS
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Card.class, name = "card"),
        @JsonSubTypes.Type(value = Cash.class, name = "cash")
    })
    interface Payment {}

    record Card(String number) implements Payment, Unnamed {}

    record Cash(int coins) implements Payment {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = NewCard.class, name = "card"))
    interface NewPayment {}

    record NewCard(String token) implements NewPayment, Named {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(Card.class))
    interface Unnamed {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes(@JsonSubTypes.Type(value = NewCard.class, name = "StoredValuesTests$Card"))
    interface Named {}

    record Basket(List<String> items) {}

    record NewBasket(List<String> lines) {}

    record Tree(int amount, List<Tree> children) {}

    record NewTree(int cents, List<NewTree> children) {}

    /** @param reason null if the value is read */
    record Case(Type before, Type after, String json, String reason) {
        @Override
        public String toString() {
            return before.getTypeName() + " to " + after.getTypeName();
        }
    }

    private static final String QUOTE = "{'amount':500,'currency':'EUR'}";

    private final Deployments deployments = new Deployments();

    static Stream<Case> changes() {
        Type quotes = new TypeRef<Map<String, List<Optional<Quote>>>>() {}.type();
        Type renamed = new TypeRef<Map<String, List<Renamed>>>() {}.type();
        Type numbers = new TypeRef<Map<String, Integer>>() {}.type();
        return Stream.of(
                new Case(Quote.class, Moved.class, QUOTE, null),
                new Case(Quote.class, Longer.class, QUOTE, null),
                new Case(Quote.class, Shorter.class, QUOTE, null),
                new Case(Quote.class, Aliased.class, QUOTE, null),
                new Case(Quote.class, Mapped.class, QUOTE, null),
                new Case(Quote.class, Replaced.class, QUOTE, null),
                new Case(Quote.class, Wider.class, QUOTE, null),
                new Case(Quote.class, Decimal.class, QUOTE, null),
                new Case(Quote.class, Nullable.class, QUOTE, null),
                new Case(Quote.class, Converted.class, QUOTE, null),
                new Case(Quote.class, Object.class, QUOTE, null),
                new Case(Method.class, Successor.class, "'CASH'", null),
                new Case(Method.class, String.class, "'CASH'", null),
                new Case(Quote.class, Renamed.class, QUOTE, "the field 'amount', and this code has 'cents' instead"),
                new Case(Quote.class, Renamed.class, "['@neutral',{'value':" + QUOTE + "}]", "the field 'amount'"),
                new Case(Aliased.class, Renamed.class, QUOTE, "the field 'amount'"),
                new Case(Quote.class, Insisting.class, QUOTE, "@JsonAlias(\"amount\")"),
                new Case(Quote.class, Demanding.class, QUOTE, "lacks the field 'note'"),
                new Case(
                        Quote.class,
                        Nested.class,
                        QUOTE,
                        "does not fit an object with one field (cure: annotate that field with @JsonValue)"),
                new Case(Wider.class, Quote.class, "{'amount':5000000000}", "stored as long"),
                new Case(Decimal.class, Quote.class, "{'amount':19.9}", "stored as BigDecimal"),
                new Case(Nullable.class, Quote.class, "{'amount':null}", "stored as Integer"),
                new Case(LocalDateTime.class, LocalDate.class, "'2030-01-07T08:30:00'", "LocalDateTime"),
                new Case(int.class, Method.class, "1", "stored as int, and does not fit enum"),
                new Case(Method.class, Fewer.class, "'CASH'", "the constant CASH"),
                new Case(quotes, renamed, "{'a':[" + QUOTE + "]}", "the field '[][].amount'"),
                new Case(Payment.class, NewPayment.class, "{'type':'cash','coins':3}", "the subtype cash"),
                new Case(Payment.class, NewPayment.class, "{'type':'card','number':'1'}", "'(card).number'"),
                new Case(Unnamed.class, Named.class, "{'type':'StoredValuesTests$Card','number':'1'}", ").number'"),
                new Case(numbers, Money.class, "{'amount':500}", "stored as map, and does not fit object"),
                new Case(Basket.class, NewBasket.class, "{'items':[]}", "the field 'items'"),
                new Case(Tree.class, NewTree.class, "{'amount':5,'children':[]}", "the field 'amount'"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void aValueArrivesOrWaitsAsTheComparisonHasPredicted(Case change) {
        Instance old = deployments.start(WorkKind.JOB, change.before()).stop();
        Instance next = deployments.start(WorkKind.JOB, change.after());

        NotUnderstoodException refusal = next.refusalOf(change.json());

        if (change.reason() == null) {
            assertThat(refusal).isNull();
        } else {
            assertThat(refusal).hasMessageContaining(change.reason());
        }
        assertThat(ContractComparison.compare(old.contracts.entries(), next.contracts.entries()).stream()
                        .anyMatch(ContractChange::newCodeWaits))
                .isEqualTo(refusal != null);
    }

    static Stream<Arguments> changesInEachBlock() {
        return changes()
                .flatMap(change -> Stream.of(
                                WorkKind.TASK,
                                WorkKind.REMINDER,
                                WorkKind.ACTOR_STATE,
                                WorkKind.ACTIVITY,
                                WorkKind.WORKFLOW,
                                WorkKind.WORKFLOW_VALUE)
                        .map(kind -> Arguments.of(change, kind)));
    }

    @ParameterizedTest
    @MethodSource("changesInEachBlock")
    void eachBlockReadsAValueWholeOrRefusesItWhileTheOldVersionRuns(Case change, WorkKind kind) {
        deployments.start(kind, change.before());

        assertThat(deployments.start(kind, change.after()).refusalOf(change.json()) == null)
                .isEqualTo(change.reason() == null);
    }

    @ParameterizedTest
    @MethodSource("changes")
    void stateIsReadWholeOrRefusedWithoutAHistory(Case change) {
        byte[] json = change.json().replace('\'', '"').getBytes(StandardCharsets.UTF_8);

        Throwable refusal = catchThrowable(() -> new StateValues(JsonCodec.standard()).read(json, change.after()));

        if (change.reason() == null) {
            assertThat(refusal).isNull();
        } else {
            assertThat(refusal).isInstanceOf(CodecException.class);
        }
    }

    @ParameterizedTest
    @MethodSource("changes")
    void anEntryComesBackFromItsDocument(Case change) {
        List<ContractEntry> entries =
                List.of(Deployments.describe(Declaration.of(WorkKind.JOB, "a b").withValue(change.after())));

        assertThat(ContractDocuments.read(ContractDocuments.write(entries))).isEqualTo(entries);
    }

    private Instance deploy(WorkKind kind, Type... versions) {
        Instance last = null;
        for (Type version : versions) {
            last = deployments.start(kind, version).stop();
        }
        return last;
    }

    @Test
    void aChangeHoldsUpOnlyTheValuesThatItConcerns() {
        assertThat(deploy(WorkKind.JOB, Quote.class, Renamed.class).refusalOf("{'cents':500}"))
                .isNull();
        assertThat(deploy(WorkKind.SIGNAL, Decimal.class, Quote.class).refusalOf("{'amount':20.00}"))
                .isNull();
        assertThat(deploy(WorkKind.REMINDER, Method.class, Fewer.class).refusalOf("'CARD'"))
                .isNull();
    }

    @Test
    void aMapBecomesARecordThatHasAllItsKeys() {
        Type map = new TypeRef<Map<String, Object>>() {}.type();

        assertThat(deploy(WorkKind.JOB, map, Longer.class).refusalOf(QUOTE)).isNull();
    }

    enum Uninitializable {
        ONLY(Integer.parseInt("unset"));

        final int setting;

        Uninitializable(int setting) {
            this.setting = setting;
        }
    }

    @Test
    void anEnumThatCannotBeInitializedHasNoShape() {
        assertThat(Deployments.describe(Declaration.of(WorkKind.JOB, "work").withValue(Uninitializable.class))
                        .value())
                .isEqualTo(Shape.ANY);
    }

    @Test
    void aValueWithoutADescriptionIsReadAsItIs() {
        assertThat(deploy(WorkKind.JOB, Renamed.class).refusalOf(QUOTE)).isNull();
    }

    @Test
    void aFieldThatWasRemovedOnItsOwnIsNotTakenForALaterOne() {
        assertThat(deploy(WorkKind.JOB, Quote.class, Shorter.class, Renamed.class)
                        .refusalOf(QUOTE))
                .isNull();
    }

    @Test
    void anAliasIsNeededAsLongAsItsValuesAreStored() {
        assertThat(deploy(WorkKind.JOB, Quote.class, Aliased.class, Renamed.class)
                        .refusalOf(QUOTE))
                .hasMessageContaining("@JsonAlias(\"amount\")");
    }

    @Test
    void aRunningInstanceLearnsOfANewerVersionFromTheMemberList() {
        Instance old = deployments.start(WorkKind.JOB, Quote.class);
        deployments.start(WorkKind.JOB, Longer.class);

        NotUnderstoodException refusal = old.refusalOf("{'amount':500,'currency':'EUR','note':'gift'}");

        assertThat(refusal.isUnderstoodByPeer()).isTrue();
        assertThat(refusal.dropsOnly()).isTrue();
        assertThat(old.refusalOf("{'amount':500,'currency':'EUR','note':null}")).isNull();
    }

    @Test
    void twoOldVersionsDoNotLeaveAValueToEachOther() {
        Instance first = deployments.start(WorkKind.JOB, Quote.class);
        Instance second = deployments.start(WorkKind.JOB, Wider.class);
        Instance writer = deployments.start(WorkKind.JOB, Shorter.class);
        assertThat(first.refusalOf("{'currency':'EUR'}").isUnderstoodByPeer()).isTrue();

        writer.stop();

        assertThat(first.refusalOf("{'currency':'EUR'}").isUnderstoodByPeer()).isFalse();
        assertThat(second.refusalOf("{'currency':'EUR'}").isUnderstoodByPeer()).isFalse();
    }

    @JsonInclude(JsonInclude.Include.NON_DEFAULT)
    record Sparse(int amount, String currency) {}

    @Test
    void oldCodeGetsNoZeroForAFieldThatANewerVersionHasRemoved() {
        assertThat(deploy(WorkKind.JOB, Quote.class, Shorter.class, Quote.class).refusalOf("{'currency':'EUR'}"))
                .hasMessageContaining("lacks the field 'amount'");
        assertThat(deploy(WorkKind.SIGNAL, Sparse.class, Shorter.class, Sparse.class)
                        .refusalOf("{'currency':'EUR'}"))
                .isNull();
    }

    @Test
    void aListenerMayReadAPartOfAnEventInAnySpelling() {
        assertThat(deploy(WorkKind.LISTENER, Shorter.class, Quote.class, Shorter.class)
                        .refusalOf(QUOTE))
                .isNull();
        assertThat(deploy(WorkKind.LISTENER, String.class, Instant.class).refusalOf("'2030-01-07T09:00:00+01:00'"))
                .isNull();
    }
}
