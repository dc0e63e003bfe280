package dev.inlay.internal.actor.typed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.actor.Actor;
import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.ActorState;
import dev.inlay.actor.Reminder;
import dev.inlay.actor.Schedule;
import dev.inlay.internal.actor.ActorHost.TriggerResult;
import dev.inlay.internal.actor.ActorTrigger;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.TriggerOutcome;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The progress of a declared reminder outlives the edits of its annotation, and its absence. */
class ReminderEditTests {

    private static final ActorKey ANN = new ActorKey("Customer", "ann");

    /** Its state counts the bonuses. */
    abstract static class Customer {

        private final ActorState<Integer> bonuses;
        private final ActorContext context;

        Customer(ActorState<Integer> bonuses, ActorContext context) {
            this.bonuses = bonuses;
            this.context = context;
        }

        public int visit() {
            return bonuses.update(0, count -> count);
        }

        public void leave() {
            bonuses.delete();
        }

        public void plan() {
            context.createReminder("bonus", Schedule.after(Duration.ofDays(7)));
        }

        public void cancel() {
            context.deleteReminder("bonus");
        }

        void pay() {
            bonuses.update(0, count -> count + 1);
        }
    }

    /** Each version gives the placeholders other values. */
    @Actor("Customer")
    static class WithBonus extends Customer {

        WithBonus(ActorState<Integer> bonuses, ActorContext context) {
            super(bonuses, context);
        }

        @Reminder(dueTime = "DUE", period = "PERIOD", ttl = "TTL")
        void bonus() {
            pay();
        }

        @Reminder(dueTime = "1000h")
        void other() {}
    }

    @Actor("Customer")
    static class WithoutBonus extends Customer {

        WithoutBonus(ActorState<Integer> bonuses, ActorContext context) {
            super(bonuses, context);
        }

        @Reminder(dueTime = "1000h")
        void other() {}
    }

    @Actor("Customer")
    static class WithoutReminders extends Customer {

        WithoutReminders(ActorState<Integer> bonuses, ActorContext context) {
            super(bonuses, context);
        }
    }

    @Actor("Customer")
    static class Renamed extends Customer {

        Renamed(ActorState<Integer> bonuses, ActorContext context) {
            super(bonuses, context);
        }

        @Reminder(dueTime = "2h", formerNames = "bonus")
        void gift() {
            pay();
        }
    }

    @Actor("Customer")
    static class Ambiguous {

        @Reminder(formerNames = "bonus")
        void gift() {}

        @Reminder
        void bonus() {}
    }

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final LocalActors actors = new LocalActors();

    private void deploy(String dueTime) {
        deploy(dueTime, "", "");
    }

    private void deploy(String dueTime, String period, String ttl) {
        Map<String, String> times = Map.of("DUE", dueTime, "PERIOD", period, "TTL", ttl);
        actors.deploy(ActorClass.of(WithBonus.class, text -> times.getOrDefault(text, text)), TimeSource.of(clock));
    }

    private void deploy(Class<?> type) {
        actors.deploy(new ActorClass(type), TimeSource.of(clock));
    }

    /** Returns the number of bonuses. */
    private int visit() {
        return Integer.parseInt(actors.call(ANN, "visit", ""));
    }

    private void pass(int hours) {
        clock.advanceTimeBy(Duration.ofHours(hours));
    }

    private JobSpec scheduled(String name) {
        return Objects.requireNonNull(actors.reminders.get(name), name);
    }

    private static String hour(int hour) {
        return Instant.EPOCH.plus(Duration.ofHours(hour)).toString();
    }

    private void fire(String name) {
        deliver(scheduled(name));
    }

    /** As a scheduler, which has the reminder until its call has ended, and ignores the result if it was replaced. */
    @SuppressWarnings("ReferenceEquality")
    private void deliver(JobSpec job) {
        String name = job.key().name();
        TriggerResult result = actors.host()
                .trigger(ANN, ActorTrigger.reminder(name, job.data()))
                .block(LocalActors.LIMIT);
        if (actors.reminders.get(name) == job && (job.schedule() == null || result == TriggerResult.CANCEL)) {
            actors.reminders.remove(name);
        }
    }

    private void assertWaits(String name) {
        assertThatThrownBy(() -> fire(name))
                .hasMessageContaining("there is no @Reminder method with the name '" + name + "'")
                .matches(error -> TriggerOutcome.of(error).kind() == TriggerOutcome.Kind.DECLINED);
    }

    private void payFirstBonus() {
        deploy("2h");
        visit();
        pass(2);
        fire("bonus");
    }

