package dev.inlay.controlplane.process;

import dev.inlay.process.internal.log.LogOutput;
import dev.inlay.process.internal.log.Severity;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import sun.misc.Signal;

/**
 * Decides when the process exits, and with which code: 0 after a signal, 1 after a fatal error of a role. A second
 * signal stops the process at once. Thread-safe.
 */
public final class ProcessExit {

    private static final int FAILED = 1;
    private static final String SCOPE = "dapr.signals";

    private final CompletableFuture<Integer> code = new CompletableFuture<>();
    private final AtomicBoolean terminating = new AtomicBoolean();
    private final LogOutput log;
    private final IntConsumer halt;

    /** @param halt stops the process at once with an exit code, as {@link Runtime#halt} */
    public ProcessExit(LogOutput log, IntConsumer halt) {
        this.log = log;
        this.halt = halt;
    }

    /** Handles SIGTERM and SIGINT in place of the JVM, which would stop without waiting for the roles. */
    public void registerSignalHandlers() {
        handle("TERM", "terminated");
        handle("INT", "interrupt");
    }

    private void handle(String name, String description) {
        try {
            Signal.handle(new Signal(name), signal -> terminate(description));
        } catch (IllegalArgumentException e) {
            // The operating system has no such signal, or the JVM runs with -Xrs.
        }
    }

    /**
     * Requests a regular shutdown.
     *
     * @param signal the signal's name for the log
     */
    public void terminate(String signal) {
        if (terminating.getAndSet(true)) {
            log.write(Severity.FATAL, SCOPE, "Received signal '" + signal + "' during shutdown; exiting immediately");
            halt.accept(FAILED);
            return;
        }
        log.write(Severity.INFO, SCOPE, "Received signal '" + signal + "'; beginning shutdown");
        code.complete(0);
    }

    /**
     * Logs a fatal error of a role and requests a shutdown with exit code 1.
     *
     * @param scope the log scope, such as {@code dapr.operator}
     */
    public void fail(String scope, String message) {
        log.write(Severity.FATAL, scope, message);
        code.complete(FAILED);
    }

    /** Completes with the exit code when the process is to shut down. */
    public CompletableFuture<Integer> code() {
        return code;
    }
}
