package dev.inlay.internal.contract;

import dev.inlay.internal.json.JsonText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The fields of a stored value that a newer version has added, and that this code does not read. They are put back when this code
 * writes the value, as a database keeps a column that an update does not name. Immutable.
 *
 * <p>An object is the same as before if it is under the same field or key. An element of a list has no such identity, so it is known by
 * its content: it keeps its newer fields while it is unchanged, and takes them along when it is removed.
 */
public final class NewerFields {

    private final List<Difference> fields;
    private final byte[] stored;
    private final byte[] known;
    private final Consumer<Difference> onLoss;

    /**
     * @param known the stored value as this code writes it
     * @param onLoss gets a field that cannot be kept, and throws if the value must not be written then
     */
    NewerFields(List<Difference> fields, byte[] stored, byte[] known, Consumer<Difference> onLoss) {
        this.fields = fields;
        this.stored = JsonText.compact(stored);
        this.known = JsonText.compact(known);
        this.onLoss = onLoss;
    }

    /** The whole value. */
    public byte[] json() {
        return stored;
    }

    /**
     * The same fields in a value that this code has changed.
     *
     * @throws NotUnderstoodException if it is not certain where they belong
     */
    public NewerFields in(byte[] changed) {
        Merge merge = new Merge();
        byte[] merged = merge.value(stored, known, JsonText.compact(changed), fields, 0);
        Difference lost = merge.lost(merged);
        if (lost != null) {
            onLoss.accept(lost);
        }
        return new NewerFields(fields, merged, changed, onLoss);
    }

    /** A part of the value that has a newer field, and that the changed value lacks in its place. */
    private record Removed(byte[] known, Difference field) {}

    /** In each method, the {@code fields} are those whose paths lead through the value, which is {@code depth} steps below the root. */
    private static final class Merge {

        private final List<Removed> removed = new ArrayList<>();
        private @Nullable Difference lost;

        /** What looks removed may have moved to another place, where it would lack its fields. */
        @Nullable Difference lost(byte[] merged) {
            if (lost != null || removed.isEmpty()) {
                return lost;
            }
            String text = bytesAsText(merged);
            return removed.stream()
                    .filter(part -> part.known().length > 2 && text.contains(bytesAsText(part.known())))
                    .map(Removed::field)
                    .findFirst()
                    .orElse(null);
        }

        private static String bytesAsText(byte[] bytes) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }

        byte[] value(byte[] stored, byte[] known, byte[] changed, List<Difference> fields, int depth) {
            if (stored[0] != known[0] || known[0] != changed[0]) {
                remove(stored, known, fields, depth);
            } else if (changed[0] == '{') {
                return object(stored, known, changed, fields, depth);
            } else if (changed[0] == '[') {
                return list(stored, known, changed, below(fields, depth, ValuePath.Each.ELEMENT), depth + 1);
            }
            return changed;
        }

        private void remove(byte[] stored, byte[] known, List<Difference> fields, int depth) {
            Difference field = firstIn(stored, fields, depth);
            if (field != null) {
                removed.add(new Removed(known, field));
            }
        }

        private byte[] object(byte[] storedJson, byte[] knownJson, byte[] json, List<Difference> fields, int depth) {
            Map<String, byte[]> stored = JsonText.fields(storedJson);
            Map<String, byte[]> known = JsonText.fields(knownJson);
            Map<String, byte[]> changed = JsonText.fields(json);
            byte[] merged = null;
            for (ValuePath.Step step : steps(fields, depth)) {
                List<Difference> next = below(fields, depth, step);
                if (step instanceof ValuePath.Into into) {
                    entry(stored.get(into.name()), known, changed, into.readAs(), next, depth + 1);
                } else if (step == ValuePath.Each.VALUE) {
                    stored.forEach((key, value) -> entry(value, known, changed, key, next, depth + 1));
                } else if (step instanceof ValuePath.Subtype subtype
                        && Arrays.equals(stored.get(subtype.property()), JsonText.string(subtype.name()))) {
                    if (Arrays.equals(known.get(subtype.property()), changed.get(subtype.property()))) {
                        merged = object(storedJson, knownJson, json, next, depth + 1);
                    } else {
                        remove(storedJson, knownJson, next, depth + 1);
                    }
                }
            }
            for (Difference field : fields) {
                byte[] value = field.path().steps().size() == depth ? stored.get(field.name()) : null;
                if (value != null) {
                    changed.putIfAbsent(field.name(), value);
                }
            }
            return merged == null ? JsonText.object(changed) : merged;
        }

