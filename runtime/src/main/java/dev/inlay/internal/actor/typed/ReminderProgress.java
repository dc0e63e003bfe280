package dev.inlay.internal.actor.typed;

import dev.inlay.actor.Schedule;
import dev.inlay.internal.actor.ActorTrigger.Kind;
import dev.inlay.internal.schedule.ReminderSchedule;
import dev.inlay.internal.schedule.TriggerTimes;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How far one declared reminder of one actor has come.
 *
 * @param times those of the declaration with which it was scheduled; null while it is dormant, which means that it is not over but
 *     the scheduler does not have it
 * @param since when it was first created, from which its delay counts; null if an earlier release has created it
 * @param calls how often it has been called. Counted only if its declaration limits the number
 */
record ReminderProgress(@Nullable Schedule times, @Nullable Instant since, int calls, State state) {

    enum State {
        /** It follows its declaration. */
        DECLARED,

        /** The actor has replaced it by one with its own times. */
        REPLACED,

        /** The actor has deleted it, or it was found to be gone from the scheduler. */
        ENDED
    }

    /** Whether the scheduler should have it with {@link #times}. */
    boolean isScheduled() {
        return times != null && state == State.DECLARED && !isOver();
    }

    /** Whether it has no more calls to come. */
    boolean isOver() {
        return state == State.ENDED || (state == State.DECLARED && times != null && calls >= limit(times));
    }

    ReminderProgress with(State changed) {
        return new ReminderProgress(times, since, calls, changed);
    }

    ReminderProgress dormant() {
        return new ReminderProgress(null, since, calls, State.DECLARED);
    }

    ReminderProgress called() {
        return times == null || isEndless(times) ? this : new ReminderProgress(times, since, calls + 1, state);
    }

    /** Whether a declaration with these times asks for calls that the one with which the reminder has ended did not. */
    boolean isExtendedBy(Schedule edited) {
        if (times == null || state == State.DECLARED) {
            return calls < limit(edited);
        }
        boolean hasOtherExpiry = !times.ttl().isEmpty() && !times.ttl().equals(edited.ttl());
        return isEndless(edited) && (!isEndless(times) || hasOtherExpiry);
    }

    /** When a reminder without {@link #since} was created, judging by the fact that it is due now. */
    Instant createdIfDue(Instant now) {
        Instant due = times == null || !isOnce(times) ? null : first(times, now);
        return due == null || due.isBefore(now) ? now : now.minus(Duration.between(now, due));
    }

    /**
     * The rest of a declaration, in points in time. A single call that is overdue is made at once, and repeated calls go on with the
     * next due time.
     *
     * @return null if nothing is left
     */
    static @Nullable Schedule remainder(Schedule declared, Instant since, int calls, Instant now) {
        Instant first = calls < limit(declared) ? first(declared, since) : null;
        if (first != null && !first.isAfter(now) && !isOnce(declared)) {
            first = Wakeups.times(Kind.REMINDER, declared, since).nextAfter(first, 0, now);
        }
        if (first == null) {
            return null;
        }
        Instant expiry = TriggerTimes.expiry(declared.dueTime(), declared.ttl(), since);
        String period = isEndless(declared)
                ? declared.period()
                : declared.period().replaceFirst("^R\\d+", "R" + (limit(declared) - calls));
        return new Schedule(first.toString(), period, expiry == null ? "" : expiry.toString());
    }

    /** Null if it expires before. */
    static @Nullable Instant first(Schedule declared, Instant created) {
        try {
            return Wakeups.times(Kind.REMINDER, declared, created).first();
        } catch (IllegalArgumentException expired) {
            return null;
        }
    }

    static boolean isOnce(Schedule times) {
        return limit(times) == 1;
    }

    private static boolean isEndless(Schedule times) {
        return limit(times) == Integer.MAX_VALUE;
    }

    private static int limit(Schedule times) {
        ReminderSchedule repeated = ReminderSchedule.ofPeriod(times.period());
        Integer repeats = repeated.repeats();
        return repeated.schedule() == null ? 1 : repeats == null ? Integer.MAX_VALUE : repeats;
    }
}
