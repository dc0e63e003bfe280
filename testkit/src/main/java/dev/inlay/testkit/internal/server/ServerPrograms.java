package dev.inlay.testkit.internal.server;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the programs of the servers. A missing one fails the test. */
public final class ServerPrograms {

    private ServerPrograms() {}

    /** Looks in the folder that {@code TEST_SERVERS} names, on the {@code PATH}, and where Debian has its servers. */
    public static String find(String program) {
        return Stream.of(System.getenv("TEST_SERVERS"), System.getenv("PATH"), "/usr/sbin")
                .flatMap(folders -> folders == null ? Stream.empty() : Stream.of(folders.split(File.pathSeparator)))
                .map(folder -> Path.of(folder, program))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException(
                                program
                                        + " is neither in TEST_SERVERS nor on the PATH (cure: install it as docs/contributing/tests.md says)"))
                .toString();
    }
}
