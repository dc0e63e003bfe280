package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.workflow.WorkflowStatus;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The types and parameters of what a history stores change while it is open. */
class StoredValueTests {

    /** Where a history has the value, and how the workflow of that name gets it. */
    enum Place {
        INPUT("Quote given", "given"),
        SIGNAL("", "offered()"),
        UPDATE("", "offered()"),
        RESULT("", "desk.quote()"),
        CHILD("", "flow.child(Quoting.class).run()"),
        ONCE("", "flow.once(Quote.class, () -> Quote.of(500))"),
        ARGUMENT("", "Quote.of(desk.weigh(Quote.of(500)).block())");

        final String source;

        Place(String parameter, String expression) {
            source = """
                    @Workflow("%1$s") interface %1$s extends Messages { @Run int run(%2$s); }
                    @Workflow("%1$s") class %1$sImpl extends Base implements %1$s {
                        %1$sImpl(WorkflowContext flow, Desk desk) { super(flow, desk); }
                        public int run(%2$s) { Quote quote = %3$s; flow.await(() -> approved); return desk.charge(quote.sum()); }
                    }
                    """.formatted(name(), parameter, expression);
        }
    }

    private static final String WORKFLOWS =
            """
            @Activities interface Desk { Quote quote(); @Activity(attempts = 1) Mono<Integer> weigh(Quote quote); int charge(int sum); }
            record DeskBean(List<String> effects, Mono<?> minute) implements Desk {
                public Quote quote() { return Quote.of(500); }
                public Mono<Integer> weigh(Quote quote) { return minute.thenReturn(quote.sum()); }
                public int charge(int sum) { effects.add("charged " + sum); return sum; }
            }
            @Workflow("Quoting") interface Quoting { @Run Quote run(); }
            @Workflow("Quoting") class QuotingImpl implements Quoting { public Quote run() { return Quote.of(500); } }
            interface Messages { @Signal void approve(); @Signal void offer(Quote quote); @Update boolean bid(Quote quote); }
            class Base implements Messages {
                final WorkflowContext flow; final Desk desk; boolean approved; Quote offered;
                Base(WorkflowContext flow, Desk desk) { this.flow = flow; this.desk = desk; }
                public void approve() { approved = true; }
                public void offer(Quote quote) { offered = quote; }
                public boolean bid(Quote quote) { offered = quote; return true; }
                Quote offered() { flow.await(() -> offered != null); return offered; }
            }
            """ + Stream.of(Place.values()).map(place -> place.source).collect(Collectors.joining());

    private static final String JSON = "{'amount':500,'cents':500,'currency':'EUR','voucher':30}";

    private static final CompiledCode ORIGINAL = withQuote("int amount, String currency", "sum, \"EUR\"", "amount");
    private static final CompiledCode RENAMED = withQuote("int cents, String currency", "sum, \"EUR\"", "cents");

    private static final CompiledCode ALIASED =
            withQuote("@JsonAlias(\"amount\") int cents, String currency", "sum, \"EUR\"", "cents");

    private static final CompiledCode EXTENDED = withQuote(
            "int amount, String currency, Integer voucher",
            "sum, \"EUR\", 30",
            "amount - Objects.requireNonNullElse(voucher, 0)");

    private static final CompiledCode REDUCED = withQuote("int amount", "sum", "amount");

    private final BeanLab beans = new BeanLab(1, 2, false);

    private static CompiledCode withQuote(String fields, String values, String sum) {
        return CompiledCode.of(WORKFLOWS
                + "record Quote(%s) { static Quote of(int sum) { return new Quote(%s); } int sum() { return %s; } }"
                        .formatted(fields, values, sum));
    }

    @AfterEach
    void close() {
        beans.close();
    }

    /** Leaves the workflow before its last effect; that of {@code ARGUMENT} in an attempt. */
    private void open(Place place, int sender, String id) {
        CompiledCode.Calls calls = beans.calls(sender, place.name());
        beans.send(place == Place.INPUT ? calls.start(id, JSON) : calls.start(id));
        if (place == Place.SIGNAL) {
            beans.send(calls.signal(id, "offer", JSON));
        } else if (place == Place.UPDATE) {
            beans.send(calls.update(id, "bid", JSON));
        }
        beans.lab.pass(Duration.ofSeconds(5));
    }

    private void approveAfter(Place place, CompiledCode before, CompiledCode after) {
        beans.deploy(before);
        open(place, 0, "w");
        beans.deploy(after);
        beans.send(beans.calls(0, place.name()).signal("w", "approve"));
    }

    private void assertWaits(String id, String... reason) {
        beans.lab.pass(Duration.ofMinutes(10));
        assertThat(beans.info(id).status()).isIn(WorkflowStatus.STALLED, WorkflowStatus.RUNNING);
        assertThat(beans.info(id).stuckReason()).contains(reason);
        assertThat(beans.calls).isEmpty();
    }

