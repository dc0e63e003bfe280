package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorKey;
import dev.inlay.actor.Schedule;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.ActorTrigger.Kind;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.actor.typed.ReminderProgress.State;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * The reminders of an active actor that its class declares with times. They exist as long as the actor has state.
 *
 * <p>The state has {@linkplain RemindersDocument their progress}, which outlives the edits and the absence of a declaration. So each is
 * created once in the life of an actor, and a call that has been made is not made again. A reminder for which this class has no
 * method is left alone, because another version may have one.
 */
final class DeclaredReminders {

    private final ActorClass.Triggered declared;
    private final JsonCodec codec;
    private final TimeSource time;
    private RemindersDocument stored;
    private RemindersDocument next;
    private String epoch;

    /** Whether {@link #stored} agrees with the declarations. */
    private boolean isSettled;

    private boolean isNextSettled;

    /** The names that the scheduler had at the activation; null if it was not asked, and after the activation. */
    private @Nullable Set<String> present;

    /** The reminder whose trigger causes the activation; null after the activation. */
    private @Nullable String due;

    /** The reminder whose trigger has caused the activation, if that trigger is for a time or a name that no longer applies. */
    private @Nullable String superseded;

    /** The reminder whose method the current turn has run. */
    private @Nullable String called;

    /** Those that this activation has moved. A trigger for the earlier time may be on its way. */
    private List<String> moved = List.of();

    /** @param stored the value of the key; null if there is none */
    DeclaredReminders(ActorClass.Triggered declared, JsonCodec codec, TimeSource time, byte @Nullable [] stored) {
        this.declared = declared;
        this.codec = codec;
        this.time = time;
        this.stored = RemindersDocument.read(stored, codec);
        this.next = this.stored;
        this.epoch = this.stored.epoch();
    }

    /**
     * Asks the scheduler which reminders are still to come, if {@link #update} needs to know. To be called first.
     *
     * @param dueReminder the one whose trigger causes the activation
     */
    Mono<Void> restore(ActorKey actor, RawActorClient client, @Nullable String dueReminder) {
        due = dueReminder;
        return client.reminderEpoch()
                .filter(current -> !current.isEmpty())
                .doOnNext(current -> epoch = current)
                .then(Mono.defer(() -> stored.reminders().entrySet().stream().anyMatch(this::isInDoubt)
                        ? client.listReminders(actor)
                                .map(reminder -> reminder.key().name())
                                .collect(Collectors.toSet())
                                .doOnNext(names -> present = names)
                                .then()
                        : Mono.empty()));
    }

    private boolean isInDoubt(Map.Entry<String, ReminderProgress> reminder) {
        ReminderProgress progress = reminder.getValue();
        if (isInOtherScheduler()) {
            return !progress.isOver();
        }
        String name = declared.names().resolve(reminder.getKey());
        return name != null
                && progress.isScheduled()
                && (!Objects.equals(progress.times(), declared.schedules().get(name))
                        || storedNames(stored.reminders(), name).size() > 1);
    }

    private boolean isInOtherScheduler() {
        return !epoch.equals(stored.epoch());
    }

    /** There are several if versions with different names for the reminder have had the actor. */
    private List<String> storedNames(Map<String, ReminderProgress> reminders, String name) {
        return reminders.keySet().stream()
                .filter(each -> name.equals(declared.names().resolve(each)))
                .sorted()
                .toList();
    }

    /**
     * Creates, moves and deletes reminders if that is necessary.
     *
     * @param hasState whether the actor has state after the current call
     * @return the change of the key; null if there is none
     */
    @Nullable StateChange update(boolean hasState, Wakeups wakeups) {
        isNextSettled = hasState;
        if (!hasState) {
            stored.reminders().keySet().forEach(name -> wakeups.changeByDefault(Kind.REMINDER, name, null));
            next = RemindersDocument.NONE;
        } else if (isSettled && called == null && !wakeups.hasChanges()) {
            next = stored;
        } else {
            next = new Update(wakeups).apply();
        }
        present = null;
        due = null;
        called = null;
        return next.equals(stored) ? null : next.toChange(codec);
    }

    /** What one turn of an actor with state does to its declared reminders. */
    private final class Update {

        private final Map<String, ReminderProgress> reminders = new HashMap<>(stored.reminders());
        private final Instant now = time.now();
        private final Wakeups wakeups;

        Update(Wakeups wakeups) {
            this.wakeups = wakeups;
        }

        RemindersDocument apply() {
            noteMissing();
            declared.schedules().forEach(this::noteOwnChange);
            noteCall();
            declared.schedules().forEach(this::follow);
            reminders.replaceAll(this::withoutTimes);
            return new RemindersDocument(reminders, epoch);
        }

        private void noteMissing() {
            Set<String> names = present;
            if (names == null) {
                return;
            }
            reminders.replaceAll((name, progress) -> {
                if (names.contains(name) || name.equals(due) || progress.isOver()) {
                    return progress;
                } else if (isInOtherScheduler()) {
                    return progress.state() == State.REPLACED
                            ? new ReminderProgress(null, null, 0, State.DECLARED)
                            : progress.dormant();
                }
                return progress.isScheduled() ? progress.with(State.ENDED) : progress;
            });
        }

        /** What the actor has scheduled or deleted itself is not for a later edit of the annotation to change. */
        private void noteOwnChange(String name, Schedule times) {
            State state = wakeups.changeOfReminder(name);
            if (state == null) {
                return;
            }
            List<String> names = storedNames(reminders, name);
            for (String each : names.isEmpty() ? List.of(name) : names) {
                ReminderProgress before = reminders.get(each);
                reminders.put(
                        each,
                        before == null || before.times() == null
                                ? new ReminderProgress(times, now, 0, state)
                                : before.with(state));
            }
        }

