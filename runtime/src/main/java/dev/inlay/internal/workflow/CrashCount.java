package dev.inlay.internal.workflow;

import dev.inlay.internal.call.Quarantine;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.core.StuckReason;
import java.time.Duration;
import java.time.Instant;

/**
 * How often a step or an activity has lost its worker. Poison work, whose code crashes its worker, would crash one after the other, so it
 * gets a {@link Quarantine}. This count is for the workers of SDKs, whose crashes this process survives.
 */
public record CrashCount(int crashes, Instant notBefore) {

    static final CrashCount NONE = new CrashCount(0, Instant.EPOCH);

    /** @param seed of the jitter; differs between the work that one crash has lost */
    public CrashCount plusOne(Instant now, long seed) {
        Duration quarantine = Quarantine.after(crashes + 1, seed);
        // Without a quarantine, a clock that is set back must delay nothing.
        return new CrashCount(crashes + 1, quarantine.isZero() ? Instant.EPOCH : now.plus(quarantine));
    }

    public boolean isQuarantined(Instant now) {
        return now.isBefore(notBefore);
    }

    /** @param name of the workflow or the activity */
    StuckException toException(String name) {
        return exception(crashes, name);
    }

    static StuckException exception(int crashes, String name) {
        return new StuckException(
                StuckReason.WORKER_CRASHES,
                "workers have disconnected or instances have ended " + crashes + " times while they ran '" + name
                        + "', so it is retried with a back-off (cure: look in their log for a crash, as for lack of memory,"
                        + " or for a message above the limit of their gRPC client; terminate the workflow)");
    }
}
