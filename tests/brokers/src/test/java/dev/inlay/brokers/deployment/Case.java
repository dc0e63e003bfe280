package dev.inlay.brokers.deployment;

import dev.inlay.brokers.deployment.Change.Part;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One change of one kind of stored work. */
record Case(Change change, StoredKind kind) {

    static final List<Case> ALL = Stream.of(Change.values())
            .flatMap(change -> Stream.of(StoredKind.values()).map(kind -> new Case(change, kind)))
            .toList();

    /** That of its bean's class, with which the names of its other classes and entries begin. */
    String name() {
        return Stream.of((change + "_" + kind).split("_", -1))
                .map(word -> word.charAt(0) + word.substring(1).toLowerCase(Locale.ROOT))
                .collect(Collectors.joining());
    }

    String source(Version version) {
        List<Part> parts = change.parts(version);
        return ("record XValue(PARAMETERS) {}\n" + kind.source().replace("class X ", "@Component(\"X\") class X "))
                .replaceAll("\\bX(?=[A-Z][a-z]|\\b)", name())
                .replace("PARAMETERS", join(parts, ", ", Part::declaration))
                .replace("ARGUMENTS", join(parts, ", ", Part::value))
                .replace("FIELDS", description(version, part -> "value." + part.name() + "()"))
                .replace("NAMES", description(version, Part::name));
    }

    /** Code for a text such as {@code OLD cents=500}. */
    private String description(Version version, Function<Part, String> access) {
        return "\"" + version + "\" + "
                + join(change.parts(version), " + ", part -> "\" " + part.meaning() + "=\" + " + access.apply(part));
    }

    private static String join(List<Part> parts, String separator, Function<Part, String> text) {
        return parts.stream().map(text).collect(Collectors.joining(separator));
    }

    /** Whether a note has the values that this version has stored. Only newer code may do without one, or fill one in. */
    boolean isRight(String note, Version writer) {
        String[] words = note.split(" ", -1);
        Version reader = Version.valueOf(words[0]);
        Map<String, String> arrived = new TreeMap<>();
        Stream.of(words).skip(1).forEach(word -> arrived.put(word.split("=", -1)[0], plain(word.split("=", -1)[1])));
        Map<String, String> stored = new TreeMap<>();
        change.parts(writer).forEach(part -> stored.put(part.meaning(), plain(part.value())));
        if (reader.compareTo(writer) > 0 || kind.readsInPart()) {
            stored.keySet().retainAll(arrived.keySet());
            arrived.keySet().forEach(meaning -> stored.putIfAbsent(meaning, "null"));
        }
        return arrived.equals(stored);
    }

    private static String plain(String value) {
        return value.matches("[\\d.]+")
                ? new BigDecimal(value).stripTrailingZeros().toPlainString()
                : value;
    }

    @Override
    public String toString() {
        return name();
    }
}
