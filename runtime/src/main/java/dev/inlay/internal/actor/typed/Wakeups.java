package dev.inlay.internal.actor.typed;

import dev.inlay.actor.ActorContext;
import dev.inlay.actor.ActorKey;
import dev.inlay.actor.Schedule;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.actor.ActorTimer;
import dev.inlay.internal.actor.ActorTrigger.Kind;
import dev.inlay.internal.actor.RawActorClient;
import dev.inlay.internal.app.ReminderData;
import dev.inlay.internal.call.ContextText;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.schedule.ReminderSchedule;
import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.job.JobClient;
import dev.inlay.pubsub.PublishClient;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.scheduler.FailurePolicy;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * The context of an active actor. Collects the changes of reminders and timers that a call makes; the last change of each counts.
 * Collects its events and changes of jobs, too, which may come from several threads. Used by one call at a time.
 */
final class Wakeups implements ActorContext {

    /** By Dapr's default, a reminder that has failed four times within seconds would be lost. */
    private static final FailurePolicy UNTIL_SUCCESS = new FailurePolicy.Constant(Duration.ofSeconds(10), null);

    private final ActorKey key;
    private final ActorClass type;
    private final JsonCodec codec;
    private final HeldValue.TurnState turn;
    private final ActorMessaging messaging;

    /** Null if there are none, because there can be many idle actors. */
    private @Nullable Map<Id, Change> changes;

    /** Null if there are none. Guarded by {@link #turn}, as the end of a turn is. */
    private @Nullable List<PublishRequest> messages;

    private long messageBytes;

    Wakeups(ActorKey key, ActorClass type, JsonCodec codec, HeldValue.TurnState turn, ActorMessaging messaging) {
        this.messaging = messaging;
        this.key = key;
        this.type = type;
        this.codec = codec;
        this.turn = turn;
    }

    /** Identifies a reminder or timer of an actor. */
    record Id(Kind kind, String name) {}

    /**
     * A change of a reminder or timer.
     *
     * @param schedule null to delete it
     * @param callback the method to call
     */
    record Change(Kind kind, String name, @Nullable Schedule schedule, String callback, JobData data) {

        Mono<Void> apply(RawActorClient client, ActorKey actor) {
            if (schedule == null) {
                return kind == Kind.REMINDER ? client.deleteReminder(actor, name) : client.deleteTimer(actor, name);
            } else if (kind == Kind.TIMER) {
                ActorTimer timer =
                        new ActorTimer(name, schedule.dueTime(), schedule.period(), schedule.ttl(), callback, data);
                return client.createTimer(actor, timer);
            }
            ReminderSchedule repeated = ReminderSchedule.ofPeriod(schedule.period());
            JobSpec job = new JobSpec(
                    new JobKey(JobTarget.actor(actor.type(), actor.id()), name),
                    repeated.schedule(),
                    emptyToNull(schedule.dueTime()),
                    emptyToNull(schedule.ttl()),
                    repeated.repeats(),
                    data,
                    UNTIL_SUCCESS);
            return client.createReminder(job, true);
        }

        private static @Nullable String emptyToNull(String text) {
            return text.isEmpty() ? null : text;
        }
    }

    /** @throws IllegalArgumentException if the times are invalid; the message says why */
    static void check(Kind kind, Schedule schedule) {
        // The formats and their combinations are valid at any time.
        times(kind, schedule, Instant.EPOCH);
    }

    static TriggerTimes times(Kind kind, Schedule schedule, Instant now) {
        if (kind == Kind.TIMER) {
            return TriggerTimes.ofPeriod(schedule.dueTime(), schedule.period(), schedule.ttl(), now);
        }
        ReminderSchedule repeated = ReminderSchedule.ofPeriod(schedule.period());
        return TriggerTimes.of(
                repeated.schedule(), schedule.dueTime(), schedule.ttl(), repeated.repeats(), now, ZoneOffset.UTC);
    }

    /**
     * All changes of a call.
     *
     * @param created those that are to be made before the state is saved
     * @param deleted those that are to be made afterwards
     * @param messages the events and changes of jobs that are to be saved with it
     */
    record Changes(List<Change> created, List<Change> deleted, List<PublishRequest> messages) {

        static final Changes NONE = new Changes(List.of(), List.of(), List.of());

        boolean isEmpty() {
            return created.isEmpty() && deleted.isEmpty() && messages.isEmpty();
        }

        /** The deletions of the timers that are created, for a call whose changes cannot be saved. */
        List<Change> timersUndone() {
            return created.stream()
                    .filter(change -> change.kind() == Kind.TIMER)
                    .map(timer -> new Change(Kind.TIMER, timer.name(), null, "", JobData.NONE))
                    .toList();
        }

        static Mono<Void> apply(List<Change> changes, RawActorClient client, ActorKey actor) {
            return Flux.fromIterable(changes)
                    .concatMap(change -> change.apply(client, actor))
                    .then();
        }
    }

    @Override
    public ActorKey key() {
        return key;
    }

