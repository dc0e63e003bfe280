package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.state.StoreLease;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports a second instance of an application without a cluster. Replicas with a state store each all get their {@link StoreLease}, and
 * notice each other only in the outbox of the application's database. Thread-safe.
 */
public final class SoleInstance {

    private static final Logger LOG = LoggerFactory.getLogger(SoleInstance.class);

    /** An instance that waits for the lease may relay for a moment, before it knows that. */
    private static final int SIGNS_OF_LIFE = 3;

    private static final Duration SILENCE = Duration.ofSeconds(10);

    private final AppIdentity app;
    private final StoreLease lease;
    private final TimeSource time;

    private int signs;
    private long lastSign;

    public SoleInstance(AppIdentity app, StoreLease lease, TimeSource time) {
        this.app = app;
        this.lease = lease;
        this.time = time;
    }

    /** Null unless another instance is running. */
    public synchronized @Nullable String secondInstanceWarning() {
        return signs >= SIGNS_OF_LIFE && !isSilent() ? withOtherStore() : lease.warning();
    }

    /** Whether another instance has the jobs and workflows of this one. */
    public boolean isWaiting() {
        return lease.warning() != null;
    }

    /** Has no effect without actors and jobs, because replicas that only publish events need no cluster. */
    public synchronized void seenInOutbox() {
        if (!lease.isHeld()) {
            return;
        }
        signs = isSilent() ? 1 : Math.min(signs, SIGNS_OF_LIFE) + 1;
        lastSign = time.nanoTime();
        if (signs == SIGNS_OF_LIFE) {
            LOG.warn("{}", withOtherStore());
        }
    }

    private boolean isSilent() {
        return signs == 0 || time.since(lastSign).compareTo(SILENCE) > 0;
    }

    private String withOtherStore() {
        return "Another instance of '" + app.appId() + "' uses the same database and another state store:"
                + " jobs run twice, and a workflow or an actor is known to only one of them" + StoreLease.CURE;
    }
}
