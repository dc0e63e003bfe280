package dev.inlay.internal.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;

/** Random schedules, with triggers that are late by random times. */
class TriggerTimesPropertyTests {

    private static final Instant NOW = Instant.parse("2026-03-10T09:00:00Z");
    private static final List<String> SCHEDULES = List.of(
            "@every 1s", "@every 7s", "@every 1500ms", "@every 1h", "*/10 * * * * *", "0 */7 8-17 * * *", "@hourly");

    @RepeatedTest(300)
    void noDueTimeIsLostAndNoneIsTriggeredTwice(RepetitionInfo repetition) {
        long seed = Long.getLong("inlay.seed", 1) + repetition.getCurrentRepetition() - 1;
        SplittableRandom random = new SplittableRandom(seed);
        String schedule = SCHEDULES.get(random.nextInt(SCHEDULES.size()));
        String dueTime = random.nextBoolean() ? random.nextInt(5000) + "ms" : null;
        TriggerTimes times = TriggerTimes.of(schedule, dueTime, null, null, NOW, ZoneOffset.UTC);
        String description = "seed " + seed + ": " + schedule + " from " + dueTime;

        List<Instant> expected = dueTimes(times, 400);
        List<Trigger> triggers = triggers(times, random);

        for (Instant due : expected) {
            if (due.isAfter(triggers.get(triggers.size() - 1).begin)) {
                break;
            }
            assertThat(triggers.stream().filter(trigger -> trigger.covers(due)))
                    .as("%s, triggers for %s", description, due)
                    .hasSize(1);
        }
        assertThat(triggers).as(description).allSatisfy(trigger -> {
            assertThat(trigger.begin).isAfterOrEqualTo(trigger.due);
            assertThat(expected.contains(trigger.due) || trigger.due.isAfter(expected.get(399)))
                    .as("%s is a due time", trigger.due)
                    .isTrue();
        });
    }

    private static List<Instant> dueTimes(TriggerTimes times, int count) {
        List<Instant> all = new ArrayList<>();
        Instant due = times.first();
        while (due != null && all.size() < count) {
            all.add(due);
            due = times.next(due, all.size());
        }
        return all;
    }

    private static List<Trigger> triggers(TriggerTimes times, SplittableRandom random) {
        List<Trigger> triggers = new ArrayList<>();
        Instant clock = NOW;
        Instant previousBegin = Instant.MIN;
        Instant due = times.first();
        while (due != null && triggers.size() < 100) {
            Instant begin = due.isAfter(clock) ? due : clock;
            if (random.nextInt(4) == 0) {
                begin = begin.plusMillis(random.nextInt(30_000));
            }
            triggers.add(new Trigger(due, previousBegin, begin));
            previousBegin = begin;
            clock = begin.plusMillis(random.nextInt(3_000));
            due = times.nextAfter(due, triggers.size(), begin);
        }
        return triggers;
    }

    /** A trigger stands for the due times after the begin of the previous one until its own begin. */
    private record Trigger(Instant due, Instant previousBegin, Instant begin) {
        boolean covers(Instant time) {
            return time.isAfter(previousBegin) && !time.isAfter(begin) && !time.isBefore(due);
        }
    }
}
