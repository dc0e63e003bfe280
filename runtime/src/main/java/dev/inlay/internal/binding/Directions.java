package dev.inlay.internal.binding;

import dev.inlay.binding.InputBinding;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** In which directions a binding is used: those that its type supports and its field {@code direction} allows. */
public final class Directions {

    public static final String FIELD = "direction";
    public static final String INPUT = "input";
    public static final String OUTPUT = "output";

    private Directions() {}

    /** Whether the manifest has this direction. */
    public static boolean isNamed(ComponentContext context, String direction) {
        String value = context.metadata().find(FIELD);
        return value != null
                && Arrays.stream(value.split(",")).anyMatch(each -> each.strip().equalsIgnoreCase(direction));
    }

    /** Whether the manifest has this direction, or none. */
    public static boolean allows(ComponentContext context, String direction) {
        String value = context.metadata().find(FIELD);
        return value == null || value.isBlank() || isNamed(context, direction);
    }

    public static boolean isInput(ComponentContext context, Component ready) {
        return ready instanceof InputBinding input && input.isReadable() && allows(context, INPUT);
    }

    public static boolean isOutput(ComponentContext context, Component ready) {
        return ready instanceof OutputBinding output && !output.operations().isEmpty() && allows(context, OUTPUT);
    }

    /** The capabilities of any component in the metadata API, including the directions of a binding. */
    public static List<String> capabilities(ComponentContext context, Component ready) {
        List<String> all = new ArrayList<>();
        if (isInput(context, ready)) {
            all.add("INPUT_BINDING");
        }
        if (isOutput(context, ready)) {
            all.add("OUTPUT_BINDING");
        }
        return Stream.concat(all.stream(), ready.capabilities().stream())
                .distinct()
                .toList();
    }
}
