package dev.inlay.cli.run;

import dev.inlay.cli.internal.Checkout;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Finds the executable files of commands, as a shell does, and of the programs that belong to this one. */
final class ExecutableFinder {

    private ExecutableFinder() {}

    /**
     * Returns the executable file.
     *
     * @param directory the working directory of the command; a program name with a slash is relative to it
     * @param environment the environment of the command, with its {@code PATH}
     */
    static Optional<Path> find(String program, Path directory, Map<String, String> environment) {
        if (program.contains("/") || program.contains(File.separator)) {
            return executable(directory.resolve(program).normalize());
        }
        for (String folder : environment.getOrDefault("PATH", "").split(File.pathSeparator)) {
            Optional<Path> found = executable(directory.resolve(folder).resolve(program));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** The program that a system property names, with which the launcher says what it has built or can build; null if there is none. */
    static @Nullable Path ofProperty(String property) {
        String path = System.getProperty(property, "");
        return !path.isEmpty() && (Checkout.ofProcess().exists() || Files.isExecutable(Path.of(path)))
                ? Path.of(path)
                : null;
    }

    /**
     * Keeps Ctrl-C, which a terminal sends to all processes of its session, from a command. Not every system has the program for
     * this.
     */
    static List<String> inOwnSession(List<String> command) {
        List<String> line = new ArrayList<>(command);
        find("setsid", Path.of(""), System.getenv()).ifPresent(program -> line.add(0, program.toString()));
        return line;
    }

    private static Optional<Path> executable(Path file) {
        boolean windows =
                System.getProperty("os.name", "").toLowerCase(Locale.ROOT).startsWith("windows");
        List<String> suffixes = windows ? List.of("", ".exe", ".cmd", ".bat") : List.of("");
        return suffixes.stream()
                .map(suffix -> file.resolveSibling(file.getFileName() + suffix))
                .filter(candidate -> Files.isRegularFile(candidate) && Files.isExecutable(candidate))
                .findFirst();
    }
}
