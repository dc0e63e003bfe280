package dev.inlay.cli.run;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Runs tools of the JVM for an application, without any code of the application. */
final class HelperJvm {

    /** Options in these variables, such as an agent, are for the application. */
    private static final Set<String> OPTION_VARIABLES =
            Set.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS");

    /**
     * Replaces a class archive only with a complete one. Ctrl-C in the terminal does not end it, because the next start
     * needs the archive; it takes some seconds.
     */
    private static final String CREATE_ARCHIVE = """
            trap '' HUP INT
            classes=$1 unfinished=$2 archive=$3
            shift 3
            nice -n 10 "$@" && mv "$unfinished" "$archive"
            rm -f "$classes" "$unfinished"
            """;

    /**
     * The JVM would generate classes for these lines. An application with a sidecar may run on Java 17, which crashes
     * when it loads such a class from an archive while Flight Recorder or an agent is active.
     */
    private static final String GENERATED = "@lambda-form-invoker";

    private HelperJvm() {}

    /** Extracts a jar of Spring Boot. */
    static void extract(Path java, Path jar, Path target) throws IOException {
        Process process = start(List.of(
                java.toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djarmode=tools",
                "-jar",
                jar.toString(),
                "extract",
                "--force",
                "--destination",
                target.toString()));
        int exitCode = process.onExit().join().exitValue();
        if (exitCode != 0) {
            throw new IOException(jar + " could not be extracted: exit code " + exitCode);
        }
    }

    /**
     * Starts to create a class archive, at a low priority.
     *
     * @param loaded the classes that the application has loaded, as its JVM lists them; the file is deleted
     */
    static void createArchive(JavaCommand command, JarCache.Copy copy, Path loaded) throws IOException {
        Path classes = Path.of(loaded + ".txt");
        Path unfinished = Path.of(loaded + ".jsa");
        try (Stream<String> lines = Files.lines(loaded)) {
            Files.write(classes, (Iterable<String>) lines.filter(line -> !line.startsWith(GENERATED))::iterator);
        }
        Files.delete(loaded);
        List<String> line = new ArrayList<>(List.of("sh", "-c", CREATE_ARCHIVE, "sh"));
        line.addAll(List.of(
                classes.toString(), unfinished.toString(), copy.archive().toString()));
        line.addAll(List.of(
                command.java().toString(),
                "-Xshare:dump",
                "-XX:SharedClassListFile=" + classes,
                "-XX:SharedArchiveFile=" + unfinished,
                "-XX:TieredStopAtLevel=1",
                "-Xlog:disable"));
        line.addAll(command.archiveOptions());
        line.addAll(List.of("-jar", copy.jar().toString()));
        start(line);
    }

    private static Process start(List<String> command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectInput(new File("/dev/null"))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeAll(OPTION_VARIABLES);
        return builder.start();
    }
}
