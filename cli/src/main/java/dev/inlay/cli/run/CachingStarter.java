package dev.inlay.cli.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Starts executable jars of Spring Boot from an extracted copy and with a class archive. The first start records which
 * classes are loaded. When no more are, another JVM makes the archive of them while the application runs.
 *
 * <p>This only saves time. If any of it fails, the application is started as it is.
 */
final class CachingStarter implements AppStarter {

    /** A JVM reports an archive that it cannot use, and continues without it. */
    private static final String NO_ARCHIVE_WARNINGS = "-Xlog:cds=off";

    private final AppStarter starter;
    private final JarCache cache;
    private final Duration quietPeriod;

    /** @param quietPeriod the archive is made when no class has been loaded for this time */
    CachingStarter(AppStarter starter, JarCache cache, Duration quietPeriod) {
        this.starter = starter;
        this.cache = cache;
        this.quietPeriod = quietPeriod;
    }

    @Override
    public RunningApp start(AppPlan plan, int index, Listener listener) throws IOException {
        Optional<JavaCommand> command;
        JarCache.Copy copy;
        try {
            command = JavaCommand.of(plan);
            Optional<BootJar> jar = command.isEmpty()
                    ? Optional.empty()
                    : BootJar.read(command.get().jar());
            if (jar.isEmpty()) {
                return starter.start(plan, index, listener);
            }
            copy = cache.copyOf(jar.get(), command.get());
        } catch (IOException | RuntimeException e) {
            return starter.start(plan, index, listener);
        }
        return start(plan, index, listener, command.get(), copy);
    }

    private RunningApp start(AppPlan plan, int index, Listener listener, JavaCommand command, JarCache.Copy copy)
            throws IOException {
        if (Files.exists(copy.archive())) {
            List<String> options = List.of("-XX:SharedArchiveFile=" + copy.archive(), NO_ARCHIVE_WARNINGS);
            return starter.start(plan.withCommand(command.with(options, copy.jar())), index, listener);
        }
        Path classes = copy.archive()
                .resolveSibling("classes-" + ProcessHandle.current().pid() + "-" + index);
        List<String> options = List.of("-XX:DumpLoadedClassList=" + classes);
        RunningApp app = starter.start(plan.withCommand(command.with(options, copy.jar())), index, listener);
        new ClassRecording(app.process(), classes, quietPeriod).archiveWhenQuiet(command, copy);
        return app;
    }
}
