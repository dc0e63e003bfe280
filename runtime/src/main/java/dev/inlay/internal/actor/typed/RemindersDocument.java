package dev.inlay.internal.actor.typed;

import dev.inlay.actor.Schedule;
import dev.inlay.codec.JsonCodec;
import dev.inlay.codec.TypeRef;
import dev.inlay.internal.actor.RawActorClient.StateChange;
import dev.inlay.internal.actor.ReservedKeys;
import dev.inlay.internal.actor.typed.ReminderProgress.State;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.state.StateValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What the state of an actor records about its declared reminders.
 *
 * <p>The JSON has the times of each reminder under its name. An earlier release takes the two other entries for reminders that are no
 * longer declared, and removes them.
 *
 * @param reminders by the names under which they were scheduled
 * @param epoch that of the scheduler which has them; empty if there is none
 */
record RemindersDocument(Map<String, ReminderProgress> reminders, String epoch) {

    /** The key in the state of the actor. */
    static final String KEY = ReservedKeys.REMINDERS;

    static final RemindersDocument NONE = new RemindersDocument(Map.of(), "");

    /** Documents of version 1 do not name it. A reminder with the name {@code version} has a list, not a number. */
    private static final int VERSION = 1;

    private static final String EPOCH = "inlay.epoch";

    /** Has the name, the time of creation, the number of calls and the state of one reminder after the other. */
    private static final String PROGRESS = "inlay.progress";

    private static final int PROGRESS_FIELDS = 4;
    private static final TypeRef<Map<String, List<String>>> LISTS = new TypeRef<>() {};

    RemindersDocument {
        reminders = Map.copyOf(reminders);
    }

    /** @param stored the value of the key; null if there is none */
    static RemindersDocument read(byte @Nullable [] stored, JsonCodec codec) {
        if (stored == null) {
            return NONE;
        }
        NewerFormatException.checkDocument(
                "the actor's key '" + KEY + "'", JsonCodec.standard().decode(stored, Object.class), VERSION);
        Map<String, List<String>> lists = codec.decode(stored, LISTS.type());
        if (lists == null) {
            return NONE;
        }
        Map<String, ReminderProgress> reminders = new HashMap<>();
        lists.forEach((name, list) -> {
            if (!name.equals(EPOCH) && !name.equals(PROGRESS)) {
                reminders.put(name, new ReminderProgress(times(list), null, 0, State.DECLARED));
            }
        });
        List<String> progress = lists.getOrDefault(PROGRESS, List.of());
        for (int i = 0; i + PROGRESS_FIELDS <= progress.size(); i += PROGRESS_FIELDS) {
            String name = progress.get(i);
            String since = progress.get(i + 1);
            reminders.put(
                    name,
                    new ReminderProgress(
                            times(lists.getOrDefault(name, List.of())),
                            since.isEmpty() ? null : Instant.parse(since),
                            Integer.parseInt(progress.get(i + 2)),
                            State.valueOf(progress.get(i + 3).toUpperCase(Locale.ROOT))));
        }
        return new RemindersDocument(reminders, String.join("", lists.getOrDefault(EPOCH, List.of())));
    }

    private static @Nullable Schedule times(List<String> list) {
        return list.size() == 3 ? new Schedule(list.get(0), list.get(1), list.get(2)) : null;
    }

    RemindersDocument with(String name, ReminderProgress progress) {
        Map<String, ReminderProgress> changed = new HashMap<>(reminders);
        changed.put(name, progress);
        return new RemindersDocument(changed, epoch);
    }

    /** The change that stores this document. */
    StateChange toChange(JsonCodec codec) {
        if (reminders.isEmpty()) {
            return new StateChange(KEY, null, Map.of());
        }
        Map<String, List<String>> lists = new TreeMap<>();
        List<String> progress = new ArrayList<>();
        new TreeMap<>(reminders).forEach((name, reminder) -> {
            Schedule times = reminder.times();
            Instant since = reminder.since();
            if (times != null) {
                lists.put(name, List.of(times.dueTime(), times.period(), times.ttl()));
            }
            progress.addAll(List.of(
                    name,
                    since == null ? "" : since.toString(),
                    Integer.toString(reminder.calls()),
                    reminder.state().name().toLowerCase(Locale.ROOT)));
        });
        lists.put(PROGRESS, progress);
        if (!epoch.isEmpty()) {
            lists.put(EPOCH, List.of(epoch));
        }
        return new StateChange(KEY, StateValue.json(codec.encode(lists)), Map.of());
    }
}
