package dev.inlay.internal.actor.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.ReadOnly;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.actor.Timer;
import dev.inlay.internal.actor.ActorTimer;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.scheduler.FailurePolicy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reminders and timers of actor classes. */
class ActorReminderTests {

    private static final ActorKey CART = new ActorKey("Cart", "42");

    record Note(String text) {}

    @Actor("Cart")
    static class CartActor {
        private final ActorState<Integer> items;
        private final ActorContext context;

        CartActor(ActorState<Integer> items, ActorContext context) {
            this.items = items;
            this.context = context;
        }

        public int add(int count) {
            return items.update(0, before -> before + count);
        }

        public void look() {}

        @ReadOnly
        public int count() {
            return items.get().orElse(0);
        }

        @Reminder(dueTime = "30m")
        @SuppressWarnings("UnusedMethod") // Private methods are called, too.
        private void expire() {
            items.delete();
        }

        @Reminder(name = "offer")
        void offer(Note note) {
            items.set(note.text().length());
        }

        public void plan(String text) {
            add(1);
            context.createReminder(
                    "offer", Schedule.every(Duration.ofHours(1)).startingAfter(Duration.ofMinutes(5)), new Note(text));
            if (text.isEmpty()) {
                throw new IllegalArgumentException("no text");
            }
        }

        public void planUnknown() {
            context.createReminder("ofer", Schedule.after(Duration.ofHours(1)));
        }

        public void stop() {
            context.deleteReminder("offer");
            add(1);
        }

        public void rearrange(boolean fails) {
            stop();
            context.createTimer("refresh", Schedule.every(Duration.ofHours(1)));
            if (fails) {
                throw new IllegalStateException("not now");
            }
        }

        @Timer(period = "10s")
        void refresh() {
            add(100);
        }
    }

    /** A later version of the class. */
    @Actor("Cart")
    static class LaterCartActor {

        LaterCartActor(ActorState<Integer> items) {}

        public void look() {}

        @Reminder(name = "expire", dueTime = "1h")
        void end() {}

        @Reminder(period = "R5/PT24H", ttl = "P30D")
        void advertise() {}
    }

    @Actor("Clock")
    static class ClockActor {

        private final ActorState<Integer> hour;

        ClockActor(ActorState<Integer> hour) {
            this.hour = hour;
        }

        public void set(int now) {
            hour.set(now);
        }

        @Reminder(period = "1h")
        void strike() {
            hour.update(0, before -> before + 1);
        }
    }

    @Actor(value = "Cart", transactionalReminders = false)
    static class PlainCartActor extends CartActor {

        PlainCartActor(ActorState<Integer> items, ActorContext context) {
            super(items, context);
        }
    }

    private final LocalActors actors = new LocalActors(CartActor.class);

    private static void assertIsDueAfter(JobSpec reminder, Instant call, Duration delay) {
        assertThat(Instant.parse(Objects.requireNonNull(reminder.dueTime())))
                .isBetween(call.plus(delay), Instant.now().plus(delay));
    }

    @Test
    void aCallThatCannotBeSavedLeavesNoReminder() {
        actors.storeFailure = new IllegalStateException("the store is not available");

        assertThat(actors.call(CART, "plan", "\"tea\"")).contains("not available");

        assertThat(actors.reminders).isEmpty();
    }

    @Test
    void aReminderWhoseDeletionWaitsInTheOutboxDoesNotFire() {
        actors.call(CART, "plan", "\"green tea\"");
        actors.schedulerFailure = new IllegalStateException("the scheduler is not available");
        actors.call(CART, "stop", "");
        actors.deactivate(CART);

        actors.remind(CART, "offer");

        assertThat(actors.call(CART, "count", "")).isEqualTo("2");
    }

