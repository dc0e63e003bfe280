package dev.inlay.internal.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A page of the user guide that is made from code. A test compares it with the code; with {@code -Dinlay.rewrite=true}
 * the test writes it.
 */
public final class GeneratedPage {

    /** The folder of the user guide, as seen from a module. */
    public static final Path GUIDE = Path.of("..", "docs");

    private static final String COMMAND =
            "./mvnw -pl runtime -am test -Dtest='%s' " + "-Dsurefire.failIfNoSpecifiedTests=false -Dinlay.rewrite=true";

    private GeneratedPage() {}

    /** Whether pages are to be written. */
    public static boolean isRewriting() {
        return Boolean.getBoolean("inlay.rewrite");
    }

    /** The command that writes the pages of a test. */
    public static String command(Class<?> test) {
        return String.format(COMMAND, test.getSimpleName());
    }

    /** Fails if the page differs from its content, or writes it. */
    public static void check(Class<?> test, Path page, String content) throws IOException {
        if (isRewriting()) {
            Files.createDirectories(page.getParent());
            Files.writeString(page, content);
        }
        assertThat(page)
                .as("is made from code; to write it: %s", command(test))
                .exists()
                .content()
                .isEqualTo(content);
    }
}
