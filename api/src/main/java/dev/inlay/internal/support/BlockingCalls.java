package dev.inlay.internal.support;

import org.jspecify.annotations.Nullable;
import reactor.core.Exceptions;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Blocks for the result of a call, for the blocking variants of the clients. */
public final class BlockingCalls {

    private BlockingCalls() {}

    /**
     * Waits for a call and returns its value, or null if it has none. Errors are thrown unchanged.
     *
     * @param what the call in words, as {@code a state call}
     * @param client the reactive client that the message recommends
     * @throws IllegalStateException on a thread that must not block; the call is then not made
     */
    public static <T> @Nullable T await(Mono<T> call, String what, String client) {
        if (Schedulers.isInNonBlockingThread()) {
            throw new IllegalStateException(what + " that blocks on thread '"
                    + Thread.currentThread().getName()
                    + "', which must not block (expected: a thread that may block; on this one, use " + client
                    + " itself)");
        }
        try {
            return call.block();
        } catch (RuntimeException e) {
            throw Exceptions.propagate(Exceptions.unwrap(e));
        }
    }

    /** Like {@link #await}, for a clean-up that an interrupted thread must still do. The interrupt stays set. */
    public static <T> @Nullable T awaitDespiteInterrupt(Mono<T> call, String what, String client) {
        boolean isInterrupted = Thread.interrupted();
        try {
            return await(call, what, client);
        } finally {
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
