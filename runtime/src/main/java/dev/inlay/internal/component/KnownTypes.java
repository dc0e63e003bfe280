package dev.inlay.internal.component;

import dev.inlay.internal.support.ComponentTexts;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The component types of Dapr and of all modules of Inlay, in lower case. Read only for a type that is not found. */
final class KnownTypes {

    private final Set<String> lacking = new HashSet<>();
    private final Set<String> removed = new HashSet<>();
    private final Map<String, String> replacements = new HashMap<>();
    private final Map<String, String> modules = new HashMap<>();

    private KnownTypes() {}

    static KnownTypes read() {
        KnownTypes types = new KnownTypes();
        try (InputStream list = Objects.requireNonNull(KnownTypes.class.getResourceAsStream("types.txt"))) {
            new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(types::add);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return types;
    }

    private void add(String line) {
        int colon = line.indexOf(": ");
        List<String> head = List.of(line.substring(0, colon).split(" "));
        for (String name : List.of(line.substring(colon + 2).split(" "))) {
            switch (head.get(0)) {
                case "lacks" -> lacking.add(head.get(1) + "." + name);
                case "replaces" -> replacements.put(name, head.get(1));
                case "module" -> modules.put(name, "dev.inlay:inlay-component-" + head.get(1));
                case "removed" -> removed.add(name);
                default -> throw new IllegalStateException(line);
            }
        }
    }

    /** Whether Dapr has this type and Inlay does not. */
    boolean isLacking(String type) {
        return lacking.contains(type);
    }

    /** Whether Dapr had this type once. */
    boolean isRemoved(String type) {
        return removed.contains(type);
    }

    /** A type of Inlay for the same job; null if there is none. */
    @Nullable String replacement(String type) {
        return replacements.getOrDefault(type, replacements.get(ComponentTexts.category(type)));
    }

    /** The Maven coordinates of the module with this type; null if Inlay does not have it. */
    @Nullable String module(String type) {
        return modules.get(type);
    }

    /** The types of all modules. */
    Set<String> ofInlay() {
        return modules.keySet();
    }
}
