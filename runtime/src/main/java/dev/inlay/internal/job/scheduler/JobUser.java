package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.host.HostNames;
import java.time.Instant;
import java.util.UUID;

/**
 * A running instance, whose jobs must not be taken away.
 *
 * @param id identifies the runtime; a process can have several
 * @param started when the process started, in milliseconds since 1970; 0 if that is not known
 * @param local whether it keeps the jobs itself; otherwise it uses the scheduler of {@code inlay run}
 */
record JobUser(String id, String host, long pid, long started, boolean local) {

    /** Linux derives start times from the time of the boot, which moves when the clock is adjusted. */
    private static final long TOLERANCE_MILLIS = 60_000;

    /** A runtime of this process. Blocks. */
    static JobUser current(boolean local) {
        ProcessHandle process = ProcessHandle.current();
        return new JobUser(UUID.randomUUID().toString(), HostNames.current(), process.pid(), started(process), local);
    }

    private static long started(ProcessHandle process) {
        return process.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    }

    /**
     * Whether this one has certainly ended without removing itself. Blocks.
     *
     * <p>The processes of another machine cannot be seen. But an instance that keeps its jobs itself is the only one, so the next of
     * its kind replaces it.
     */
    boolean hasEnded(JobUser observer) {
        if (local && !host.equals(observer.host)) {
            return observer.local;
        }
        return ProcessHandle.of(pid)
                .map(JobUser::started)
                .filter(actual -> actual == 0 || started == 0 || Math.abs(actual - started) < TOLERANCE_MILLIS)
                .isEmpty();
    }

    String describe() {
        return "process " + pid + " on " + host;
    }
}
