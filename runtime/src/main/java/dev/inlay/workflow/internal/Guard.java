package dev.inlay.workflow.internal;

import dev.inlay.actor.internal.FencedState;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The reminder that exists while an activation of a workflow owes something. If it fires in a later activation, as after a crash, that
 * one takes over what may be owed. Without any of these rules a workflow can be stranded:
 *
 * <ol>
 *   <li>The guard is created before the commit, and deleted when nothing is owed.
 *   <li>Its name is never used again.
 *   <li>An activation relies only on its own guard, and ends after a write that has failed.
 *   <li>It lets the guard of another activation end only after a fenced write, with its own in place if anything is owed.
 *   <li>That write also stops a late first write of the other activation, even after a purge: see {@link InstanceStore}.
 * </ol>
 *
 * <p>One call at a time.
 */
final class Guard {

    /** Of a guard that replaces one that has fired. */
    static final Duration DELAY = Duration.ofSeconds(10);

    /** Between renewals while thousands of workflows wait for their activities. Each costs the scheduler two writes. */
    private static final int BACKLOG_PERIOD_SECONDS = 60;

    /** Most steps and activities end within this time, and after a crash somebody may be waiting for them. */
    static final Duration FIRST_DELAY = Duration.ofSeconds(3);

    private static final Duration HAND_OVER_DELAY = Duration.ofSeconds(1);

    private static final String PREFIX = Reminders.NEW_EVENT + "-guard-";

    private final String instanceId;
    private final FencedState activation;
    private final String ownPrefix;
    private final Reminders reminders;
    private final TimeSource time;
    private int created;
    private volatile @Nullable String name;

    Guard(String instanceId, FencedState activation, Reminders reminders, TimeSource time) {
        this.instanceId = instanceId;
        this.activation = activation;
        this.ownPrefix = PREFIX + activation.activationId() + "-";
        this.reminders = reminders;
        this.time = time;
    }

    static boolean isGuard(String reminder) {
        return reminder.startsWith(PREFIX);
    }

    boolean isOwn(String reminder) {
        return reminder.startsWith(ownPrefix);
    }

    boolean exists() {
        return name != null;
    }

    /** Creates the guard unless it exists. */
    Mono<Void> ensure() {
        return exists() ? Mono.empty() : create(time.now().plus(FIRST_DELAY));
    }

    /** The same when a guard has fired. What is still owed then takes long. */
    Mono<Void> renew(boolean hasBacklog) {
        if (exists()) {
            return Mono.empty();
        }
        Instant now = time.now();
        Instant due = now.plus(DELAY);
        if (hasBacklog) {
            due = ownSecondAfter(due);
            activation.expectCallAt(time.nanoTime() + Duration.between(now, due).toNanos());
        }
        return create(due);
    }

    /** Spreads a burst of workflows evenly over the period. The guards of one second share the scheduler's claims and commits. */
    private Instant ownSecondAfter(Instant earliest) {
        // The hash codes of numbered ids would leave some seconds empty.
        int own = new SplittableRandom(instanceId.hashCode()).nextInt(BACKLOG_PERIOD_SECONDS);
        long first = earliest.getEpochSecond() + 1;
        return Instant.ofEpochSecond(first + Math.floorMod(own - first, BACKLOG_PERIOD_SECONDS));
    }

    private Mono<Void> create(Instant due) {
        String next = ownPrefix + ++created;
        return reminders.create(instanceId, next, due).doOnSuccess(done -> name = next);
    }

    /** For an activation that ends with events in the inbox. Lets the next one begin soon; if this fails, it does after the delay. */
    void handOver() {
        reminders
                .create(instanceId, ownPrefix + "last", time.now().plus(HAND_OVER_DELAY))
                .onErrorComplete()
                .subscribe();
    }

    /** The reminder ends as soon as its trigger succeeds. */
    void fired(String reminder) {
        if (reminder.equals(name)) {
            name = null;
        }
    }

    /** Never fails: if the deletion does, the guard fires once without an effect. */
    Mono<Void> release() {
        String released = name;
        name = null;
        return released == null
                ? Mono.empty()
                : reminders.delete(instanceId, released).onErrorComplete();
    }
}