    @Test
    void aReminderThatHasFiredDoesNotFireAgainAfterAnEditAnAbsenceOrARollback() {
        payFirstBonus();

        for (Runnable deployment : List.<Runnable>of(
                () -> deploy("3h"),
                () -> deploy("2h"),
                () -> deploy(WithoutBonus.class),
                () -> deploy("4h"),
                () -> deploy(""),
                () -> deploy("2h"),
                () -> deploy(WithoutReminders.class),
                () -> deploy(Renamed.class),
                () -> deploy(hour(100)))) {
            deployment.run();
            assertThat(visit()).isOne();
            assertThat(actors.reminders).containsOnlyKeys("other");
        }
    }

    @Test
    void aReminderThatHasFiredUnderAnEarlierReleaseDoesNotFireAgainAndKeepsItsTimesForThatRelease() {
        actors.put(ANN, "state", "1");
        actors.put(ANN, "inlay-reminders", "{\"bonus\":[\"2h\",\"\",\"\"]}");

        deploy("3h");
        visit();

        assertThat(actors.reminders).containsOnlyKeys("other");
        assertThat(actors.state(ANN))
                .containsEntry(
                        "inlay-reminders",
                        "{\"bonus\":[\"2h\",\"\",\"\"],\"inlay.progress\":[\"bonus\",\"\",\"0\",\"ended\","
                                + "\"other\",\"1970-01-01T00:00:00Z\",\"0\",\"declared\"],\"other\":[\"1000h\",\"\",\"\"]}");
    }

    @Test
    void aReminderThatHasFiredDoesNotComeBackInAnotherScheduler() {
        payFirstBonus();
        actors.reminders.clear();
        actors.epoch = "second";

        deploy("2h");
        visit();

        assertThat(actors.reminders).containsOnlyKeys("other");
        assertThat(scheduled("other").dueTime()).isEqualTo(hour(1000));
    }

    @Test
    void anActorThatBeginsAgainGetsItsReminderAgain() {
        payFirstBonus();
        deploy(WithoutBonus.class);
        actors.call(ANN, "leave", "");
        assertThat(actors.state(ANN)).isEmpty();

        deploy("2h");
        visit();

        assertThat(scheduled("bonus").dueTime()).isEqualTo(hour(4));
    }

    @Test
    void anEditedDelayCountsFromTheCreationOfTheReminder() {
        deploy("30h");
        visit();
        pass(28);

        deploy("29h");
        visit();
        assertThat(scheduled("bonus").dueTime()).isEqualTo(hour(29));

        deploy("30h");
        visit();
        assertThat(scheduled("bonus").dueTime()).isEqualTo(hour(30));
    }

    @Test
    void aTriggerForTheFormerTimePostponesTheReminderToALaterOne() {
        deploy("2h");
        visit();
        deploy("5h");
        pass(2);

        fire("bonus");
        assertThat(visit()).isZero();
        assertThat(scheduled("bonus").dueTime()).isEqualTo(hour(5));

        pass(3);
        fire("bonus");
        assertThat(visit()).isOne();
        assertThat(actors.reminders).containsOnlyKeys("other");
    }

    @Test
    void aTriggerOfAnEarlierReleaseIsPostponedByTheDifference() {
        deploy("2h");
        visit();
        actors.put(ANN, "inlay-reminders", "{\"bonus\":[\"2h\",\"\",\"\"],\"other\":[\"1000h\",\"\",\"\"]}");
        deploy("5h");
        pass(2);

        fire("bonus");

        assertThat(visit()).isZero();
        assertThat(scheduled("bonus").dueTime()).isEqualTo(hour(5));
    }

    @Test
    void aTriggerForTheFormerTimeIsTheOnlyCallIfTheNewTimeHasPassed() {
        deploy("2h");
        visit();
        deploy("1h");
        pass(2);

        fire("bonus");

        assertThat(visit()).isOne();
        assertThat(actors.reminders).containsOnlyKeys("other");
    }

    @Test
    void aTriggerThatIsOnItsWayWhileACallAppliesTheEditIsTheOnlyCall() {
        deploy("2h");
        visit();
        pass(2);
        JobSpec claimed = scheduled("bonus");
        deploy("3h");
        visit();

        deliver(claimed);

        assertThat(visit()).isOne();
        assertThat(actors.reminders).containsOnlyKeys("other");
    }

    @Test
    void aLimitedNumberOfCallsCountsThoseBeforeAnEdit() {
        deploy("", "R3/PT1H", "");
        visit();
        pass(1);
        fire("bonus");

        deploy("", "R3/PT10H", "");
        pass(1);
        fire("bonus");
        assertThat(scheduled("bonus"))
                .extracting(JobSpec::dueTime, JobSpec::schedule, JobSpec::repeats)
                .containsExactly(hour(10), "@every 10h0m0s", 1);

        deploy("", "R2/PT10H", "");
        assertThat(visit()).isEqualTo(2);
        assertThat(actors.reminders).containsOnlyKeys("other");

        deploy("", "R5/PT10H", "");
        visit();
        assertThat(scheduled("bonus").repeats()).isEqualTo(3);
    }

