package dev.inlay.testkit.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;

/** Lets the tests of components read the log, whichever library writes it to the console. */
public final class ConsoleOutput {

    private ConsoleOutput() {}

    /** What all threads write to {@code System.out} while the action runs. */
    public static String during(Runnable action) {
        PrintStream console = System.out;
        ByteArrayOutputStream written = new ByteArrayOutputStream();
        System.setOut(new PrintStream(written, true, UTF_8));
        try {
            action.run();
        } finally {
            System.setOut(console);
            console.print(written.toString(UTF_8));
        }
        return written.toString(UTF_8);
    }
}
