package dev.inlay.internal.contract;

import dev.inlay.internal.contract.ContractChange.Harm;
import dev.inlay.internal.contract.Difference.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Predicts what a deployment does to stored work, from the differences by which {@link ContractReader} will decide. Pure. */
public final class ContractComparison {

    private ContractComparison() {}

    /** The changed entries, in the order of their keys. */
    public static List<ContractChange> compare(List<ContractEntry> before, List<ContractEntry> after) {
        List<ContractChange> changes = new ArrayList<>();
        List<ContractEntry> added = new ArrayList<>(after);
        before.forEach(earlier -> added.remove(successorOf(earlier.key(), after)));
        for (ContractEntry earlier : before) {
            ContractEntry later = successorOf(earlier.key(), after);
            if (later == null) {
                changes.add(removed(earlier, added));
            } else if (!later.equals(earlier)) {
                changes.add(changed(earlier, later, after));
            }
        }
        added.forEach(entry -> changes.add(new ContractChange(entry.key(), List.of(), List.of("it is new"), true)));
        changes.sort(Comparator.comparing(ContractChange::entry));
        return changes;
    }

    private static @Nullable ContractEntry successorOf(String key, List<ContractEntry> entries) {
        return Stream.concat(
                        entries.stream().filter(entry -> entry.key().equals(key)),
                        entries.stream().filter(entry -> entry.formerKeys().contains(key)))
                .findFirst()
                .orElse(null);
    }

    private static ContractChange removed(ContractEntry entry, List<ContractEntry> added) {
        boolean mayBeRenamedSchedule = entry.kind() == WorkKind.SCHEDULE
                && added.stream().anyMatch(other -> other.kind() == WorkKind.SCHEDULE);
        Harm harm = mayBeRenamedSchedule
                ? new Harm(
                        "it is gone, and another schedule is new",
                        "if that is a rename, the schedule starts anew, and both names run during the deployment",
                        "add the old name to the formerNames of its annotation",
                        false)
                : harmOfRemoval("it is gone", entry.kind(), entry.name());
        return harm == null
                ? new ContractChange(entry.key(), List.of(), List.of("it is gone"), false)
                : new ContractChange(entry.key(), List.of(harm), List.of(), false);
    }

    /** Null if nothing is stranded: a schedule goes dormant, and the events of a listener belong to their topic. */
    private static @Nullable Harm harmOfRemoval(String change, WorkKind kind, String name) {
        String keep = "if it was removed, keep it until its stored work has ended";
        String rename = "if it was renamed, add its old name to the formerNames of its annotation; " + keep;
        return switch (kind) {
            case SCHEDULE, LISTENER, WORKFLOW_VALUE, STATE -> null;
            case ENTITY ->
                new Harm(
                        change,
                        "its repository no longer finds the stored entities",
                        "if its key space was renamed, write the old name into @KeySpace(\"" + name + "\")",
                        true);
            case TASK -> new Harm(change, "its stored tasks wait", rename, true);
            case JOB -> new Harm(change, "its jobs wait for an hour, and then fail", rename, true);
            case REMINDER -> new Harm(change, "its stored reminders do not fire", rename, true);
            case WORKFLOW, SIGNAL, UPDATE, ACTIVITY ->
                new Harm(change, "open workflows that use it stall", rename, true);
            case ACTOR, ACTOR_STATE ->
                new Harm(
                        change,
                        "actors no longer find what they have stored under '" + name + "'",
                        "if it was renamed, write its old name into its annotation",
                        true);
        };
    }

    private static ContractChange changed(ContractEntry earlier, ContractEntry later, List<ContractEntry> after) {
        List<Difference> forward = differences(earlier, later);
        List<Difference> backward = differences(later, earlier);
        List<Harm> harms = new ArrayList<>();
        List<String> harmless = new ArrayList<>();
        for (Difference difference : forward) {
            if (difference.isRequiredSuccessorIn(forward)) {
                continue;
            } else if (difference.type() != Type.ADDED) {
                harms.add(harm(difference, later.kind()));
            } else if (!difference.isSuccessorIn(forward)) {
                harmless.add(difference.field() + " is new, and null or zero in stored work");
            }
        }
        for (String former : earlier.formerNames()) {
            Harm harm = harmOfRemoval("its former name '" + former + "' is gone", earlier.kind(), former);
            if (harm != null && successorOf(ContractEntry.key(earlier.kind(), former), after) == null) {
                harms.add(harm);
            }
        }
        boolean isRenamed = !later.name().equals(earlier.name());
        if (isRenamed) {
            harmless.add("it is now named '" + later.name() + "'");
        }
        if (harms.isEmpty() && harmless.isEmpty()) {
            harmless.add("it has changed, and reads all stored work");
        }
        boolean oldCodeWaits = isRenamed || backward.stream().anyMatch(each -> holdsUpOldCode(each, later.kind()));
        return new ContractChange(earlier.key(), List.copyOf(harms), List.copyOf(harmless), oldCodeWaits);
    }

    private static List<Difference> differences(ContractEntry writer, ContractEntry reader) {
        return Stream.of(ContractSlot.NAMED_ARGUMENTS, ContractSlot.VALUE)
                .flatMap(slot -> slot.compare(writer, reader).stream())
                .toList();
    }

    private static boolean holdsUpOldCode(Difference backward, WorkKind kind) {
        boolean isLoss = backward.type() == Type.ADDED || backward.type() == Type.REMOVED;
        return backward.mayHarm(kind, true) && !(isLoss && (kind.readsInPart() || kind.failsCalls()));
    }

    private static Harm harm(Difference difference, WorkKind kind) {
        String field = difference.field();
        String cure = difference.cure();
        boolean isState = kind == WorkKind.STATE || kind == WorkKind.ENTITY;
        String outcome = isState ? "so its read fails" : "so it waits";
        String unreadable = "stored work cannot be read, " + outcome;
        return switch (difference.type()) {
            case ADDED, REQUIRED -> new Harm(field + " is new and required", unreadable, cure, true);
            case REMOVED ->
                new Harm(
                        field + " is gone",
                        kind.readsInPart() ? "events are read without it" : "stored work runs without its value",
                        cure,
                        false);
            case REJECTED -> new Harm(field + " is gone, and the mapper fails on unknown ones", unreadable, cure, true);
            case RENAMED ->
                new Harm(
                        field + " is gone, and the code has " + difference.quotedOthers() + " instead",
                        "stored work would run without its value, " + outcome,
                        cure,
                        true);
            case RETYPED ->
                new Harm(
                        difference.place() + " has changed from " + difference.name() + " to "
                                + difference.others().get(0),
                        "stored work whose value does not fit would get another value, " + outcome,
                        cure,
                        true);
            case UNKNOWN_CONSTANT, UNKNOWN_SUBTYPE ->
                new Harm(difference.place() + " has lost " + difference.name(), unreadable, cure, true);
        };
    }
}
