package dev.inlay.internal.actor.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonAlias;
import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.contract.ApplicationVersions;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The state and the reminders of an actor under old code, under old beside new code, under new code and after a rollback. */
class ActorVersionTests {

    private static final ActorKey ANN = new ActorKey("Account", "ann");

    record Money(int amount) {}

    record Renamed(int cents) {}

    record Aliased(@JsonAlias("amount") int cents) {}

    record WithCurrency(int amount, String currency) {}

    abstract static class Account<T> {

        final ActorState<T> state;

        Account(ActorState<T> state) {
            this.state = state;
        }

        public String show() {
            return state.get().map(Object::toString).orElse("none");
        }
    }

    @Actor("Account")
    static class First extends Account<Money> {

        private final ActorContext context;

        First(ActorState<Money> state, ActorContext context) {
            super(state);
            this.context = context;
        }

        public void add(int amount) {
            state.update(new Money(0), before -> new Money(before.amount() + amount));
        }

        public void reopen() {
            state.delete();
            add(1);
        }

        public void plan() {
            context.createReminder("pay", Schedule.after(Duration.ofHours(1)), new Money(500));
        }

        @Reminder
        void pay(Money money) {
            add(money.amount());
        }

        @Reminder(dueTime = "1h")
        void greet() {}
    }

    @Actor("Account")
    static class WithRename extends Account<Renamed> {

        WithRename(ActorState<Renamed> state) {
            super(state);
        }

        public void add(int cents) {
            state.update(new Renamed(0), before -> new Renamed(before.cents() + cents));
        }

        @Reminder
        void pay(Renamed money) {
            add(money.cents());
        }

        @Reminder(dueTime = "1h")
        void greet() {}
    }

    @Actor("Account")
    static class WithAlias extends Account<Aliased> {

        WithAlias(ActorState<Aliased> state) {
            super(state);
        }

        @Reminder(formerNames = "pay")
        void credit(Aliased money) {
            state.update(new Aliased(0), before -> new Aliased(before.cents() + money.cents()));
        }
    }

    @Actor("Account")
    static class WithField extends Account<WithCurrency> {

        WithField(ActorState<WithCurrency> state) {
            super(state);
        }

        public void convert() {
            state.set(new WithCurrency(state.get().orElseThrow().amount(), "EUR"));
        }
    }

    record Line(int count) {}

    record LineWithNote(int count, String note) {}

    @Actor("Account")
    static class WithLines extends Account<List<Line>> {

        WithLines(ActorState<List<Line>> state) {
            super(state);
        }

        public void increase() {
            state.set(List.of(new Line(state.get().orElseThrow().get(0).count() + 1)));
        }
    }

    @Actor("Account")
    static class WithNotes extends Account<List<LineWithNote>> {

        WithNotes(ActorState<List<LineWithNote>> state) {
            super(state);
        }

        public void note() {
            state.set(List.of(new LineWithNote(1, "gift")));
        }
    }

    private final ApplicationVersions versions = new ApplicationVersions();
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final LocalActors actors = new LocalActors();
    private @Nullable Contracts running;

    /** Starts an instance that gets the actor. The previous one keeps running. */
    private Contracts moveTo(Class<?> type) {
        Contracts contracts = versions.create();
        actors.deploy(new ActorClass(type), TimeSource.of(clock), contracts);
        versions.publish(contracts);
        running = contracts;
        return contracts;
    }

    private Contracts deploy(Class<?> type) {
        if (running != null) {
            versions.stop(running);
        }
        return moveTo(type);
    }

    private String call(String method) {
        return actors.call(ANN, method, "5");
    }

    private @Nullable String stored() {
        return actors.state(ANN).get("state");
    }

    private void fire(String name) {
        JobSpec job = Objects.requireNonNull(actors.reminders.get(name));
        actors.host().trigger(ANN, ActorTrigger.reminder(name, job.data())).block(LocalActors.LIMIT);
    }

