package dev.inlay.internal.contract;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A place in the values of a {@link Shape}. Below a list or a map, it stands for many values. */
record ValuePath(List<Step> steps) {

    static final ValuePath ROOT = new ValuePath(List.of());

    sealed interface Step {}

    /** @param readAs the name in the reader's shape, which differs for an alias */
    record Into(String name, String readAs) implements Step {}

    /** Selects the objects that have this name in their property. */
    record Subtype(String property, String name) implements Step {}

    enum Each implements Step {
        ELEMENT,
        KEY,
        VALUE
    }

    ValuePath then(Step step) {
        List<Step> longer = new ArrayList<>(steps);
        longer.add(step);
        return new ValuePath(List.copyOf(longer));
    }

    ValuePath then(String field) {
        return then(new Into(field, field));
    }

    /** The same place in what the reader writes. */
    ValuePath ofReader() {
        return new ValuePath(steps.stream()
                .map(step -> step instanceof Into into ? new Into(into.readAs(), into.readAs()) : step)
                .toList());
    }

    /** The values at this place, including nulls that are written out. */
    List<@Nullable Object> select(@Nullable Object root) {
        List<@Nullable Object> values = new ArrayList<>();
        values.add(root);
        for (Step step : steps) {
            List<@Nullable Object> next = new ArrayList<>();
            values.forEach(value -> descend(value, step, next));
            values = next;
        }
        return values;
    }

    private static void descend(@Nullable Object value, Step step, List<@Nullable Object> found) {
        if (value instanceof List<?> elements && step == Each.ELEMENT) {
            found.addAll(elements);
        } else if (value instanceof Map<?, ?> fields) {
            if (step instanceof Into into && fields.containsKey(into.name())) {
                found.add(fields.get(into.name()));
            } else if (step instanceof Subtype subtype && subtype.name().equals(fields.get(subtype.property()))) {
                found.add(fields);
            } else if (step == Each.KEY) {
                found.addAll(fields.keySet());
            } else if (step == Each.VALUE) {
                found.addAll(fields.values());
            }
        }
    }

    /** As {@code order.items[].price}; empty for a value as a whole. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        for (Step step : steps) {
            switch (step) {
                case Into into -> text.append(text.isEmpty() ? "" : ".").append(into.name());
                case Subtype subtype -> text.append('(').append(subtype.name()).append(')');
                case Each each -> text.append(each == Each.KEY ? "[key]" : "[]");
            }
        }
        return text.toString();
    }
}
