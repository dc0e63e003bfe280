package dev.inlay.dashboard.internal.instance;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A process that {@code inlay run} has started.
 *
 * @param run the name of the run
 * @param directory the working directory
 * @param command the program and its arguments
 * @param logFile the file with its output; null if there is none
 * @param resourcesPaths the folders with its manifests
 * @param configPaths the files with its Configurations
 */
public record LocalProcess(
        String run,
        String directory,
        List<String> command,
        @Nullable Path logFile,
        List<Path> resourcesPaths,
        List<Path> configPaths) {

    public LocalProcess {
        command = List.copyOf(command);
        resourcesPaths = List.copyOf(resourcesPaths);
        configPaths = List.copyOf(configPaths);
    }
}
