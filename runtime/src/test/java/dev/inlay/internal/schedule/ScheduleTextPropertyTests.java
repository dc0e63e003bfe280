package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.support.Durations;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.function.Supplier;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tuple;

/** Every text is either rejected with a reason, or gives times that advance and that a scheduler can wait for. */
class ScheduleTextPropertyTests {

    private static final Instant NOW = Instant.parse("2026-03-10T09:00:00.123456Z");
    private static final JobKey KEY = new JobKey(JobTarget.actor("Cart", "1"), "expire");

    @Property(seed = "1", tries = 1000)
    void aJobIsHandledOrRejected(
            @ForAll("schedules") String schedule, @ForAll("times") String dueTime, @ForAll("times") String ttl) {
        assertHandledOrRejected(() -> {
            TriggerTimes.checkLimits(new JobSpec(KEY, schedule, dueTime, ttl, null, JobData.NONE, null));
            return TriggerTimes.of(schedule, dueTime, ttl, null, NOW, ZoneOffset.UTC);
        });
    }

    @Property(seed = "1", tries = 1000)
    void aTimerIsHandledOrRejected(
            @ForAll("periods") String period, @ForAll("times") String dueTime, @ForAll("times") String ttl) {
        assertHandledOrRejected(() -> TriggerTimes.ofPeriod(dueTime, period, ttl, NOW));
    }

    @Property(seed = "1")
    void thePeriodOfAReminderCanBeRegisteredAgain(@ForAll("reminderPeriods") String period) {
        ReminderSchedule schedule = ReminderSchedule.ofPeriod(period);
        JobSpec reminder = new JobSpec(KEY, schedule.schedule(), "1h", null, schedule.repeats(), JobData.NONE, null);
        TriggerTimes.checkLimits(reminder);

        assertThat(ReminderSchedule.ofPeriod(ReminderSchedule.periodOf(reminder)))
                .isEqualTo(schedule);
    }

    private static void assertHandledOrRejected(Supplier<TriggerTimes> parser) {
        TriggerTimes times;
        try {
            times = parser.get();
        } catch (IllegalArgumentException rejected) {
            assertThat(rejected.getMessage()).isNotBlank().doesNotContain("overflow");
            return;
        }
        Instant due = times.first();
        for (int triggered = 1; due != null && triggered < 4; triggered++) {
            assertThat(Durations.nanosUntil(NOW, due)).isNotNegative();
            Instant begin = due.isAfter(NOW) ? due : NOW;
            due = times.nextAfter(due, triggered, begin);
            assertThat(due == null || due.isAfter(begin))
                    .as("%s after %s", due, begin)
                    .isTrue();
        }
    }

    @Provide
    Arbitrary<String> schedules() {
        Arbitrary<String> field = Arbitraries.frequencyOf(
                Tuple.of(8, Arbitraries.of("*", "1", "*/60", "5-2")),
                Tuple.of(1, Arbitraries.strings().withChars("0139*?/,-|LMON").ofMaxLength(5)));
        return Arbitraries.oneOf(
                Arbitraries.of("", "@daily", "@every", "TZ= ", "TZ=Asia/Tokyo @yearly"),
                durations().map(duration -> "@every " + duration),
                field.list().ofSize(6).map(fields -> String.join(" ", fields)));
    }

    @Provide
    Arbitrary<String> times() {
        return Arbitraries.oneOf(
                Arbitraries.just(""),
                Arbitraries.of(
                        "0000-01-01T00:00:00+18:00",
                        "0001-01-01T00:00:00Z",
                        "1970-01-01T00:00:00Z",
                        "9999-12-31T23:59:59.999999999-18:00",
                        Instant.MAX.toString(),
                        Instant.MIN.toString()),
                durations());
    }

    @Provide
    Arbitrary<String> periods() {
        return Arbitraries.oneOf(
                durations(), Combinators.combine(numbers(), durations()).as((count, span) -> "R" + count + "/" + span));
    }

    @Provide
    Arbitrary<String> reminderPeriods() {
        Arbitrary<Integer> count = Arbitraries.integers().between(0, 999_999_999);
        return Arbitraries.oneOf(
                count.map(millis -> millis + "ms"),
                count.map(repeats -> "R" + repeats),
                Combinators.combine(count, count).as((repeats, seconds) -> "R" + repeats + "/PT" + seconds + "S"));
    }

    private static Arbitrary<String> durations() {
        Arbitrary<String> formats = Arbitraries.of(
                "%sns", "%sms", "%ss", "-%ss", "%sh", "-%sh", "0.%ss", "P%sY", "P%sM", "P%sW", "PT%sH", "PT%sS");
        return Combinators.combine(formats, numbers()).as((format, number) -> format.replace("%s", number));
    }

    private static Arbitrary<String> numbers() {
        return Arbitraries.of("0", "1", "60", "9999", "2562047", "999999999", "9223372036854775807");
    }
}