    private void assertCharges(String id, int sum) {
        assertThat(beans.result(id)).isEqualTo(Integer.toString(sum));
        assertThat(beans.calls).containsExactly("charged " + sum);
    }

    @ParameterizedTest
    @EnumSource
    void aRenamedFieldWaitsBeforeTheNextEffectUntilItHasAnAlias(Place place) {
        approveAfter(place, ORIGINAL, RENAMED);
        assertWaits("w", "the field '", "amount'", "@JsonAlias(\"amount\")");

        beans.deploy(ALIASED);
        assertCharges("w", 500);
    }

    @ParameterizedTest
    @EnumSource
    void aRenamedFieldGoesOnAfterARollback(Place place) {
        approveAfter(place, ORIGINAL, RENAMED);
        assertWaits("w", "amount'");

        beans.deploy(ORIGINAL);
        assertCharges("w", 500);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ARGUMENT")
    void anAddedFieldIsEmpty(Place place) {
        approveAfter(place, ORIGINAL, EXTENDED);
        assertCharges("w", 500);
    }

    @ParameterizedTest
    @EnumSource
    void aRemovedFieldIsDropped(Place place) {
        approveAfter(place, ORIGINAL, REDUCED);
        assertCharges("w", 500);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ARGUMENT")
    void aRollbackDoesNotDropAFieldOfTheNewerCode(Place place) {
        beans.deploy(ORIGINAL);
        open(place, 0, "earlier");
        approveAfter(place, EXTENDED, ORIGINAL);
        assertWaits("w", "voucher'");

        beans.deploy(EXTENDED);
        assertCharges("w", 470);
    }

    @ParameterizedTest
    @EnumSource(names = {"INPUT", "SIGNAL"})
    void anOldInstanceLeavesTheFieldOfANewOneToTheNewCode(Place place) {
        beans.deploy(ORIGINAL);
        beans.deployOn(0, EXTENDED);
        String id = beans.idOn(1, "w");
        open(place, 0, id);
        beans.send(beans.calls(0, place.name()).signal(id, "approve"));
        assertWaits(id, "voucher'");

        beans.deployOn(1, EXTENDED);
        assertCharges(id, 470);
    }

    /** Each of the three methods describes the arguments that it gets. */
    private static CompiledCode withParameters(String parameters) {
        List<String> names = Stream.of(parameters.split(";"))
                .filter(each -> !each.isBlank())
                .map(each -> each.substring(each.lastIndexOf(' ') + 1))
                .toList();
        return CompiledCode.of("""
                @Activities interface Desk { @Activity(attempts = 1) Mono<String> send(%1$s); }
                record DeskBean(List<String> effects, Mono<?> minute) implements Desk {
                    public Mono<String> send(%1$s) { return minute.thenReturn(%3$s); }
                }
                @Workflow("Mail") interface Mail { @Run String run(%1$s); @Signal void add(%1$s); @Signal void approve(); }
                @Workflow("Mail") class MailImpl implements Mail {
                    final WorkflowContext flow; final Desk desk; String added; boolean approved;
                    MailImpl(WorkflowContext flow, Desk desk) { this.flow = flow; this.desk = desk; }
                    public void add(%1$s) { added = %3$s; }
                    public void approve() { approved = true; }
                    public String run(%1$s) {
                        String sent = desk.send(%2$s).block();
                        flow.await(() -> approved);
                        return %3$s + "|" + added + "|" + sent;
                    }
                }
                """.formatted(
                        parameters.replace(';', ','),
                        String.join(", ", names),
                        names.stream()
                                .map(name -> " + \" " + name + "=\" + " + name)
                                .collect(Collectors.joining("", "\"\"", ""))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            String to                 | 'ann'        | String to; String copy                       | to=ann copy=null
            List<String> to           | ['ann','bo'] | List<String> to; String copy                 | to=[ann, bo] copy=null
            String to                 | 'ann'        | int tries; String to                         | tries=0 to=ann
            String to; String copy    | 'ann';'bo'   | String copy; String to                       | copy=bo to=ann
            String to; String copy    | 'ann';'bo'   | String copy                                  | copy=bo
            String to; String copy    | 'ann';'bo'   | String to; @JsonAlias("copy") String witness | to=ann witness=bo
            """)
    void eachArgumentReachesItsOwnParameter(String before, String arguments, String after, String expected) {
        beans.deploy(withParameters(before));
        beans.send(beans.calls(0, "Mail").start("w", arguments.split(";")));
        beans.send(beans.calls(0, "Mail").signal("w", "add", arguments.split(";")));

        beans.deploy(withParameters(after));
        beans.send(beans.calls(0, "Mail").signal("w", "approve"));

        assertThat(beans.result("w").split("\\|")).hasSize(3).containsOnly(" " + expected);
    }
}
