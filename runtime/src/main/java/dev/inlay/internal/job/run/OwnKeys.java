package dev.inlay.internal.job.run;

import dev.inlay.internal.call.RunAbortedException;
import dev.inlay.internal.job.model.EnvelopeCodec;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.job.OnDuplicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.util.context.ContextView;

/** Recognizes a running task that enqueues a task with its own key, which must not be dropped as a duplicate. */
public final class OwnKeys {

    private OwnKeys() {}

    /** Stores the successor after the method, unless the run is to be repeated or was cancelled. */
    static Mono<Void> during(ActiveRun run, Mono<Void> call) {
        if (!TaskNames.hasKey(run.name())) {
            return call;
        }
        Mono<Void> successor = Mono.defer(() -> {
            Mono<Void> write = run.successor().end();
            return run.isCancelledByUser() ? Mono.empty() : write;
        });
        // In the context, because a method may have left its thread.
        return call.contextWrite(context -> context.put(ActiveRun.class, run))
                .onErrorResume(
                        error -> !(error instanceof RunAbortedException),
                        error -> successor
                                .doOnError(error::addSuppressed)
                                .onErrorComplete()
                                .then(Mono.error(error)))
                .then(successor);
    }

    private static @Nullable ActiveRun runOf(String task, ContextView caller) {
        ActiveRun run = caller.getOrDefault(ActiveRun.class, ActiveRun.ofThread());
        return run != null && run.name().equals(task) ? run : null;
    }

    /** For a task with a key whose caller has made no choice. Only on the thread of that caller. */
    public static OnDuplicate choiceFor(String task, ContextView caller) {
        return runOf(task, caller) == null ? OnDuplicate.DROP : OnDuplicate.RUN_AGAIN;
    }

    /** Returns whether the write is left to the end of the caller's run; see {@link PendingSuccessor}. Only on the thread of that caller. */
    public static boolean holdBack(JobSpec task, ContextView caller, Mono<?> write) {
        OnDuplicate choice = EnvelopeCodec.decodeBeginning(task.data().type()).onDuplicate();
        ActiveRun run = choice == OnDuplicate.DROP ? null : runOf(task.key().name(), caller);
        // A transaction that completes the task must not commit before the successor is stored.
        return run != null
                && run.canBeFollowed()
                && !run.hasTransaction()
                && run.successor().holdBack(choice, write);
    }
}
