package dev.inlay.internal.pubsub.sql;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * What becomes of the messages of a run.
 *
 * @param done so many of them are done
 * @param nextAfter the pause before the one after them can be taken; null if there is none, or if it can be taken at once
 */
public record MessageOutcomes(
        TakenMessages run, int done, @Nullable Duration nextAfter) {

    /** The first message, and so all others with its key, can be taken after a pause. */
    static MessageOutcomes postpone(TakenMessages run, Duration pause) {
        return new MessageOutcomes(run, 0, pause);
    }
}
