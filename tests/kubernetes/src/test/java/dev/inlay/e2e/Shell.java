package dev.inlay.e2e;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;

/** Runs command lines in the root folder of the repository, as a user types them. */
final class Shell {

    private Shell() {}

    /** Returns the output of a command line that must succeed. */
    static String run(String line) {
        Cli.Result result = attempt(line);
        if (result.exitCode() != 0) {
            throw new AssertionError(line + " exited with " + result.exitCode() + ":\n" + result.output());
        }
        return result.output();
    }

    static Cli.Result attempt(String line) {
        Path output = Cli.outputFile();
        return Cli.await(line, start(line, output), output);
    }

    static Process start(String line, Path output) {
        try {
            return new ProcessBuilder(List.of("sh", "-ec", line))
                    .directory(TestSettings.root().toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(output.toFile())
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
