package dev.inlay.internal.contract;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.contract.Difference.Type;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** How one version of an entry reads what another has written. The shapes say what may go wrong, and each value says whether it does. Pure. */
final class VersionReading {

    /** In rising order. */
    enum Harm {
        /** A newer version has stored a field that this code drops, or has left out one that this code needs. */
        LOSS,
        /** The code would get another value than was stored. */
        WRONG_VALUE,
        /** The mapper fails. */
        UNREADABLE
    }

    record Misfit(Harm harm, Difference difference) {}

    /** Reads values with the reader's types, and writes them again. */
    interface RoundTrip {

        /**
         * @return null if they cannot be written
         * @throws CodecException if they cannot be read
         */
        @Nullable List<byte[]> apply(List<byte[]> values);
    }

    private static final byte[] ABSENT = {};

    private final ContractEntry writer;
    private final ContractEntry reader;
    private final ContractSlot slot;
    private final boolean isNewer;
    private final Shape written;
    private final List<Difference> differences;

    /**
     * @param steps the versions from the writer to the reader, including both
     * @param usual the fields that earlier versions lack, too, so that their absence says nothing about the writer
     */
    VersionReading(List<ContractEntry> steps, ContractSlot slot, boolean isNewer, List<Difference> usual) {
        this.writer = steps.get(0);
        this.reader = steps.get(steps.size() - 1);
        this.slot = slot;
        this.isNewer = isNewer;
        this.written = slot.written(writer, reader);
        List<Difference> all = slot.compare(writer, reader).stream()
                .map(each -> each.type() == Type.RENAMED ? unlessRemovedAlone(each, steps, slot) : each)
                .toList();
        this.differences = all.stream()
                .filter(each -> each.mayHarm(reader.kind(), isNewer) && !each.isSuccessorIn(all))
                .filter(each -> each.type() != Type.ADDED || usual.stream().noneMatch(each::isAt))
                .toList();
    }

    private VersionReading(VersionReading whole, List<Difference> differences) {
        this.writer = whole.writer;
        this.reader = whole.reader;
        this.slot = whole.slot;
        this.isNewer = whole.isNewer;
        this.written = whole.written;
        this.differences = differences;
    }

    /** The fields that a newer writer has added, and that the reader skips. */
    List<Difference> newerFields() {
        return differences.stream().filter(each -> each.type() == Type.REMOVED).toList();
    }

    /** The reading of all but the {@link #newerFields}. */
    VersionReading ofKnownFields() {
        return new VersionReading(
                this,
                differences.stream().filter(each -> each.type() != Type.REMOVED).toList());
    }

    /** If one deployment has only removed the field, those that were added by others are not its successors. */
    private static Difference unlessRemovedAlone(Difference renamed, List<ContractEntry> steps, ContractSlot slot) {
        for (int i = 1; i < steps.size() && steps.size() > 2; i++) {
            for (Difference step : slot.compare(steps.get(i - 1), steps.get(i))) {
                if (step.isAt(renamed) && (step.type() == Type.REMOVED || step.type() == Type.REJECTED)) {
                    return renamed.as(step.type());
                }
            }
        }
        return renamed;
    }

    ContractEntry writer() {
        return writer;
    }

    boolean isNewer() {
        return isNewer;
    }

    /** Whether no value can be harmed. */
    boolean isSafe() {
        return differences.isEmpty();
    }

    /** The stored values in the order of the reader's parameters. */
    List<byte[]> bind(List<byte[]> stored) {
        if (slot == ContractSlot.VALUE) {
            return stored;
        }
        List<String> names = ((Shape.Fields) written).names();
        List<Shape.Field> parameters = reader.parameters().fields();
        List<byte[]> bound = new ArrayList<>();
        for (int i = 0; i < parameters.size(); i++) {
            int from = sourceOf(i, names);
            bound.add(from >= 0 && from < stored.size() ? stored.get(from) : ABSENT);
        }
        return bound;
    }

    private int sourceOf(int index, List<String> names) {
        Shape.Field parameter = reader.parameters().fields().get(index);
        for (int i = 0; i < names.size(); i++) {
            if (parameter.equals(reader.parameters().readerOf(names.get(i)))) {
                return i;
            }
        }
        // Where a rename does not make the work wait, the argument stays in its position.
        boolean isRenamed = index < names.size()
                && differences.stream()
                        .anyMatch(each -> each.type() == Type.RENAMED
                                && each.isParameter()
                                && each.name().equals(names.get(index)));
        return isRenamed ? index : -1;
    }

