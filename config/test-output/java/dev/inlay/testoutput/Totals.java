package dev.inlay.testoutput;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The file from which {@code .mvn/with-totals.sh} makes the last lines of a build. */
final class Totals {

    private Totals() {}

    /** Adds the results of this JVM, and lines that are printed before the totals. */
    static void add(int passed, int failed, int skipped, List<String> notes) {
        String file = System.getenv("INLAY_TEST_TOTALS");
        if (file == null) {
            return;
        }
        StringBuilder lines = new StringBuilder(passed + " " + failed + " " + skipped + "\n");
        notes.forEach(note -> lines.append('#').append(note).append('\n'));
        try {
            Files.writeString(Path.of(file), lines, CREATE, APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