        private void entry(
                byte @Nullable [] stored,
                Map<String, byte[]> known,
                Map<String, byte[]> changed,
                String name,
                List<Difference> fields,
                int depth) {
            byte[] before = known.get(name);
            byte[] after = changed.get(name);
            if (stored == null) {
                return;
            } else if (before == null) {
                lose(firstIn(stored, fields, depth));
            } else if (after == null) {
                remove(stored, before, fields, depth);
            } else {
                changed.put(name, value(stored, before, after, fields, depth));
            }
        }

        /** @param depth that of the elements */
        private byte[] list(byte[] storedJson, byte[] knownJson, byte[] json, List<Difference> fields, int depth) {
            Map<String, Deque<byte[]>> storedByKnown =
                    pairs(JsonText.elements(storedJson), JsonText.elements(knownJson), fields, depth);
            Set<String> found = new HashSet<>();
            List<byte[]> merged = new ArrayList<>();
            boolean hasNew = false;
            for (byte[] element : JsonText.elements(json)) {
                Deque<byte[]> same = storedByKnown.get(bytesAsText(element));
                byte[] stored = same == null ? null : same.poll();
                hasNew |= stored == null;
                found.add(bytesAsText(element));
                merged.add(stored == null ? element : value(stored, element, element, fields, depth));
            }
            for (Map.Entry<String, Deque<byte[]>> left : storedByKnown.entrySet()) {
                for (byte[] stored : left.getValue()) {
                    // A new element may be this one after a change, and of equal ones any may have been removed.
                    if (hasNew || found.contains(left.getKey())) {
                        lose(firstIn(stored, fields, depth));
                    } else {
                        remove(stored, left.getKey().getBytes(StandardCharsets.ISO_8859_1), fields, depth);
                    }
                }
            }
            return JsonText.list(merged);
        }

        /** A set is not written in the order in which it was read, so the elements are paired by the fields that both versions have. */
        private Map<String, Deque<byte[]>> pairs(
                List<byte[]> stored, List<byte[]> known, List<Difference> fields, int depth) {
            Set<String> names = new TreeSet<>(names(stored));
            names.retainAll(names(known));
            fields.forEach(field -> field.path().steps().stream()
                    .skip(depth)
                    .filter(ValuePath.Into.class::isInstance)
                    .findFirst()
                    .ifPresent(step -> names.remove(((ValuePath.Into) step).name())));
            Function<byte[], List<String>> common = element -> {
                Map<String, byte[]> values = fieldsOf(element);
                return names.stream()
                        .map(name -> bytesAsText(values.getOrDefault(name, new byte[0])))
                        .toList();
            };
            Map<List<String>, Deque<byte[]>> unpaired =
                    stored.stream().collect(Collectors.groupingBy(common, Collectors.toCollection(ArrayDeque::new)));
            Map<String, Deque<byte[]>> pairs = new HashMap<>();
            for (byte[] element : known) {
                Deque<byte[]> same = unpaired.get(common.apply(element));
                if (same != null && !same.isEmpty()) {
                    pairs.computeIfAbsent(bytesAsText(element), any -> new ArrayDeque<>())
                            .add(same.remove());
                }
            }
            unpaired.values().forEach(left -> left.forEach(element -> lose(firstIn(element, fields, depth))));
            return pairs;
        }

        private static Set<String> names(List<byte[]> elements) {
            return elements.stream()
                    .flatMap(element -> fieldsOf(element).keySet().stream())
                    .collect(Collectors.toSet());
        }

        private static Map<String, byte[]> fieldsOf(byte[] json) {
            return json[0] == '{' ? JsonText.fields(json) : Map.of();
        }

        private void lose(@Nullable Difference field) {
            lost = lost == null ? field : lost;
        }

        private static List<ValuePath.Step> steps(List<Difference> fields, int depth) {
            return fields.stream()
                    .flatMap(field -> field.path().steps().stream().skip(depth).limit(1))
                    .distinct()
                    .toList();
        }

        private static List<Difference> below(List<Difference> fields, int depth, ValuePath.Step step) {
            return fields.stream()
                    .filter(field -> field.path().steps().size() > depth
                            && field.path().steps().get(depth).equals(step))
                    .toList();
        }
    }

    /** The first of the fields that has a value in a part of the stored JSON, which is {@code depth} steps below the root. */
    static @Nullable Difference firstIn(byte[] part, List<Difference> fields, int depth) {
        Object tree = StoredJson.parse(part);
        for (Difference field : fields) {
            List<ValuePath.Step> steps = field.path().steps();
            ValuePath rest = new ValuePath(steps.subList(depth, steps.size())).then(field.name());
            if (rest.select(tree).stream().anyMatch(value -> value != null)) {
                return field;
            }
        }
        return null;
    }
}
