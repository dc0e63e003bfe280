package dev.inlay.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A JVM that lists the classes that it loads, for a class archive.
 *
 * @param classes its list, which is deleted in the end
 * @param quietPeriod the archive is made when no class has been loaded for this time
 */
record ClassRecording(ProcessHandle process, Path classes, Duration quietPeriod) {

    /** A program that loads no class for this time has started, and has done what it does regularly. */
    static final Duration USUAL_QUIET_PERIOD = Duration.ofSeconds(3);

    /** Makes the archive for a command while the process runs, or none if it exits before. */
    void archiveWhenQuiet(JavaCommand command, JarCache.Copy target) {
        archiveWhenQuiet(command, target, 0);
    }

    /** @param sizeBefore the size of the list of classes one period ago */
    private void archiveWhenQuiet(JavaCommand command, JarCache.Copy target, long sizeBefore) {
        process.onExit()
                .thenApply(Optional::of)
                .completeOnTimeout(Optional.empty(), quietPeriod.toMillis(), TimeUnit.MILLISECONDS)
                .thenAccept(exited -> {
                    try {
                        long size = Files.size(classes);
                        if (exited.isPresent()) {
                            Files.delete(classes);
                        } else if (size > 0 && size == sizeBefore) {
                            HelperJvm.createArchive(command, target, classes);
                        } else {
                            archiveWhenQuiet(command, target, size);
                        }
                    } catch (IOException e) {
                        // Without an archive the next start is slower, and tries again.
                    }
                });
    }
}
