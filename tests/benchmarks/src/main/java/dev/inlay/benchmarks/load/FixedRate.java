package dev.inlay.benchmarks.load;

import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import reactor.core.publisher.Mono;

/**
 * An open loop: each call is due at a fixed time, whether or not earlier calls have completed. Its latency counts from that time, so a
 * pause counts for every call that it delays (no coordinated omission).
 */
record FixedRate(int callsPerSecond) {

    /** Returns the 99th percentile of the latency. Fails if a call fails. */
    Duration latency(Operation operation, Duration length) {
        long[] nanos = new long[(int) Math.max(1, length.toMillis() * callsPerSecond / 1000)];
        CompletableFuture<?>[] calls = new CompletableFuture<?>[nanos.length];
        long start = System.nanoTime();
        for (int i = 0; i < nanos.length; i++) {
            int call = i;
            long due = start + TimeUnit.SECONDS.toNanos(call) / callsPerSecond;
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            calls[call] = Mono.defer(operation::call)
                    .then(Mono.fromRunnable(() -> nanos[call] = System.nanoTime() - due))
                    .toFuture();
        }
        Mono.fromFuture(CompletableFuture.allOf(calls)).block(LoadGenerator.COMPLETION_TIMEOUT);
        Arrays.sort(nanos);
        return Duration.ofNanos(nanos[(int) ((99L * nanos.length - 1) / 100)]);
    }
}