    private void assertWaits(String reminder, String reason) {
        assertThatThrownBy(() -> fire(reminder))
                .hasMessageContaining(reason)
                .matches(error -> !TriggerOutcome.of(error).isAttempt());
    }

    @Test
    void anActorDeclaresItsTypeItsValuesAndItsReminders() {
        assertThat(deploy(First.class).entries())
                .map(Object::toString)
                .containsExactly(
                        "actor Account", "actor-state Account/state", "reminder Account/greet", "reminder Account/pay");
    }

    @Test
    void aRenamedFieldFailsTheCallAndLeavesTheStateUntilARollbackOrAnAlias() {
        deploy(First.class);
        call("add");

        Contracts renamed = deploy(WithRename.class);
        assertThat(call("add")).contains("Account/state", "the field 'amount'", "cure:", "@JsonAlias");
        assertWaits("greet", "the field 'amount'");
        assertThat(stored()).isEqualTo("{\"amount\":5}");
        assertThat(renamed.waiting()).hasSize(1);

        deploy(First.class);
        call("add");

        deploy(WithAlias.class);
        assertThat(call("show")).contains("cents=10");
    }

    @Test
    void anOldInstanceDoesNotOverwriteAFieldThatANewOneHasRenamed() {
        deploy(First.class);
        moveTo(WithRename.class);
        call("add");

        moveTo(First.class);

        assertThat(call("add")).contains("the field 'cents'", "complete the deployment");
        assertThat(stored()).isEqualTo("{\"cents\":5}");
    }

    @Test
    void aReminderWithARenamedFieldWaitsForAnAlias() {
        deploy(First.class);
        call("plan");

        deploy(WithRename.class);
        assertWaits("pay", "@JsonAlias(\"amount\")");
        assertThat(stored()).isNull();

        deploy(WithAlias.class);
        fire("pay");
        assertThat(stored()).isEqualTo("{\"cents\":500}");
    }

    @Test
    void anOldInstanceServesAnActorWithANewFieldAndKeepsIt() {
        deploy(First.class);
        call("add");
        Contracts next = moveTo(WithField.class);
        call("convert");

        Contracts old = moveTo(First.class);
        call("add");
        versions.stop(next);
        call("add");
        deploy(First.class);
        call("add");

        assertThat(old.waiting()).isEmpty();
        deploy(WithField.class);
        assertThat(call("show")).contains("amount=20, currency=EUR");
    }

    @Test
    void aValueThatIsDeletedTakesItsNewFieldAlong() {
        deploy(First.class);
        call("add");
        deploy(WithField.class);
        call("convert");
        deploy(First.class);

        call("reopen");
        call("add");

        assertThat(stored()).isEqualTo("{\"amount\":6}");
    }

    @Test
    void aFieldThatANewVersionHasRemovedIsDropped() {
        actors.put(ANN, "state", "{\"amount\":5,\"currency\":\"EUR\"}");
        deploy(WithField.class);
        deploy(First.class);

        call("add");

        assertThat(stored()).isEqualTo("{\"amount\":10}");
    }

    @Test
    void aChangeThatWouldLoseANewFieldIsRefused() {
        deploy(WithLines.class);
        deploy(WithNotes.class);
        call("note");
        deploy(WithLines.class);

        assertThat(call("increase")).contains("the field '[].note'", "cure:");
        assertThat(stored()).contains("gift");
        assertThat(call("show")).contains("count=1");
    }

    @Test
    void aDeclaredReminderWaitsAsLongAsAnotherInstanceHasItsMethod() {
        Contracts other = deploy(First.class);
        call("add");
        moveTo(WithField.class);
        clock.advanceTimeBy(Duration.ofDays(1));

        assertWaits("greet", "there is no @Reminder method");

        versions.stop(other);
        actors.remind(ANN, "greet");
        assertThat(actors.state(ANN).get("inlay-reminders")).doesNotContain("1h");
    }
}
