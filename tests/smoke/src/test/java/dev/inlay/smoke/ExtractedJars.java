package dev.inlay.smoke;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Spring Boot applications with their libraries beside them, as the images have them. They start in about half the time. */
final class ExtractedJars {

    private static final Map<Path, Path> EXTRACTED = new ConcurrentHashMap<>();

    private ExtractedJars() {}

    /** Returns the extracted form of a packaged jar, which all tests share. */
    static Path of(Path jar) {
        return EXTRACTED.computeIfAbsent(
                jar, key -> extract(jar, BuildArtifacts.root().resolve("tests/smoke/target/extracted")));
    }

    /** Extracts a packaged jar to a subfolder, and returns the jar that starts it there. */
    static Path extract(Path jar, Path folder) {
        Path destination = folder.resolve(jar.getFileName().toString().replace(".jar", ""));
        try (Program extraction = Program.command(List.of(
                        BuildArtifacts.java().toString(),
                        "-Djarmode=tools",
                        "-jar",
                        jar.toString(),
                        "extract",
                        "--force",
                        "--destination",
                        destination.toString()))
                .start(Files.createDirectories(folder))) {
            assertThat(extraction.awaitExit()).as(extraction::output).isZero();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return destination.resolve(jar.getFileName());
    }
}
