package dev.inlay.internal.job.trigger;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** One registration of this replica, on which its claims depend. Thread-safe. */
public final class ReplicaLease {

    private final long run;
    private final Duration certainFor;
    private final TimeSource time;
    private final Sinks.Empty<Void> lost = Sinks.empty();
    private volatile long renewedNanos;

    /** @param certainFor no other replica expels this one within that time from the beginning of a renewal */
    public ReplicaLease(long run, Duration certainFor, long joinBeganNanos, TimeSource time) {
        this.run = run;
        this.certainFor = certainFor;
        this.renewedNanos = joinBeganNanos;
        this.time = time;
    }

    public void renewed(long beganNanos) {
        renewedNanos = beganNanos;
    }

    /** Stops the runs of its triggers. */
    public void lose() {
        lost.tryEmitEmpty();
    }

    long run() {
        return run;
    }

    Mono<Void> lost() {
        return lost.asMono();
    }

    boolean isInDoubt() {
        return time.since(renewedNanos).compareTo(certainFor) > 0;
    }
}
