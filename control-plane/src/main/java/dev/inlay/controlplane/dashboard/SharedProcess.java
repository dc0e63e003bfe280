package dev.inlay.controlplane.dashboard;

import dev.inlay.controlplane.dashboard.instance.LocalRuns;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.scheduler.Schedulers;

/** Ends the process that all runs of a user share some seconds after the last of them, and rotates its log until then. */
final class SharedProcess implements SmartLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(SharedProcess.class);
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** Long enough to start the applications again. */
    static final int CHECKS = 5;

    static final long MAX_LOG_BYTES = 5L << 20;

    /** A lock that nothing refers to is released. */
    private static final List<FileLock> HELD = new CopyOnWriteArrayList<>();

    private final Path registration;
    private final LocalRuns runs;
    private final Runnable exit;
    private final TimeSource time;
    private final Disposable.Swap checking = Disposables.swap();
    private int checksWithoutRuns;
    private volatile boolean isRunning;

    /** @param registration the file by which {@code inlay run} finds this process */
    SharedProcess(Path registration, LocalRuns runs, Runnable exit, TimeSource time) {
        this.registration = registration;
        this.runs = runs;
        this.exit = exit;
        this.time = time;
    }

    @Override
    public void start() {
        isRunning = true;
        checking.update(Flux.interval(INTERVAL, time.scheduler())
                .onBackpressureDrop()
                .publishOn(Schedulers.boundedElastic(), 1)
                .subscribe(tick -> check()));
    }

    /** Called in regular intervals. Blocks. */
    void check() {
        rotateLog();
        checksWithoutRuns = runs.isAnyRunning() ? 0 : checksWithoutRuns + 1;
        if (checksWithoutRuns >= CHECKS) {
            try {
                endUnlessUsed();
            } catch (IOException e) {
                LOG.warn("{} cannot be removed: {}", registration, e.toString());
                exit.run();
            }
        }
    }

    /** The log is the standard output of this process, in append mode, so it cannot be replaced by another file. */
    private void rotateLog() {
        Path log = registration.resolveSibling("control-plane.log");
        if (log.toFile().length() <= MAX_LOG_BYTES) {
            return;
        }
        try (FileChannel file = FileChannel.open(log, StandardOpenOption.WRITE)) {
            Files.copy(log, log.resolveSibling("control-plane.log.1"), StandardCopyOption.REPLACE_EXISTING);
            file.truncate(0);
        } catch (IOException e) {
            LOG.debug("{} cannot be rotated: {}", log, e.toString());
        }
    }

    /** A new run registers itself while it has the lock. */
    private void endUnlessUsed() throws IOException {
        FileChannel file = FileChannel.open(
                registration.resolveSibling("control-plane.lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = file.lock();
        if (runs.isAnyRunning()) {
            lock.release();
            file.close();
            return;
        }
        // The lock is released by the end of this process, so that the next one does not use the same files at the same
        // time.
        HELD.add(lock);
        checking.dispose();
        Files.deleteIfExists(registration);
        exit.run();
    }

    @Override
    public void stop() {
        isRunning = false;
        checking.dispose();
    }

    @Override
    public boolean isRunning() {
        return isRunning;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.ROLES;
    }
}