        private void noteCall() {
            String name = called;
            ReminderProgress before = name == null ? null : reminders.get(name);
            if (name == null || before == null || !before.isScheduled()) {
                return;
            }
            ReminderProgress after = before.called();
            reminders.put(name, after);
            if (!after.isOver()) {
                return;
            }
            if (moved.contains(name)) {
                delete(name);
            }
            // A version that knows the reminder by another name must not create it.
            declared.names()
                    .all(name)
                    .forEach(other -> reminders.putIfAbsent(
                            other, new ReminderProgress(after.times(), after.since(), 0, State.ENDED)));
        }

        private void follow(String name, Schedule times) {
            List<String> names = storedNames(reminders, name);
            if (names.isEmpty()) {
                create(name, times);
                return;
            }
            if (names.stream().anyMatch(each -> progress(each).state() == State.REPLACED)) {
                return;
            }
            String furthest = names.stream()
                    .max(Comparator.comparing((String each) -> progress(each).isOver())
                            .thenComparing(each -> progress(each).calls())
                            .thenComparing(each -> progress(each).isScheduled()))
                    .orElseThrow();
            if (!times.equals(progress(furthest).times())) {
                edit(furthest, times);
            }
            names.stream().filter(each -> !each.equals(furthest)).forEach(each -> dropDuplicate(each, furthest));
        }

        private ReminderProgress progress(String name) {
            return Objects.requireNonNull(reminders.get(name));
        }

        private void create(String name, Schedule times) {
            boolean hasExpired = ReminderProgress.first(times, now) == null;
            reminders.put(name, new ReminderProgress(times, now, 0, hasExpired ? State.ENDED : State.DECLARED));
            if (!hasExpired) {
                wakeups.changeByDefault(Kind.REMINDER, name, times);
            }
        }

        /** One that is over stays as it is stored, unless the new times extend it. */
        private void edit(String name, Schedule times) {
            ReminderProgress before = progress(name);
            boolean isDue = name.equals(due) && before.isScheduled();
            if (before.isOver() && !before.isExtendedBy(times)) {
                return;
            } else if (isDue && !ReminderProgress.isOnce(times)) {
                // Replacing the reminder before its call has succeeded would end the retries of that call.
                isNextSettled = false;
                return;
            }
            Instant since = Objects.requireNonNullElse(before.since(), isDue ? before.createdIfDue(now) : now);
            Schedule rest = ReminderProgress.remainder(times, since, before.calls(), now);
            ReminderProgress after = new ReminderProgress(times, since, before.calls(), State.DECLARED);
            if (rest == null) {
                if (!before.isOver()) {
                    reminders.put(name, after.isOver() ? after : after.with(State.ENDED));
                    delete(name);
                }
                return;
            }
            reminders.put(name, after);
            boolean isThisTrigger = isDue
                    && ReminderProgress.isOnce(Objects.requireNonNull(before.times()))
                    && !Instant.parse(rest.dueTime()).isAfter(now);
            if (!isThisTrigger) {
                boolean beginsNow = since.equals(now)
                        && before.calls() == 0
                        && rest.dueTime().equals(String.valueOf(ReminderProgress.first(times, now)));
                wakeups.changeByDefault(Kind.REMINDER, name, beginsNow ? times : rest);
                moved = Stream.concat(moved.stream(), Stream.of(name)).toList();
                supersede(name);
            }
        }

        private void dropDuplicate(String name, String kept) {
            ReminderProgress duplicate = progress(name);
            if (duplicate.isScheduled()) {
                delete(name);
            }
            if (!progress(kept).isOver()) {
                reminders.remove(name);
            } else if (!duplicate.isOver()) {
                reminders.put(name, new ReminderProgress(progress(kept).times(), duplicate.since(), 0, State.ENDED));
            }
        }

        /** The method is still there, but its annotation has no times any more. */
        private ReminderProgress withoutTimes(String storedName, ReminderProgress progress) {
            String name = declared.names().resolve(storedName);
            if (name == null || declared.schedules().containsKey(name) || !progress.isScheduled()) {
                return progress;
            }
            delete(storedName);
            return progress.dormant();
        }

        private void delete(String name) {
            wakeups.changeByDefault(Kind.REMINDER, name, null);
            supersede(name);
        }

        private void supersede(String name) {
            if (name.equals(due)) {
                superseded = name;
            }
        }
    }

    /** Whether the activation has moved or deleted the reminder whose trigger has caused it. True at most once. */
    boolean takeSuperseded(String name) {
        boolean isSuperseded = name.equals(superseded);
        superseded = null;
        return isSuperseded;
    }

    /** The current turn has run the method of a reminder; with null, it has failed after all. */
    void called(@Nullable String name) {
        called = name;
    }

    /** The key was written without this object, during a turn. */
    void replace(RemindersDocument written) {
        stored = written;
        next = written;
    }

    /**
     * Whether the class declares this reminder, but the actor should not have it. It can exist if the state could not be saved after
     * it was created, or if it could not be deleted.
     */
    boolean isLeftOver(String storedName) {
        String name = declared.names().resolve(storedName);
        return name != null
                && declared.schedules().containsKey(name)
                && stored.reminders().isEmpty();
    }

    /** The last change is in the store. */
    void saved() {
        stored = next;
        isSettled = isNextSettled;
    }
}
