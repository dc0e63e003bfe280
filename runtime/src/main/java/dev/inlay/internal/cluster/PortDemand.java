package dev.inlay.internal.cluster;

import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Opens the port of a member that has started without one, as soon as other members may call it. The port then stays open. Thread-safe. */
final class PortDemand {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);

    private final BooleanSupplier isNeeded;
    private final TimeSource time;
    private final AtomicBoolean isRetrying = new AtomicBoolean();
    private volatile @Nullable Mono<Void> opening;
    private volatile boolean isOpen;

    PortDemand(BooleanSupplier isNeeded, TimeSource time) {
        this.isNeeded = isNeeded;
        this.time = time;
    }

    /**
     * Allows the port to open.
     *
     * @param open may be subscribed to repeatedly and concurrently. Must complete after a shutdown, which ends the retries
     * @return the outcome of the opening if the port is needed now; otherwise empty
     */
    Mono<Void> start(Mono<Void> open) {
        return Mono.defer(() -> {
            opening = open.doOnSuccess(done -> isOpen = true);
            return openIfNeeded();
        });
    }

    boolean isStarted() {
        return opening != null;
    }

    /** Opens the port if it has become needed. Never fails, because further attempts follow. */
    Mono<Void> check() {
        return Mono.defer(this::openIfNeeded).doOnError(this::retryInBackground).onErrorComplete();
    }

    /** The member checks only when the member list changes, which may not happen for days. */
    private void retryInBackground(Throwable error) {
        if (isRetrying.compareAndSet(false, true)) {
            LOG.warn(
                    "Other members cannot call this one until a further attempt opens its port: {}",
                    ErrorMessages.of(error));
            Mono.defer(this::openIfNeeded)
                    .delaySubscription(RETRY_DELAY, time.detachedScheduler())
                    .retry()
                    .doOnTerminate(() -> isRetrying.set(false))
                    .subscribe();
        }
    }

    private Mono<Void> openIfNeeded() {
        Mono<Void> open = opening;
        return open == null || isOpen || !isNeeded.getAsBoolean() ? Mono.empty() : open;
    }
}
