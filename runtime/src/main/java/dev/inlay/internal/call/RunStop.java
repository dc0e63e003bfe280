package dev.inlay.internal.call;

import dev.inlay.internal.support.Durations;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;

/**
 * The order to stop a {@link SupervisedRun}.
 *
 * @param reason what the run fails with
 */
public record RunStop(StopCause cause, Exception reason) {

    /** @param what is missing, as {@code ended within} */
    public static RunStop timeout(String what, Duration limit) {
        return new RunStop(
                StopCause.TIMEOUT, new TimeoutException("it has not " + what + " " + Durations.format(limit)));
    }

    /** Gives a timeout the frames of the method in place of those of the timer. Must precede the interrupt, which makes the thread leave them. */
    void locateIn(Thread ofMethod) {
        if (reason instanceof TimeoutException) {
            reason.setStackTrace(ofMethod.getStackTrace());
        }
    }

    public static RunStop cancellation(String message) {
        return new RunStop(StopCause.CANCELLATION, new CancellationException(message));
    }

    public static RunStop lostClaim() {
        return new RunStop(StopCause.LOST_CLAIM, RunAbortedException.lostClaim());
    }

    static RunStop shutdown() {
        return new RunStop(StopCause.SHUTDOWN, RunAbortedException.shutdown(null));
    }

    static RunStop callerLeft() {
        return new RunStop(StopCause.TIMEOUT, new CancellationException("its caller has ceased to wait"));
    }
}
