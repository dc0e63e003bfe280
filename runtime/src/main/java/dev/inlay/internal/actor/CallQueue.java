package dev.inlay.internal.actor;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Lets one call of an actor run at a time, in the order of their arrival. There are two exceptions: calls that belong to the chain
 * of the running one start at once if the actor is reentrant, and read-only calls run side by side.
 *
 * <p>Invariants, guarded by this object's monitor: either no call is running, or only read-only ones, or only calls of one chain;
 * a call waits only if others are running; no other chain starts after {@link #close()}.
 *
 * <p>Contains no clock and no thread. A waiting call is notified on the thread that ends the one before it, and must leave
 * that thread before it runs code of the application.
 */
final class CallQueue {

    /** How many callers can continue at a time after {@link Call#succeeded}. Limits the stack of one that calls in a recursion. */
    private static final int MAX_CONTINUING = 8;

    private final int maxDepth;
    private @Nullable Deque<Call> waiting;

    /** The number of running calls by their chains; null for none. */
    private @Nullable Map<String, Integer> chains;

    private int running;
    private int continuing;
    private boolean isReading;
    private boolean isClosed;
    private boolean isStarting;
    private Sinks.@Nullable Empty<Void> ended;

    /** Volatile, so that the end of a call need not take the monitor to find none. */
    private volatile @Nullable Runnable whenUnused;

    /** @param maxDepth how many calls of one chain can run at the same time; 0 if the actor is not reentrant */
    CallQueue(int maxDepth) {
        this.maxDepth = maxDepth;
    }

    private enum State {
        WAITING,
        RUNNING,
        ENDED
    }

    /** A call of the actor. */
    final class Call {

        private final @Nullable String chain;
        private final boolean isReadOnly;
        private final Sinks.@Nullable Empty<Void> start;
        private State state;
        private boolean isContinuing;

        private Call(@Nullable String chain, boolean isReadOnly, boolean startsNow) {
            this.chain = chain;
            this.isReadOnly = isReadOnly;
            this.start = startsNow ? null : Sinks.empty();
            this.state = startsNow ? State.RUNNING : State.WAITING;
        }

        /** Completes when the call may start; null if it may start at once. Fails with {@link ClosedException}. */
        @Nullable Mono<Void> start() {
            return start == null ? null : start.asMono();
        }

        /**
         * The call has its result, which the caller is about to get. Usually ends the call, so that the caller's next call does not have
         * to wait for it and change threads. {@link #end} must follow.
         */
        void succeeded() {
            synchronized (CallQueue.this) {
                // A deactivation waits until the caller has its result.
                if (state != State.RUNNING || isClosed || continuing == MAX_CONTINUING) {
                    return;
                }
                continuing++;
                isContinuing = true;
            }
            CallQueue.this.end(this);
        }

        /** The call has ended, or is not made. Has no effect if it is called again. */
        void end() {
            synchronized (CallQueue.this) {
                if (isContinuing) {
                    isContinuing = false;
                    continuing--;
                }
            }
            CallQueue.this.end(this);
        }
    }

    /** The actor is being deactivated, and the call has not started. */
    static final class ClosedException extends RuntimeException {

        private static final long serialVersionUID = 1;

        ClosedException() {
            super("the actor is being deactivated", null, false, false);
        }
    }

    /** The chain of calls has come back to the actor too often. */
    static final class TooDeepException extends RuntimeException {

        private static final long serialVersionUID = 1;

        TooDeepException(int maxDepth) {
            super("more than " + maxDepth + " calls of one chain", null, false, false);
        }
    }

    /**
     * Adds a call.
     *
     * @param chain identifies the chain of calls that it belongs to; null for none
     * @throws ClosedException if the queue is closed
     * @throws TooDeepException if too many calls of the chain are running
     */
    synchronized Call enter(@Nullable String chain, boolean isReadOnly) {
        int depth = depth(chain);
        // The deactivation waits for the running chain, which waits for this call.
        if (isClosed && depth == 0) {
            throw new ClosedException();
        }
        if (depth > 0 && depth >= maxDepth) {
            throw new TooDeepException(maxDepth);
        }
        boolean startsNow = depth > 0 || (waiting == null && (running == 0 || (isReadOnly && isReading)));
        Call call = new Call(maxDepth > 0 ? chain : null, isReadOnly, startsNow);
        if (startsNow) {
            started(call);
        } else {
            if (waiting == null) {
                waiting = new ArrayDeque<>(4);
            }
            waiting.add(call);
        }
        return call;
    }

    /** How many calls of this chain are running. */
    synchronized int depth(@Nullable String chain) {
        return chain == null || chains == null ? 0 : chains.getOrDefault(chain, 0);
    }

    private void started(Call call) {
        isReading = call.isReadOnly && (running == 0 || isReading);
        running++;
        if (call.chain != null) {
            if (chains == null) {
                chains = new HashMap<>(4);
            }
            chains.merge(call.chain, 1, Integer::sum);
        }
    }

    private void stopped(Call call) {
        running--;
        if (call.chain != null && chains != null) {
            chains.computeIfPresent(call.chain, (same, count) -> count == 1 ? null : count - 1);
            if (chains.isEmpty()) {
                chains = null;
            }
        }
    }

    private void end(Call call) {
        synchronized (this) {
            boolean wasRunning = call.state == State.RUNNING;
            boolean wasWaiting = call.state == State.WAITING;
            call.state = State.ENDED;
            if (wasRunning) {
                stopped(call);
            } else if (wasWaiting && waiting != null) {
                // Read-only calls behind it may be able to start now.
                waiting.remove(call);
            } else {
                return;
            }
            if (isStarting || (wasRunning && running > 0)) {
                return;
            }
            isStarting = true;
        }
        startWaiting();
    }

    /** A loop instead of a recursion: many calls that end at once would otherwise overflow the stack. */
    private void startWaiting() {
        Call next = nextToStart();
        while (next != null) {
            if (next.start != null) {
                next.start.tryEmitEmpty();
            }
            next = nextToStart();
        }
        Sinks.Empty<Void> end = endIfClosed();
        if (end != null) {
            end.tryEmitEmpty();
        }
        Runnable listener = whenUnused == null ? null : takeListenerIfUnused();
        if (listener != null) {
            listener.run();
        }
    }

    private synchronized @Nullable Runnable takeListenerIfUnused() {
        Runnable listener = isUnused() ? whenUnused : null;
        if (listener != null) {
            whenUnused = null;
        }
        return listener;
    }

    private boolean isUnused() {
        return running == 0 && (waiting == null || waiting.isEmpty());
    }

    private synchronized @Nullable Call nextToStart() {
        if (waiting != null) {
            Call next = waiting.peek();
            if (next != null && (running == 0 || (isReading && next.isReadOnly))) {
                waiting.remove();
                next.state = State.RUNNING;
                started(next);
                return next;
            }
            if (next == null) {
                waiting = null;
            }
        }
        isStarting = false;
        return null;
    }

    private synchronized Sinks.@Nullable Empty<Void> endIfClosed() {
        return running == 0 ? ended : null;
    }

    /** Closes the queue if no call is running or waiting. Returns whether it is closed now. */
    synchronized boolean closeIfUnused() {
        isClosed |= isUnused();
        return isClosed;
    }

    /** Like {@link #closeIfUnused}. If the queue stays open, the listener is run once, on the thread that ends the last call. */
    synchronized boolean closeIfUnusedOrNotify(Runnable listener) {
        whenUnused = closeIfUnused() ? null : listener;
        return isClosed;
    }

    /** Closes the queue. Waiting calls fail. Completes when the running ones have ended. */
    Mono<Void> close() {
        Deque<Call> rejected;
        Sinks.Empty<Void> end;
        synchronized (this) {
            isClosed = true;
            rejected = waiting == null ? new ArrayDeque<>() : waiting;
            waiting = null;
            rejected.forEach(call -> call.state = State.ENDED);
            if (ended == null) {
                ended = Sinks.empty();
            }
            end = ended;
        }
        rejected.forEach(call -> {
            if (call.start != null) {
                call.start.tryEmitError(new ClosedException());
            }
        });
        if (endIfClosed() != null) {
            end.tryEmitEmpty();
        }
        return end.asMono();
    }
}
