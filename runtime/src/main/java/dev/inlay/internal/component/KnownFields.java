package dev.inlay.internal.component;

import dev.inlay.component.Fault;
import dev.inlay.component.ResourceSource;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Finds fields that manifests do not have, mostly typos. The list of known fields is {@code known-fields.txt}. */
final class KnownFields {

    private static final String LIST = "known-fields.txt";
    private static final Map<String, Names> BY_PATH = read();

    private final ResourceSource source;
    private final boolean isValidatedByApiServer;
    private final List<Fault> faults;
    private final Consumer<String> warnings;

    /**
     * The field names at one path.
     *
     * @param rejectsTypos whether a name that is similar to one of them is a fault
     */
    private record Names(List<String> all, boolean rejectsTypos) {

        @Nullable String spelled(String name) {
            return all.stream().filter(name::equalsIgnoreCase).findFirst().orElse(null);
        }
    }

    /**
     * @param isValidatedByApiServer whether Kubernetes has validated the manifest. Then unknown fields are never
     *     faults, because they may belong to a newer version
     * @param faults faults are added here
     * @param warnings receives the other findings
     */
    KnownFields(ResourceSource source, boolean isCheckedElsewhere, List<Fault> faults, Consumer<String> warnings) {
        this.source = source;
        this.isValidatedByApiServer = isCheckedElsewhere;
        this.faults = faults;
        this.warnings = warnings;
    }

    /** Reads the list from its file, unless that has happened. */
    static void load() {
        // The initializer of the class does it.
    }

    private static Map<String, Names> read() {
        Map<String, Names> byPath = new HashMap<>();
        try (InputStream list = KnownFields.class.getResourceAsStream(LIST)) {
            if (list == null) {
                throw new IllegalStateException(LIST + " is missing");
            }
            new String(list.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(line -> {
                        String[] parts = line.substring(2).split(": ");
                        byPath.put(parts[0], new Names(List.of(parts[1].split(" ")), line.startsWith("!")));
                    });
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return byPath;
    }

    /** Checks a manifest of this kind. */
    void check(String kind, Map<?, ?> body) {
        check(kind, body, "");
    }

    private void check(String path, @Nullable Object value, String place) {
        if (value instanceof List<?> list) {
            for (int i = 0; i < list.size(); i++) {
                check(path, list.get(i), place + "[" + label(list.get(i), i) + "]");
            }
        } else if (value instanceof Map<?, ?> map) {
            Names names = BY_PATH.get(path);
            map.forEach((key, child) -> {
                String name = String.valueOf(key);
                String spelled = names == null ? "*" : names.spelled(name);
                String childPlace = FieldPaths.child(place, name);
                if (names != null && spelled == null) {
                    unknown(names, name, map.keySet(), childPlace);
                } else {
                    check(path + "." + spelled, child, childPlace);
                }
            });
        }
    }

    private static String label(@Nullable Object item, int index) {
        return item instanceof Map<?, ?> map && map.get("name") instanceof String name
                ? FieldPaths.shortened(name)
                : String.valueOf(index);
    }

    private void unknown(Names names, String name, Set<?> present, String place) {
        Set<String> absent = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        absent.addAll(names.all());
        present.forEach(key -> absent.remove(String.valueOf(key)));
        String hint = SimilarNames.hint(name, new ArrayList<>(absent));
        if (!hint.isEmpty() && names.rejectsTypos() && !isValidatedByApiServer) {
            faults.add(new Fault(source, place, "is not known" + hint));
        } else {
            warnings.accept(source + ": " + place + " is not known and has no effect"
                    + (hint.isEmpty() ? " (known there: " + String.join(", ", names.all()) + ")" : hint));
        }
    }
}
