package dev.inlay.internal.job.run;

import dev.inlay.job.OnDuplicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Holds back the task that a running task enqueues under its own key, until the method has ended. The successor overwrites the row of the
 * running task, which a crash would then not repeat. Thread-safe.
 */
final class PendingSuccessor {

    private @Nullable Mono<?> pending;
    private boolean hasEnded;

    /** Returns false if the method has ended, so that the caller has to store the task. */
    synchronized boolean holdBack(OnDuplicate choice, Mono<?> write) {
        if (!hasEnded && (pending == null || choice == OnDuplicate.REPLACE)) {
            pending = write;
        }
        return !hasEnded;
    }

    /** Returns the write of the successor, which does nothing if there is none. */
    synchronized Mono<Void> end() {
        hasEnded = true;
        return pending == null ? Mono.empty() : pending.then();
    }
}
