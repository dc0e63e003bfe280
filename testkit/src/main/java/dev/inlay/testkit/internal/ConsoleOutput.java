package dev.inlay.testkit.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Lets the tests of components read the log, whichever library writes it to the console. */
public final class ConsoleOutput {

    private ConsoleOutput() {}

    /** What all threads write to {@code System.out} while the action runs. */
    public static String during(Runnable action) {
        return watch(soFar -> action.run());
    }

    /** As {@link #during}, for an action that waits for a line. The action can ask for the text so far. */
    public static String watch(Consumer<Supplier<String>> action) {
        PrintStream console = System.out;
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        System.setOut(new PrintStream(written, true, UTF_8));
        try {
            action.accept(() -> written.toString(UTF_8));
        } finally {
            System.setOut(console);
            console.print(written.toString(UTF_8));
        }
        return written.toString(UTF_8);
    }
}