    @Test
    void anEditedPeriodGoesOnWithItsNextDueTimeAndKeepsTheExpiry() {
        deploy("1h", "24h", "100h");
        visit();
        pass(30);

        deploy("1h", "12h", "100h");
        visit();

        assertThat(scheduled("bonus"))
                .extracting(JobSpec::dueTime, JobSpec::ttl)
                .containsExactly(hour(37), hour(101));
    }

    @Test
    void aSingleCallThatBecomesAPeriodGoesOn() {
        payFirstBonus();

        deploy("2h", "24h", "");
        visit();

        assertThat(scheduled("bonus").dueTime()).isEqualTo(hour(26));
    }

    @Test
    void anEditChangesNothingThatTheActorHasScheduledOrDeletedItself() {
        deploy("1h", "24h", "");
        visit();
        actors.call(ANN, "plan", "");
        JobSpec planned = scheduled("bonus");

        deploy("1h", "12h", "");
        visit();
        assertThat(scheduled("bonus")).isSameAs(planned);

        actors.call(ANN, "cancel", "");
        deploy("1h", "6h", "");
        visit();
        assertThat(actors.reminders).containsOnlyKeys("other");
    }

    @Test
    void aDeclarationThatHasExpiredDoesNotKeepAnActorFromSaving() {
        deploy("1h", "1h", hour(10));
        pass(20);

        assertThat(visit()).isZero();

        assertThat(actors.reminders).containsOnlyKeys("other");
    }

    @Test
    void aVersionWithoutTheMethodLeavesTheReminderToOneThatHasIt() {
        deploy("2h");
        visit();
        pass(2);

        deploy(WithoutBonus.class);
        visit();
        assertWaits("bonus");

        deploy("2h");
        fire("bonus");
        assertThat(visit()).isOne();
    }

    @Test
    void aReminderThatNoVersionDeclaresIsDormantUntilOneDoes() {
        for (Class<?> without : List.of(WithoutBonus.class, WithoutReminders.class)) {
            deploy("2h");
            actors.call(ANN, "leave", "");
            visit();
            String due = TimeSource.of(clock).now().plus(Duration.ofHours(2)).toString();

            deploy(without);
            visit();
            pass(2);
            fire("bonus");
            assertThat(visit()).isZero();
            assertThat(actors.reminders).containsOnlyKeys("other");

            deploy("2h");
            visit();
            assertThat(scheduled("bonus").dueTime()).isEqualTo(due);
        }
    }

    @Test
    void aReminderThatTheActorHasCreatedWaitsWithoutALimit() {
        deploy("");
        visit();
        actors.call(ANN, "plan", "");

        deploy(WithoutBonus.class);
        pass(200);

        assertWaits("bonus");
    }

    @Test
    void aReminderWhoseAnnotationLosesItsTimeIsDormant() {
        deploy("2h");
        visit();
        deploy("");
        pass(2);

        fire("bonus");
        assertThat(visit()).isZero();

        deploy("2h");
        visit();
        assertThat(scheduled("bonus").dueTime()).isEqualTo(hour(2));
    }

    @Test
    void aRenamedReminderFiresOnceUnderItsFormerName() {
        deploy("2h");
        visit();

        deploy(Renamed.class);
        visit();
        assertThat(actors.reminders).containsOnlyKeys("bonus", "other");
        fire("bonus");

        assertThat(visit()).isOne();
        assertThat(actors.reminders).containsOnlyKeys("other");
    }

    @Test
    void aRenamedReminderThatHasFiredDoesNotFireAgainAfterARollback() {
        deploy(Renamed.class);
        visit();
        fire("gift");

        deploy("2h");

        assertThat(visit()).isOne();
        assertThat(actors.reminders).containsOnlyKeys("other");
    }

    @Test
    void aReminderThatARollbackHasCreatedUnderItsFormerNameTooFiresOnce() {
        deploy(Renamed.class);
        visit();
        deploy("2h");
        visit();
        fire("bonus");
        assertWaits("gift");

        deploy(Renamed.class);
        fire("gift");

        assertThat(visit()).isOne();
        assertThat(actors.reminders).containsOnlyKeys("other");
    }

    @Test
    void theContextChangesAReminderUnderAllItsNames() {
        deploy(Renamed.class);
        visit();

        actors.call(ANN, "plan", "");
        assertThat(actors.reminders).containsOnlyKeys("bonus");

        actors.call(ANN, "cancel", "");
        assertThat(actors.reminders).isEmpty();
    }

    @Test
    void aFormerNameCannotBeThatOfAnotherReminder() {
        assertThatThrownBy(() -> new ActorClass(Ambiguous.class))
                .hasMessageContaining("two @Reminder methods with the name 'bonus'");
    }
}
