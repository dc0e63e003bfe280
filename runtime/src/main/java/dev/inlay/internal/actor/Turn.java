package dev.inlay.internal.actor;

import dev.inlay.actor.ActorKey;
import dev.inlay.app.NoResponseException;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.resiliency.Policy;
import dev.inlay.internal.support.Durations;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;
import reactor.util.context.Context;

/**
 * The work of an actor on one call, reminder or timer. It lasts until the application has finished it, whether or not the caller
 * still waits.
 *
 * <p>The runtime can {@linkplain #giveUp give it up}. Its activation then saves nothing more. If the saves of the turn cannot be
 * told from those of the next one, the application is not interrupted, because only its response shows that none will follow;
 * until then {@link RunningTurns} holds the actor back. Thread-safe.
 */
final class Turn {

    static final String ACTIVATION_HEADER = "Dapr-Actor-Activation-Id";

    private final ActiveActor actor;
    private final ActiveActors.Call call;
    private final CallQueue.Call place;
    private final RunningTurns running;
    private final TimeSource time;
    private final String id;
    private final Disposable.Swap work = Disposables.swap();
    private final Disposable.Swap timeout = Disposables.swap();
    private final AtomicBoolean isFinished = new AtomicBoolean();
    private State state = State.WAITING;
    private @Nullable Consumer<Throwable> failCaller;
    private @Nullable RefCountedPermit permit;
    private volatile boolean isCallerGone;
    private volatile boolean isIdentified;

    private enum State {
        WAITING,
        RUNNING,
        OVER
    }

    Turn(ActiveActor actor, ActiveActors.Call call, CallQueue.Call place, RunningTurns running, TimeSource time) {
        this.actor = actor;
        this.call = call;
        this.place = place;
        this.running = running;
        this.time = time;
        this.id = running.nextId();
    }

    ActiveActor actor() {
        return actor;
    }

    String id() {
        return id;
    }

    /** The JVM inflates the monitor of an object whose identity hash is first computed under its lock, as {@link #begin} would. */
    @Override
    public int hashCode() {
        return id.hashCode();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other;
    }

    /** The method, reminder or timer. */
    String name() {
        return call.name();
    }

    /** Adds the headers by which the application's own requests can name this turn. */
    MessageHeaders addTo(MessageHeaders headers) {
        MessageHeaders.Builder all = headers.toBuilder()
                .set(ACTIVATION_HEADER, actor.activationId())
                .set(TurnChain.HEADER, call.callers().headerFor(TurnChain.nameOf(actor.key()), id));
        String chain = call.chain();
        return (chain == null ? all : all.set(ActorRouter.CHAIN_HEADER, chain)).build();
    }

    /** The application has named this turn in a request, so its saves can be recognized. */
    void identified() {
        isIdentified = true;
    }

    /** The caller does not wait any more. Only a turn that has not begun ends by that. */
    void callerLeft() {
        isCallerGone = true;
        synchronized (this) {
            if (state != State.WAITING) {
                return;
            }
            state = State.OVER;
        }
        place.end();
    }

    /**
     * Runs the turn, which must have its place.
     *
     * @param endActivation starts the deactivation of the actor
     */
    <T> Mono<T> run(Function<Turn, Mono<T>> body, Runnable endActivation) {
        return Mono.create(caller -> {
            if (!begin(caller)) {
                return;
            }
            Consumer<Throwable> abort = reason -> abort(reason, endActivation);
            limit(abort);
            // Objects in this process name their turn by the context.
            Context context = Context.of(caller.contextView());
            Mono<T> execution = Mono.defer(() -> isRunning() ? body.apply(this) : notMade());
            work.update(time.track(() -> "a turn of the actor '" + actor.key() + "'", execution)
                    .singleOptional()
                    .subscribe(
                            result -> succeeded(caller, result.orElse(null)),
                            error -> failed(error, abort),
                            null,
                            actor.host().isInProcess() ? context.put(Turn.class, this) : context));
        });
    }

    private <T> Mono<T> notMade() {
        finish();
        return Mono.never();
    }

    private boolean begin(MonoSink<?> caller) {
        RuntimeException cancellation;
        synchronized (this) {
            if (state != State.WAITING) {
                return false;
            }
            cancellation = actor.begin(this);
            if (cancellation == null) {
                state = State.RUNNING;
                failCaller = caller::error;
                RefCountedPermit shared = call.permit();
                permit = shared != null && shared.retain() ? shared : null;
                running.add(this);
                return true;
            }
        }
        caller.error(cancellation);
        return false;
    }

    /** The shorter one of the call timeout and that of a resiliency policy applies. */
    private void limit(Consumer<Throwable> abort) {
        Duration limit = actor.settings().callTimeout();
        if (limit == null && call.policy() == Policy.none()) {
            return;
        }
        Mono<Void> never = limit == null
                ? Mono.never()
                : Mono.delay(limit, time.detachedScheduler()).then(Mono.error(() -> timedOut(actor.key(), limit)));
        timeout.update(call.policy().run(() -> never).subscribe(null, abort));
    }

    static InlayException timedOut(ActorKey actor, Duration limit) {
        return InlayException.of(ActorError.CALL_TIMEOUT, actor, Durations.format(limit));
    }

    private synchronized boolean isRunning() {
        return state == State.RUNNING;
    }

    /** Whether the turn was running. True for one caller only. */
    private boolean end() {
        synchronized (this) {
            if (state != State.RUNNING) {
                return false;
            }
            state = State.OVER;
        }
        actor.called(time.nanoTime());
        actor.end(this);
        timeout.dispose();
        return true;
    }

    private <T> void succeeded(MonoSink<T> caller, @Nullable T result) {
        boolean wasRunning = end();
        finish();
        if (wasRunning) {
            place.succeeded();
        }
        try {
            if (wasRunning && !isCallerGone) {
                caller.success(result);
            } else if (result instanceof InvokeResponse response) {
                response.body().release();
            }
        } finally {
            if (wasRunning) {
                place.end();
            }
        }
    }

    private void failed(Throwable error, Consumer<Throwable> abort) {
        if (isIdentified && !actor.host().isInProcess() && mayContinue(error)) {
            // The next turn gets another activation id, so that a late save of this one is recognized.
            abort.accept(error);
        }
        boolean wasRunning = end();
        finish();
        if (wasRunning) {
            fail(error);
        }
    }

    private static boolean mayContinue(Throwable error) {
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof NoResponseException broken) {
                return broken.mayHaveBeenExecuted();
            }
        }
        return false;
    }

    private void fail(Throwable error) {
        try {
            if (!isCallerGone && failCaller != null) {
                failCaller.accept(error);
            }
        } finally {
            place.end();
        }
    }

    /** What the application remembers of the actor may differ from the store from now on, so the activation ends. */
    private void abort(Throwable reason, Runnable endActivation) {
        if (revoke()) {
            endActivation.run();
            running.aborted(this, reason);
            fail(reason);
        }
    }

    /** Fails the call, and refuses the saves of the activation, whose deactivation must have begun. */
    void giveUp(Throwable reason) {
        if (revoke()) {
            fail(reason);
        }
    }

    private boolean revoke() {
        if (!end()) {
            return false;
        }
        actor.revoke();
        if (isIdentified || actor.host().isInProcess()) {
            cancel();
        } else {
            running.holdActor(this);
        }
        return true;
    }

    /** Interrupts the application. */
    void cancel() {
        work.dispose();
        finish();
    }

    private void finish() {
        if (isFinished.compareAndSet(false, true)) {
            running.remove(this);
            if (permit != null) {
                permit.release();
            }
        }
    }
}