    /** The worst that happens to these values; null if they arrive. */
    @Nullable Misfit check(List<byte[]> stored, RoundTrip roundTrip) {
        if (isSafe()) {
            return null;
        }
        Object tree;
        try {
            tree = slot.parse(stored, written);
        } catch (CodecException notJson) {
            // No version has written that, and the reader reports it.
            return null;
        }
        List<Difference> met =
                differences.stream().filter(each -> meets(each, tree)).toList();
        if (met.isEmpty()) {
            return null;
        }
        List<byte[]> again;
        try {
            again = roundTrip.apply(bind(stored));
        } catch (CodecException unreadable) {
            return new Misfit(
                    Harm.UNREADABLE,
                    met.stream()
                            .filter(each -> !each.isRequiredSuccessorIn(met))
                            .min(Comparator.comparing(VersionReading::isReadableAsARule))
                            .orElseThrow());
        }
        Object reread = again == null ? null : slot.parse(again, reader.parameters());
        return met.stream()
                .map(each -> misfit(each, tree, reread))
                .filter(each -> each != null)
                .max(Comparator.comparing(Misfit::harm))
                .orElse(null);
    }

    private static boolean isReadableAsARule(Difference difference) {
        return List.of(Type.ADDED, Type.REMOVED, Type.RENAMED, Type.RETYPED).contains(difference.type());
    }

    /** Whether the value has what the difference concerns. */
    private static boolean meets(Difference difference, @Nullable Object tree) {
        String name = difference.name();
        for (Object value : difference.path().select(tree)) {
            boolean isMet = switch (difference.type()) {
                case ADDED, REQUIRED -> value instanceof Map<?, ?> object && !object.containsKey(name);
                case REMOVED -> value instanceof Map<?, ?> object && object.get(name) != null;
                case REJECTED -> value instanceof Map<?, ?> object && object.containsKey(name);
                case RENAMED ->
                    value instanceof Map<?, ?> object
                            && object.get(name) != null
                            && !object.keySet().containsAll(difference.others());
                case UNKNOWN_CONSTANT -> value != null && name.equals(value.toString());
                case RETYPED, UNKNOWN_SUBTYPE -> true;
            };
            if (isMet) {
                return true;
            }
        }
        return false;
    }

    private @Nullable Misfit misfit(Difference difference, @Nullable Object tree, @Nullable Object reread) {
        return switch (difference.type()) {
            case ADDED -> isAlwaysWritten(difference, reread) ? new Misfit(Harm.LOSS, difference) : null;
            case REQUIRED -> null;
            case RENAMED -> hasMoved(difference, tree, reread) ? null : new Misfit(Harm.WRONG_VALUE, difference);
            case RETYPED -> isKept(difference, tree, reread) ? null : new Misfit(Harm.WRONG_VALUE, difference);
            case REMOVED, REJECTED, UNKNOWN_CONSTANT, UNKNOWN_SUBTYPE ->
                isNewer ? new Misfit(Harm.LOSS, difference) : null;
        };
    }

    /** A mapper that leaves out nulls has perhaps written the value with this very version. */
    private static boolean isAlwaysWritten(Difference added, @Nullable Object reread) {
        return added.isParameter()
                || added.path().ofReader().select(reread).stream()
                        .allMatch(value -> value instanceof Map<?, ?> object && object.containsKey(added.name()));
    }

    /** A creator of the application may know the former name, or the codec may read two naming strategies. */
    private static boolean hasMoved(Difference renamed, @Nullable Object tree, @Nullable Object reread) {
        List<String> before =
                StoredJson.scalars(renamed.path().then(renamed.name()).select(tree));
        return !renamed.isParameter()
                && renamed.others().stream()
                        .map(successor ->
                                renamed.path().ofReader().then(successor).select(reread))
                        // An empty list has no scalars either.
                        .filter(after -> after.stream().anyMatch(Objects::nonNull))
                        .anyMatch(after -> StoredJson.scalars(after).equals(before));
    }

    private boolean isKept(Difference retyped, @Nullable Object tree, @Nullable Object reread) {
        List<@Nullable Object> before = retyped.path().select(tree);
        List<@Nullable Object> after = retyped.path().ofReader().select(reread);
        if (!before.stream().allMatch(StoredJson::isScalar)) {
            // The mapper has accepted the structure, whose own fields may differ in harmless ways. No shape has the
            // keys of a map.
            return !retyped.name().equals(ShapeComparison.MAP)
                    || reader.kind().readsInPart()
                    || Set.copyOf(StoredJson.scalars(after)).containsAll(StoredJson.scalars(before));
        }
        // Another application may spell a time or an id in any way that the type accepts.
        return (reader.kind().readsInPart() && areTexts(before) && areTexts(after))
                || StoredJson.scalars(before).equals(StoredJson.scalars(after));
    }

    private static boolean areTexts(List<@Nullable Object> values) {
        return values.stream().allMatch(value -> value == null || value instanceof String);
    }
}
