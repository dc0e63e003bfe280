package dev.inlay.cli.scheduler;

import dev.inlay.cli.internal.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The jobs of {@code inlay run}. The shared scheduler exits with the last run, so each request starts the program of the control
 * plane on its database, which works beside a running scheduler, too.
 */
final class LocalScheduler {

    private LocalScheduler() {}

    /**
     * Starts the program, which answers one request on its standard input and output.
     *
     * @param folder {@code ~/.inlay}
     * @param isWriting whether the database is created if there is none
     */
    static Process start(Path folder, boolean isWriting) throws IOException {
        if (!Checkout.ofProcess().build(List.of(Checkout.CONTROL_PLANE))) {
            throw new SchedulerException("The build of the control plane has failed");
        }
        String program = System.getProperty("inlay.control-plane", "");
        if (program.isEmpty() || !Files.isExecutable(Path.of(program))) {
            throw new SchedulerException(
                    "The program control-plane was not found (expected: a start by the script inlay)");
        }
        Path database = folder.resolve("scheduler.db");
        if (isWriting) {
            Files.createDirectories(folder);
        }
        return new ProcessBuilder(
                        program,
                        "manage-jobs",
                        "jdbc:sqlite:" + (isWriting || Files.exists(database) ? database : ":memory:"))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }
}
