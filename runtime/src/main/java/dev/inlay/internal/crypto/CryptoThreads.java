package dev.inlay.internal.crypto;

import dev.inlay.internal.time.BlockingThreads;
import java.util.concurrent.Callable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * The threads for RSA, key files and random numbers. They end when they are idle. Reactor's bounded elastic scheduler would not do: callers
 * of the blocking client may occupy all its threads while they wait for this work.
 */
public final class CryptoThreads {

    private static final Scheduler THREADS =
            BlockingThreads.create(Math.max(2, Runtime.getRuntime().availableProcessors()), "inlay-crypto");

    private CryptoThreads() {}

    /** Runs work on one of these threads. */
    public static <T> Mono<T> call(Callable<T> work) {
        return Mono.fromCallable(work).subscribeOn(THREADS);
    }
}
