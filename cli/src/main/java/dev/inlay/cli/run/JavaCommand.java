package dev.inlay.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A command of the form {@code java [options] -jar FILE [arguments]}.
 *
 * @param java the absolute path of the program
 * @param runtime identifies the Java installation and its version
 */
record JavaCommand(Path java, String runtime, List<String> options, Path jar, List<String> arguments) {

    /** With these the user decides about class archives. */
    private static final Pattern OWN_ARCHIVE =
            Pattern.compile("-Xshare.*|-XX:.*(Archive|ClassList|AOT).*|-Djarmode=.*");

    /** The JVM uses an archive, or its graph of modules, only if these options were the same at its making. */
    private static final Pattern ARCHIVE_OPTION =
            Pattern.compile("-XX:[+-]Use\\w+|-Xmx\\w+|--enable-native-access=ALL-UNNAMED");

    /**
     * Returns the command of an application, if it has this form, its Java is a HotSpot JVM, and its options do not
     * concern class archives.
     */
    static Optional<JavaCommand> of(AppPlan plan) throws IOException {
        List<String> command = plan.command();
        Path java = Path.of(command.get(0)).toRealPath();
        int jar = command.indexOf("-jar");
        if (!java.endsWith("bin/java") || jar < 0 || jar + 1 == command.size()) {
            return Optional.empty();
        }
        List<String> options = command.subList(1, jar);
        Path release = java.resolveSibling("../release").normalize();
        if (!areOptions(options) || !Files.isRegularFile(release)) {
            return Optional.empty();
        }
        String runtime = Files.readString(release);
        return runtime.contains("Openj9")
                ? Optional.empty()
                : Optional.of(new JavaCommand(
                        java,
                        release + "\n" + runtime,
                        options,
                        plan.directory().resolve(command.get(jar + 1)).normalize(),
                        command.subList(jar + 2, command.size())));
    }

    /** Whether there is no main class before {@code -jar}, which would be an argument of the application then. */
    private static boolean areOptions(List<String> texts) {
        for (int i = 0; i < texts.size(); i++) {
            boolean isValue = i > 0 && texts.get(i - 1).startsWith("--");
            if (OWN_ARCHIVE.matcher(texts.get(i)).matches() || !(texts.get(i).startsWith("-") || isValue)) {
                return false;
            }
        }
        return true;
    }

    List<String> archiveOptions() {
        return options.stream()
                .filter(option -> ARCHIVE_OPTION.matcher(option).matches())
                .toList();
    }

    /** The same command with another jar, and with options before the user's, which therefore have priority. */
    List<String> with(List<String> firstOptions, Path otherJar) {
        List<String> command = new ArrayList<>(List.of(java.toString()));
        command.addAll(firstOptions);
        command.addAll(options);
        command.addAll(List.of("-jar", otherJar.toString()));
        command.addAll(arguments);
        return command;
    }
}
