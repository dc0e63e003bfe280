package dev.inlay.spring.values;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.BlockingActorClient;
import dev.inlay.actor.OnActivate;
import dev.inlay.codec.TypeRef;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.Durable;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.BlockingPublishClient;
import dev.inlay.pubsub.Topic;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.workflow.Activities;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.Run;
import dev.inlay.workflow.Workflow;
import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.beans.factory.annotation.Autowired;

/** A value comes back from each block as it was, or is refused. */
@ValueTest
class WholeValueTests {

    private static final ActorKey SHELF = new ActorKey("Shelf", "1");

    @Autowired
    BlockingStateClient state;

    @Autowired
    BlockingActorClient actors;

    @Autowired
    BlockingPublishClient events;

    @Autowired
    BlockingJobClient jobs;

    @Autowired
    BlockingWorkflowClient workflows;

    @Autowired
    Receiver receiver;

    static class Receiver {

        private final BlockingQueue<GeneratedValue> received = new LinkedBlockingQueue<>();

        @Topic(name = "values")
        public void event(GeneratedValue value) {
            received.add(value);
        }

        @Durable
        public void task(GeneratedValue value) {
            received.add(value);
        }

        GeneratedValue next() {
            await().pollInterval(Duration.ofMillis(1))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> !received.isEmpty());
            return received.remove();
        }
    }

    record Recipe(long seed, String lossy) {

        GeneratedValue value() {
            return GeneratedValue.of(new Random(seed), lossy);
        }
    }

    @Actor("Shelf")
    static class Shelf {

        private final ActorState<GeneratedValue> value;

        Shelf(ActorState<GeneratedValue> value) {
            this.value = value;
        }

        public void fill(Recipe recipe) {
            value.set(recipe.value());
        }

        /** The actor then reads its value from the stored JSON. */
        public void fail() {
            value.delete();
            throw new IllegalStateException("on purpose");
        }

        public GeneratedValue show() {
            return value.get().orElseThrow();
        }

        public GeneratedValue echo(GeneratedValue argument) {
            return argument;
        }
    }

    @Activities
    static class Oven {

        public GeneratedValue bake(Recipe recipe) {
            return recipe.value();
        }
    }

    @Workflow("Baking")
    static class Baking {

        private final Oven oven;

        Baking(Oven oven) {
            this.oven = oven;
        }

        @Run
        public GeneratedValue run(Recipe recipe) {
            return oven.bake(recipe);
        }
    }

    @Workflow("Echo")
    static class Echo {

        @Run
        public GeneratedValue run(GeneratedValue value) {
            return value;
        }
    }

    @Workflow("Lossy")
    static class Lossy {

        @Run
        public GeneratedValue run() {
            return new Recipe(1, "payment").value();
        }
    }

    @Test
    void aWorkflowWhoseResultWouldLoseSomethingStalls() {
        String id = workflows.start(Lossy.class, "lossy", Lossy::run);

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(workflows.get(id).stuckReason()).contains("GeneratedValue.payment"));
    }

    enum Block {
        STATE,
        ACTOR_STATE,
        ACTOR_CALL,
        EVENT,
        JOB,
        TASK,
        WORKFLOW,
        ACTIVITY
    }

    private GeneratedValue through(Block block, Recipe recipe) {
        GeneratedValue value = recipe.value();
        return switch (block) {
            case STATE -> {
                state.save("value", value);
                yield state.get("value", GeneratedValue.class).orElseThrow();
            }
            case ACTOR_STATE -> {
                actors.invoke(SHELF, "fill", recipe, Void.class);
                assertThatThrownBy(() -> actors.invoke(SHELF, "fail", null, Void.class))
                        .hasMessageContaining("on purpose");
                yield actors.invoke(SHELF, "show", null, GeneratedValue.class);
            }
            case ACTOR_CALL -> actors.invoke(SHELF, "echo", value, GeneratedValue.class);
            case EVENT -> {
                events.publish("pubsub", "values", value);
                yield receiver.next();
            }
            case JOB -> {
                String name = "job-" + recipe.seed();
                jobs.schedule(name, JobOptions.after(Duration.ofDays(1)), value);
                yield jobs.get(name).data(GeneratedValue.class);
            }
            case WORKFLOW -> {
                String id = workflows.start(Echo.class, UUID.randomUUID().toString(), echo -> echo.run(value));
                yield workflows.result(id, GeneratedValue.class);
            }
            case ACTIVITY -> {
                String id = workflows.start(Baking.class, UUID.randomUUID().toString(), baking -> baking.run(recipe));
                yield workflows.result(id, GeneratedValue.class);
            }
            case TASK -> {
                jobs.enqueue(Receiver.class, bean -> bean.task(value));
                yield receiver.next();
            }
        };
    }

    @ParameterizedTest
    @EnumSource
    void anOrdinaryValueComesBackWhole(Block block) {
        for (int seed = 0; seed < 25; seed++) {
            Recipe recipe = new Recipe(seed * 7919L, "");
            assertThat(through(block, recipe))
                    .as("%s", recipe)
                    .usingRecursiveComparison()
                    .isEqualTo(recipe.value());
        }
    }

    @ParameterizedTest
    @EnumSource
    void anyOtherIsRefusedWithItsFieldAndTheCure(Block block) {
        for (String field : List.of("payment", "counter", "more")) {
            assertThatThrownBy(() -> through(block, new Recipe(1, field)))
                    .hasMessageContainingAll("GeneratedValue." + field, "cure: ");
        }
    }

    @Test
    void thePartsOfAValueWithoutADeclaredTypeComeBackWhole() {
        BigDecimal sum = new BigDecimal("1234567890.1234567891");
        List<GeneratedValue.Figure> figures = List.of(new GeneratedValue.Circle(1));
        state.saveAll(Map.of("sums", Map.of("sum", sum), "figures", figures, "figure", figures.getFirst()));

        assertThat(state.get("sums", new TypeRef<Map<String, Object>>() {})).contains(Map.of("sum", sum));
        assertThat(state.get("figures", new TypeRef<List<GeneratedValue.Figure>>() {}))
                .contains(figures);
        assertThat(state.get("figure", GeneratedValue.Figure.class)).contains(figures.getFirst());
        assertThatThrownBy(() -> state.save("values", List.of(new Recipe(1, "payment").value())))
                .hasMessageContaining("Refund");
    }

    static final class Unreadable {
        public final int cents;

        Unreadable(int cents) {
            this.cents = cents;
        }

        Unreadable(String euros) {
            this(Integer.parseInt(euros) * 100);
        }
    }

    record Invoice(List<Unreadable> lines) {}

    /** Its setter drops its argument. */
    static final class Forgetful {
        private String note;

        public String getNote() {
            return note;
        }

        public void setNote(String ignored) {}
    }

    @Test
    void anEmptyValueDoesNotVouchForItsType() {
        Forgetful noted = new Forgetful();
        state.saveAll(Map.of("invoice", new Invoice(List.of()), "note", noted));
        noted.note = "lost";

        assertThatThrownBy(() -> state.save("invoice", new Invoice(List.of(new Unreadable("1")))))
                .hasMessageContaining("cannot be read");
        assertThatThrownBy(() -> state.save("note", noted)).hasMessageContaining("Forgetful.note");
    }

    record Envelope<T>(T body, Map<String, Object> headers) {}

    /** Equal by its id, as an entity of JPA is. */
    static final class Account {
        public String id = "a";
        private long balance;

        @Override
        public boolean equals(Object other) {
            return other instanceof Account account && account.id.equals(id);
        }

        @Override
        public int hashCode() {
            return id.hashCode();
        }

        @Override
        public String toString() {
            return id + balance;
        }
    }

    record Line(String product, int count) {}

    record Tree(String label, List<Tree> children) {}

    @Test
    void noGenericClassKeyOrEqualsHidesALoss() {
        Account account = new Account();
        account.balance = 5;
        Map<Object, String> losses = Map.of(
                new Envelope<>(new Line("tea", 1), Map.of("sent", Instant.EPOCH)),
                "is sent as Instant",
                Map.of(new Line("tea", 1), 1),
                "a map with keys of",
                account,
                "Account.balance",
                Timestamp.from(Instant.ofEpochSecond(1, 1000)),
                "microseconds");

        losses.forEach((value, loss) ->
                assertThatThrownBy(() -> state.save("lossy", value)).hasMessageContaining(loss));
        state.save("tree", Map.of("label", "a", "children", List.of(Map.of("name", "b"))));
        assertThatThrownBy(() -> state.get("tree", Tree.class)).hasMessageContaining("children[].name");
    }

    @Test
    void aValueWhoseClassIsOnlyAnImplementationIsAccepted() {
        TimeZone zone = TimeZone.getTimeZone("Europe/Berlin");
        state.saveAll(Map.of("zone", zone, "zones", List.of(zone.toZoneId())));

        assertThat(state.get("zone", TimeZone.class)).contains(zone);
        assertThat(state.get("zones", ZoneId[].class).orElseThrow()).containsExactly(zone.toZoneId());
    }

    /** Keeps a part of its state in a field. */
    @Actor("Basket")
    static class Basket {

        private final ActorState<GeneratedValue.Cart> cart;
        private List<String> items;

        Basket(ActorState<GeneratedValue.Cart> cart) {
            this.cart = cart;
        }

        @OnActivate
        void load() {
            items = cart.update(new GeneratedValue.Cart(), stored -> stored).getItems();
        }

        public List<String> add(String item) {
            items.add(item);
            if (item.equals("refused")) {
                throw new IllegalStateException("on purpose");
            }
            return items;
        }
    }

    @Test
    void theStateOfAnActorIsWhatItsLastSuccessfulCallHasLeftInAField() {
        ActorKey basket = new ActorKey("Basket", "1");
        actors.invoke(basket, "add", "a", Object.class);
        actors.invoke(basket, "add", "b", Object.class);
        assertThatThrownBy(() -> actors.invoke(basket, "add", "refused", Object.class))
                .hasMessageContaining("on purpose");

        assertThat(actors.invoke(basket, "add", "c", String[].class)).containsExactly("a", "b", "c");
    }
}
