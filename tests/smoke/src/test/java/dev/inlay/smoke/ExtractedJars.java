package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;

/**
 * Spring Boot applications with their libraries and a class archive beside them, as the images have them. They start much
 * faster. All tests share them, also those in other JVMs.
 */
final class ExtractedJars {

    private ExtractedJars() {}

    /** Runs the extracted form of a packaged jar. */
    static Program.Builder program(Path jar, String... arguments) {
        List<String> command = new ArrayList<>(command(jar));
        command.addAll(List.of(arguments));
        return Program.command(command);
    }

    static List<String> command(Path jar) {
        Path extracted = of(jar);
        return java("-XX:SharedArchiveFile=" + extracted.resolveSibling("classes.jsa"), "-jar", extracted.toString());
    }

    /** Returns the jar that starts the extracted form of a packaged one. */
    static synchronized Path of(Path jar) {
        Path all = BuildArtifacts.root().resolve("tests/smoke/target/extracted");
        try (FileChannel file = FileChannel.open(
                        Files.createDirectories(all).resolve("lock"),
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE);
                FileLock lock = file.lock()) {
            Path extracted = all.resolve(jar.getFileName().toString().replace(".jar", ""))
                    .resolve(jar.getFileName());
            Path archive = extracted.resolveSibling("classes.jsa");
            if (!Files.exists(archive)
                    || Files.getLastModifiedTime(archive).compareTo(Files.getLastModifiedTime(jar)) < 0) {
                extract(jar, extracted, archive);
            }
            return extracted;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void extract(Path jar, Path extracted, Path archive) throws IOException {
        String folder = extracted.getParent().toString();
        Path home = Files.createTempDirectory(extracted.getParent().getParent(), "home");
        // Libraries of an earlier build would remain.
        run(home, List.of("rm", "-rf", folder));
        run(home, java("-Djarmode=tools", "-jar", jar.toString(), "extract", "--destination", folder));
        run(
                home,
                java(
                        "-XX:ArchiveClassesAtExit=" + archive,
                        "-Dspring.context.exit=onRefresh",
                        "-jar",
                        extracted.toString()));
    }

    private static List<String> java(String... arguments) {
        List<String> command = new ArrayList<>(List.of(
                BuildArtifacts.java().toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xlog:disable"));
        command.addAll(List.of(arguments));
        return command;
    }

    private static void run(Path home, List<String> command) {
        try (Program program = Program.command(command).start(home)) {
            assertThat(program.awaitExit()).as(program::output).isZero();
        }
    }
}
