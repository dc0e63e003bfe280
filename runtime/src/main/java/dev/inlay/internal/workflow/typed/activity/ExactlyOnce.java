package dev.inlay.internal.workflow.typed.activity;

import java.time.Duration;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Runs the attempts of an activity in transactions, of which at most one commits. Attempts have the same key, and each a higher task id than
 * the one before. Results are JSON, or empty. Thread-safe.
 */
public interface ExactlyOnce {

    /** Whether the transactions belong to a thread, which the results of the other methods then block. */
    boolean blocks();

    /**
     * Runs the code, unless an attempt has committed: then it returns the result of that one. Any failure is a rollback.
     *
     * @param timeout of the attempt, which also limits its statements
     */
    Mono<String> run(String key, int taskId, @Nullable Duration timeout, Mono<String> code);

    /** Makes sure that this attempt and the earlier ones never commit. Returns the result if one has. */
    Mono<String> abandon(String key, int taskId);
}
