package dev.inlay.cli.run;

import dev.inlay.internal.text.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/**
 * An executable jar of Spring Boot that can extract itself.
 *
 * @param contents the same for jars with the same files. The time of the jar is no substitute, because reproducible
 *     builds set it to a fixed value.
 */
record BootJar(Path file, String contents) {

    private static final String TOOLS = "BOOT-INF/lib/spring-boot-jarmode-tools-";

    /** Reads the table of contents of a jar. Empty if there is no such jar, or if it is a different type. */
    static Optional<BootJar> read(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            return Optional.empty();
        }
        try (JarFile jar = new JarFile(file.toFile(), false)) {
            Manifest manifest = jar.getManifest();
            if (manifest == null
                    || manifest.getMainAttributes().getValue("Spring-Boot-Classes") == null
                    || jar.stream().noneMatch(entry -> entry.getName().startsWith(TOOLS))) {
                return Optional.empty();
            }
            String contents = jar.stream()
                    .map(entry -> entry.getName() + " " + entry.getCrc())
                    .collect(Collectors.joining("\n"));
            return Optional.of(new BootJar(file, hash(contents)));
        }
    }

    /** A short text that differs for different texts and can be part of a file name. */
    static String hash(String text) {
        return Sha256.hex(text).substring(0, 24);
    }
}
