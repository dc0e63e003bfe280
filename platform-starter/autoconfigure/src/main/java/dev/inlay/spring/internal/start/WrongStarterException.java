package dev.inlay.spring.internal.start;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown if the application has the starter for another generation of Spring Boot. */
public final class WrongStarterException extends IllegalStateException {

    private static final long serialVersionUID = 1;

    private final String expected;

    public WrongStarterException(String version, int major, List<Integer> found) {
        super("The application uses Spring Boot " + version + ", but Inlay's starter on the class path is "
                + (found.isEmpty()
                        ? "missing."
                        : found.stream()
                                .map(generation -> artifact(generation) + ", for Spring Boot " + generation)
                                .collect(Collectors.joining(" and ", "", "."))));
        this.expected = artifact(major);
    }

    /** The artifact that fits the application. */
    public String expected() {
        return expected;
    }

    private static String artifact(int generation) {
        return generation == 3 ? "inlay-spring-boot-starter" : "inlay-spring-boot" + generation + "-starter";
    }
}
