package dev.inlay.spring.internal.job;

import java.util.List;
import java.util.stream.Stream;

/**
 * The names of one job method.
 *
 * @param current that under which this instance stores its work
 * @param given the former names in its annotation
 * @param released see {@link MethodNames}; empty if another method has it too
 */
record MethodName(String current, List<String> given, String released) {

    /** The other names under which its work may be stored. */
    List<String> former() {
        return Stream.concat(given.stream(), Stream.of(released))
                .filter(name -> !name.isEmpty() && !name.equals(current))
                .distinct()
                .toList();
    }

    /** The names by which the application's properties may refer to it. */
    List<String> configurable() {
        return Stream.concat(Stream.of(current, released), given.stream())
                .filter(name -> !name.isEmpty())
                .toList();
    }
}