    @Test
    void aDeclaredReminderExistsAsLongAsTheActorHasState() {
        actors.call(CART, "look", "");
        assertThat(actors.reminders).isEmpty();

        Instant call = Instant.now();
        actors.call(CART, "add", "1");
        JobSpec expire = Objects.requireNonNull(actors.reminders.get("expire"));
        assertIsDueAfter(expire, call, Duration.ofMinutes(30));
        assertThat(expire)
                .isEqualTo(new JobSpec(
                        new JobKey(JobTarget.actor("Cart", "42"), "expire"),
                        null,
                        expire.dueTime(),
                        null,
                        null,
                        JobData.NONE,
                        new FailurePolicy.Constant(Duration.ofSeconds(10), null)));

        actors.remind(CART, "expire");
        assertThat(actors.state(CART)).isEmpty();
        assertThat(actors.reminders).isEmpty();

        actors.call(CART, "add", "1");
        assertThat(actors.reminders).containsOnlyKeys("expire");
    }

    @Test
    void aReminderWhoseActorGotNoStateEndsWhenItIsDue() {
        ActorKey clock = new ActorKey("Clock", "1");
        LocalActors clocks = new LocalActors(ClockActor.class);
        clocks.storeFailure = new IllegalStateException("the store is not available");
        clocks.call(clock, "set", "12");
        assertThat(clocks.reminders).containsKey("strike");
        clocks.storeFailure = null;
        clocks.remind(clock, "strike");

        assertThat(clocks.state(clock)).isEmpty();
        assertThat(clocks.reminders).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "null", "12"})
    void aReminderThatTheApiHasCreatedIsCalledOnAnActorWithoutState(String document) {
        ActorKey clock = new ActorKey("Clock", "1");
        LocalActors clocks = new LocalActors(ClockActor.class);
        JobKey key = new JobKey(JobTarget.actor("Clock", "1"), "strike");
        JobData data = ReminderData.ofJson(document.getBytes(StandardCharsets.UTF_8));
        clocks.reminders.put("strike", new JobSpec(key, null, "0s", null, null, data, null));

        clocks.remind(clock, "strike");

        assertThat(clocks.state(clock)).isNotEmpty();
    }

    @Test
    void anActivationDoesNotCreateAReminderAgain() {
        actors.call(CART, "add", "1");
        actors.reminders.clear();
        actors.deactivate(CART);
        actors.call(CART, "add", "1");
        assertThat(actors.reminders).isEmpty();
    }

    @Test
    void aReminderThatIsNotTransactionalIsCreatedBeforeTheStateAndDeletedAfterIt() {
        LocalActors actors = new LocalActors(PlainCartActor.class);
        actors.call(CART, "plan", "\"tea\"");
        assertThat(actors.changes)
                .containsExactly(
                        "read [state, inlay-reminders]",
                        "create reminder offer",
                        "create reminder expire",
                        "save state, save inlay-reminders");
        actors.changes.clear();
        actors.call(CART, "stop", "");
        assertThat(actors.changes).containsExactly("save state", "delete reminder offer");
    }

    @Test
    void aLaterVersionOfTheClassChangesTheReminders() {
        actors.call(CART, "add", "1");
        LocalActors later = new LocalActors(LaterCartActor.class);
        actors.state(CART).forEach((key, json) -> later.put(CART, key, json));
        later.reminders.putAll(actors.reminders);
        later.call(CART, "look", "");
        assertThat(later.reminders).containsOnlyKeys("advertise", "expire");
        JobSpec advertise = later.reminders.get("advertise");
        assertThat(advertise)
                .extracting(JobSpec::schedule, JobSpec::repeats, JobSpec::ttl)
                .containsExactly("@every 24h0m0s", 5, "P30D");
    }

    @Test
    void aReminderDeliversItsData() {
        Instant call = Instant.now();
        actors.call(CART, "plan", "\"tea\"");
        JobSpec offer = Objects.requireNonNull(actors.reminders.get("offer"));
        assertIsDueAfter(offer, call, Duration.ofMinutes(5));
        assertThat(offer.schedule()).isEqualTo("@every 1h0m0s");
        actors.remind(CART, "offer");
        assertThat(actors.call(CART, "count", "")).isEqualTo("3");
    }

    @Test
    void aFailedCallCreatesNoReminder() {
        assertThat(actors.call(CART, "plan", "\"\"")).contains("no text");
        assertThat(actors.reminders).isEmpty();
    }

    @Test
    void aFailedCallNeitherDeletesAReminderNorChangesATimer() {
        actors.call(CART, "plan", "\"tea\"");

        assertThat(actors.call(CART, "rearrange", "true")).contains("not now");
        actors.call(CART, "add", "1");

        assertThat(actors.reminders).containsKey("offer");
        assertThat(actors.timers.get("refresh").period()).isEqualTo("10s");
    }

    @Test
    void aCallThatCannotBeSavedDeletesNoReminderAndLeavesNoTimer() {
        actors.call(CART, "plan", "\"tea\"");
        actors.storeFailure = new IllegalStateException("the store is not available");

        assertThat(actors.call(CART, "rearrange", "false")).contains("not available");

        assertThat(actors.reminders).containsKey("offer");
        assertThat(actors.timers).isEmpty();
    }

    @Test
    void aReminderNeedsAMethod() {
        assertThat(actors.call(CART, "planUnknown", ""))
                .contains("there is no @Reminder method with the name 'ofer' (did you mean offer?)");
        ActorTrigger unknown = new ActorTrigger("gone", ActorTrigger.Kind.REMINDER, JobData.NONE, "", "", "");
        assertThatThrownBy(() -> actors.host().trigger(CART, unknown).block(LocalActors.LIMIT))
                .hasMessageContaining("there is no @Reminder method with the name 'gone'")
                .matches(error -> TriggerOutcome.of(error).kind() == TriggerOutcome.Kind.DECLINED);
    }

    @Test
    void aDeclaredTimerIsCreatedWithEachActivation() {
        actors.call(CART, "count", "");
        assertThat(actors.timers.get("refresh"))
                .isEqualTo(new ActorTimer("refresh", "", "10s", "", "refresh", JobData.NONE));
        actors.timers.clear();
        actors.deactivate(CART);
        actors.call(CART, "count", "");
        assertThat(actors.timers).containsOnlyKeys("refresh");
    }

    @Test
    void aTimerOfTheApiCanCallAnyPublicMethod() {
        ActorTrigger timer = new ActorTrigger(
                "t", ActorTrigger.Kind.TIMER, ReminderData.ofJson("5".getBytes(StandardCharsets.UTF_8)), "", "", "add");
        actors.host().trigger(CART, timer).block(LocalActors.LIMIT);
        assertThat(actors.call(CART, "count", "")).isEqualTo("5");
    }

    @Test
    void aDeclaredReminderThatWasLeftInAnotherSchedulerComesBackOnce() {
        LocalActors moved = new LocalActors(CartActor.class);
        moved.call(CART, "add", "1");
        moved.deactivate(CART);
        moved.reminders.clear();
        moved.epoch = "second";

        moved.call(CART, "count", "");
        assertThat(moved.reminders).containsOnlyKeys("expire");

        // As after its delivery.
        moved.reminders.clear();
        moved.deactivate(CART);
        moved.call(CART, "add", "1");
        assertThat(moved.reminders).isEmpty();
    }

    @Test
    void aDeclaredReminderThatTheNewSchedulerHasKeepsItsTimeAndEndsWithTheState() {
        LocalActors moved = new LocalActors(CartActor.class);
        moved.call(CART, "add", "1");
        moved.deactivate(CART);
        moved.changes.clear();
        moved.epoch = "second";

        moved.call(CART, "count", "");
        moved.remind(CART, "expire");

        assertThat(moved.changes)
                .filteredOn(change -> change.contains("reminder "))
                .containsExactly("delete reminder expire");
        assertThat(moved.state(CART)).isEmpty();
    }
}
