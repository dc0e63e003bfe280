package dev.inlay.internal.component;

import dev.inlay.component.ComponentInitException;
import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.support.Durations;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs why a component is not ready yet: at the first failure, and then at most once every {@link #LINE_PERIOD}. */
final class InitProgressLogger {

    /** The minimum time between two lines about one component. */
    static final Duration LINE_PERIOD = Duration.ofSeconds(2);

    private static final Logger LOG = LoggerFactory.getLogger(ComponentRegistry.class);

    private final ComponentManifest component;
    private final Supplier<@Nullable String> address;
    private final Supplier<Duration> waitLimit;
    private final TimeSource time;
    private final long startedNanos;
    private volatile @Nullable Throwable lastFailure;
    private volatile @Nullable Long lastLineNanos;

    /**
     * @param address the address of the backing service
     * @param waitLimit how long the start waits in all, which a refused login can make shorter than the init timeout
     */
    InitProgressLogger(
            ComponentManifest component,
            Supplier<@Nullable String> address,
            Supplier<Duration> waitLimit,
            TimeSource time) {
        this.waitLimit = waitLimit;
        this.component = component;
        this.address = address;
        this.time = time;
        this.startedNanos = time.nanoTime();
    }

    /** Records the failure of an attempt. */
    void failed(Throwable failure) {
        lastFailure = failure;
        report();
    }

    /** Whether no attempt has ended yet, or the last one has ended with a timeout of the client. */
    boolean isUnanswered() {
        Throwable failure = lastFailure;
        // The timeouts of the client libraries have no common type.
        return failure == null
                || ErrorMessages.rootCause(failure).getClass().getName().endsWith("TimeoutException");
    }

    /** Logs a line if the last one is old enough. */
    void report() {
        Long last = lastLineNanos;
        if (last != null && time.since(last).compareTo(LINE_PERIOD) < 0) {
            return;
        }
        lastLineNanos = time.nanoTime();
        Duration limit = waitLimit.get();
        Duration left = limit.minus(time.since(startedNanos));
        if (left.isNegative() && isUnanswered()) {
            LOG.warn(
                    "{} is not ready yet: {}; waiting longer while the JVM loads classes",
                    component.displayName(),
                    reason());
            return;
        }
        LOG.warn(
                "{} is not ready yet: {}; waiting up to {}, {} left",
                component.displayName(),
                reason(),
                format(limit),
                format(left.isNegative() ? Duration.ZERO : left));
    }

    private String reason() {
        Throwable failure = lastFailure;
        if (failure != null) {
            return ErrorMessages.of(failure);
        }
        String place = address.get();
        return place == null ? "no answer so far" : "no answer from " + place + " so far";
    }

    /** The failure for the init timeout. */
    ComponentInitException timeoutFailure() {
        Throwable failure = lastFailure;
        String limit = format(component.initTimeout());
        return new ComponentInitException(
                component,
                address.get(),
                "init timeout for component " + component.displayName() + " after " + limit + ": " + reason(),
                failure != null ? failure : new TimeoutException("no answer within " + limit));
    }

    /** To a tenth of a second. */
    private static String format(Duration duration) {
        return Durations.format(Duration.ofMillis(duration.toMillis() / 100 * 100));
    }
}
