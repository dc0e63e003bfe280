package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Keeps the trigger of a reminder from running after this instance has replaced or deleted that reminder.
 *
 * <p>A trigger names no version of its reminder. One that had arrived before the change is obsolete for certain. One that arrives soon
 * afterwards, although nothing should be due, goes back to the scheduler, which drops it if its reminder has changed. Thread-safe.
 */
final class DueReminders {

    /** How long a trigger can be on its way from the scheduler. */
    private static final Duration TRANSIT = Duration.ofSeconds(10);

    private static final long MAX_BYTES = 4 << 20;

    /** What a remembered change holds beside its texts, in bytes. */
    private static final int OVERHEAD = 200;

    private record Name(ActorKey actor, String reminder) {
        long bytes() {
            return (long) OVERHEAD + actor.id().length() + reminder.length();
        }
    }

    /** @param firstDue of the new reminder; {@link Instant#MAX} if there is none */
    private record Change(long nanoTime, Instant firstDue) {}

    /** A trigger in this instance. */
    static final class Arrival {

        private final String reminder;
        private volatile boolean isObsolete;
        private volatile boolean isInDoubt;

        private Arrival(String reminder) {
            this.reminder = reminder;
        }

        /** To be called when the actor has ended its earlier turns. */
        Mono<ActorHost.TriggerResult> unlessChanged(Mono<ActorHost.TriggerResult> delivery) {
            if (isObsolete) {
                return Mono.just(ActorHost.TriggerResult.CONTINUE);
            }
            return isInDoubt
                    ? Mono.error(new UndeliveredException(
                            new IllegalStateException("the reminder '" + reminder + "' has just been changed")))
                    : delivery;
        }
    }

    private final TimeSource time;
    private final Map<ActorKey, List<Arrival>> arrivals = new HashMap<>();

    /** The oldest first. */
    private final LinkedHashMap<Name, Change> recent = new LinkedHashMap<>();

    private long recentBytes;

    DueReminders(TimeSource time) {
        this.time = time;
    }

    /** Follows the changes of a reminder for as long as its trigger is here. */
    <T> Mono<T> deliver(ActorKey actor, String reminder, Function<Arrival, Mono<T>> delivery) {
        return Mono.using(() -> arrive(actor, reminder), delivery, arrival -> leave(actor, arrival));
    }

    private synchronized Arrival arrive(ActorKey actor, String reminder) {
        Arrival arrival = new Arrival(reminder);
        // Only once, because Dapr's scheduler counts a trigger that comes back as a failed attempt.
        Change change = forget(new Name(actor, reminder));
        arrival.isInDoubt = change != null && isRecent(change) && time.now().isBefore(change.firstDue());
        arrivals.computeIfAbsent(actor, _ -> new ArrayList<>(1)).add(arrival);
        return arrival;
    }

    private synchronized void leave(ActorKey actor, Arrival arrival) {
        arrivals.computeIfPresent(actor, (_, all) -> all.remove(arrival) && all.isEmpty() ? null : all);
    }

    /**
     * Makes a change in the scheduler.
     *
     * @param reminder null for all reminders of the actor
     * @param firstDue no trigger of the new reminder is due earlier; {@link Instant#MAX} for a deletion
     */
    Mono<Void> change(ActorKey actor, @Nullable String reminder, Instant firstDue, Mono<Void> write) {
        return Mono.defer(() -> {
            List<Arrival> earlier = arrivalsOf(actor, reminder);
            return write.doOnSuccess(_ -> changed(actor, reminder, firstDue, earlier));
        });
    }

    private synchronized List<Arrival> arrivalsOf(ActorKey actor, @Nullable String reminder) {
        return arrivals.getOrDefault(actor, List.of()).stream()
                .filter(arrival -> reminder == null || arrival.reminder.equals(reminder))
                .toList();
    }

    private synchronized void changed(
            ActorKey actor, @Nullable String reminder, Instant firstDue, List<Arrival> earlier) {
        earlier.forEach(arrival -> arrival.isObsolete = true);
        boolean isNothingDue = time.now().isBefore(firstDue);
        List<Arrival> present = arrivalsOf(actor, reminder);
        present.forEach(arrival -> arrival.isInDoubt = isNothingDue);
        if (reminder == null) {
            return;
        }
        Name name = new Name(actor, reminder);
        forget(name);
        // A reminder has one trigger at a time, so no other is on its way if one is here.
        if (isNothingDue && present.isEmpty() && earlier.isEmpty()) {
            recent.put(name, new Change(time.nanoTime(), firstDue));
            recentBytes += name.bytes();
        }
        while (!recent.isEmpty()
                && (recentBytes > MAX_BYTES || !isRecent(recent.firstEntry().getValue()))) {
            forget(recent.firstEntry().getKey());
        }
    }

    private @Nullable Change forget(Name name) {
        Change change = recent.remove(name);
        recentBytes -= change == null ? 0 : name.bytes();
        return change;
    }

    private boolean isRecent(Change change) {
        return time.since(change.nanoTime()).compareTo(TRANSIT) < 0;
    }
}