    @Override
    public void createReminder(String name, Schedule schedule, @Nullable Object data) {
        create(Kind.REMINDER, name, schedule, ActorClass.find(type.reminders(), "Reminder", name), data);
    }

    @Override
    public void createTimer(String name, Schedule schedule, @Nullable Object data) {
        create(Kind.TIMER, name, schedule, ActorClass.find(type.timers(), "Timer", name), data);
    }

    private void create(Kind kind, String name, Schedule schedule, ActorMethod method, @Nullable Object data) {
        turn.checkChangeable();
        check(kind, schedule);
        String context =
                kind == Kind.REMINDER ? ContextText.write(messaging.context().capture(Context.empty())) : "";
        JobData json =
                ReminderData.ofJson(data == null ? new byte[0] : Arguments.writeData(method, data, codec), context);
        deleteUnderOtherNames(kind, name);
        changes().put(new Id(kind, name), new Change(kind, name, schedule, method.name(), json));
    }

    @Override
    public void deleteReminder(String name) {
        delete(Kind.REMINDER, name);
    }

    @Override
    public void deleteTimer(String name) {
        delete(Kind.TIMER, name);
    }

    private void delete(Kind kind, String name) {
        turn.checkChangeable();
        deleteUnderOtherNames(kind, name);
        changes().put(new Id(kind, name), new Change(kind, name, null, "", JobData.NONE));
    }

    /** It may exist under a name that it had before. */
    private void deleteUnderOtherNames(Kind kind, String name) {
        for (String other : (kind == Kind.REMINDER ? type.reminders() : type.timers())
                .names()
                .all(name)) {
            if (!other.equals(name)) {
                changes().put(new Id(kind, other), new Change(kind, other, null, "", JobData.NONE));
            }
        }
    }

    /** Whether a reminder or timer has been changed during this call. */
    boolean hasChanges() {
        return changes != null;
    }

    boolean hasMessages() {
        return messages != null;
    }

    /** What has been done to a reminder during this call, under any of its names; null for nothing. */
    ReminderProgress.@Nullable State changeOfReminder(String name) {
        ReminderProgress.State state = null;
        for (Change change : current().changes()) {
            if (change.kind() == Kind.REMINDER
                    && name.equals(type.reminders().names().resolve(change.name()))) {
                if (change.schedule() != null) {
                    return ReminderProgress.State.REPLACED;
                }
                state = ReminderProgress.State.ENDED;
            }
        }
        return state;
    }

    @Override
    public PublishClient publishClient() {
        return messaging.publishClient(this::add);
    }

    @Override
    public JobClient jobClient() {
        return messaging.jobClient(this::add);
    }

    void add(PublishRequest message) {
        synchronized (turn) {
            turn.checkChangeable();
            long bytes = messageBytes + ActorOutbox.size(message);
            ActorOutbox.checkSize(key, bytes);
            if (messages == null) {
                messages = new ArrayList<>();
            }
            messages.add(message);
            messageBytes = bytes;
        }
    }

    private Map<Id, Change> changes() {
        Map<Id, Change> current = changes;
        if (current == null) {
            current = new LinkedHashMap<>();
            changes = current;
        }
        return current;
    }

    /** Creates what the class declares, or deletes it, unless the actor has done either itself during this call. */
    void changeByDefault(Kind kind, String name, @Nullable Schedule schedule) {
        ActorMethod method = kind == Kind.TIMER ? type.timers().methods().get(name) : null;
        JobData data = kind == Kind.REMINDER ? ReminderData.DECLARED : JobData.NONE;
        changes()
                .putIfAbsent(
                        new Id(kind, name),
                        new Change(kind, name, schedule, method == null ? "" : method.name(), data));
    }

    /** Returns the changes and forgets them. */
    Changes take() {
        if (changes == null && messages == null) {
            return Changes.NONE;
        }
        Snapshot all = current();
        restore(null);
        List<Change> created = new ArrayList<>();
        List<Change> deleted = new ArrayList<>();
        List<PublishRequest> committed = new ArrayList<>();
        for (Change change : all.changes()) {
            if (change.kind() == Kind.REMINDER && type.hasTransactionalReminders()) {
                committed.add(
                        ReminderChange.toMessage(key, change, messaging.time().now()));
            } else {
                (change.schedule() == null ? deleted : created).add(change);
            }
        }
        committed.addAll(all.messages());
        return new Changes(created, deleted, committed);
    }

    /** The changes of a turn up to some point. */
    record Snapshot(List<Change> changes, List<PublishRequest> messages) {}

    /** The changes so far, for {@link #restore}. */
    Snapshot current() {
        return new Snapshot(
                changes == null ? List.of() : List.copyOf(changes.values()),
                messages == null ? List.of() : List.copyOf(messages));
    }

    /** Goes back to earlier changes of the same turn; with null, to its beginning. */
    void restore(@Nullable Snapshot earlier) {
        changes = null;
        messages = null;
        messageBytes = 0;
        if (earlier != null) {
            earlier.changes().forEach(change -> changes().put(new Id(change.kind(), change.name()), change));
            earlier.messages().forEach(this::add);
        }
    }
}
