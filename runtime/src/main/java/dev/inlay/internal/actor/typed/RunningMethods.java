package dev.inlay.internal.actor.typed;

import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Counts the methods that run on the object of an actor, so that it is released after the last one. A method that blocks can run
 * longer than its call, if that is cancelled. Thread-safe.
 */
final class RunningMethods {

    private Sinks.@Nullable Empty<Void> unused;
    private int running;
    private boolean isClosed;

    /** A method begins. Throws {@link CancellationException} after {@link #close}. */
    synchronized void enter() {
        if (isClosed) {
            throw new CancellationException("the call has been cancelled");
        }
        running++;
    }

    /** A method ends. */
    void exit() {
        Sinks.Empty<Void> waiting;
        synchronized (this) {
            waiting = --running == 0 ? unused : null;
        }
        if (waiting != null) {
            waiting.tryEmitEmpty();
        }
    }

    /** Lets no further method begin. Completes when none is running. */
    synchronized Mono<Void> close() {
        isClosed = true;
        if (running == 0) {
            return Mono.empty();
        }
        if (unused == null) {
            unused = Sinks.empty();
        }
        return unused.asMono();
    }
}
