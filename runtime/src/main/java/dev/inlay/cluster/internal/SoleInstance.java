package dev.inlay.cluster.internal;

import dev.inlay.component.AppIdentity;
import dev.inlay.state.ActorStore;
import dev.inlay.time.TimeSource;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;

/** Starts a {@link SecondInstanceProbe} when an instance that must be the only one first hosts actors or has a job. Thread-safe. */
public final class SoleInstance implements Disposable {

    private final AppIdentity app;
    private final ActorStore store;
    private final TimeSource time;
    private volatile @Nullable SecondInstanceProbe probe;
    private boolean isClosed;

    public SoleInstance(AppIdentity app, ActorStore store, TimeSource time) {
        this.app = app;
        this.store = store;
        this.time = time;
    }

    /** Null unless another instance is running. */
    public @Nullable String secondInstanceWarning() {
        SecondInstanceProbe started = probe;
        return started == null ? null : started.warning();
    }

    /** Has no effect without actors and jobs, because replicas that only publish events need no cluster. */
    public void seenInOutbox() {
        SecondInstanceProbe started = probe;
        if (started != null) {
            started.seenInOutbox();
        }
    }

    public void inUse() {
        if (probe == null) {
            startProbe();
        }
    }

    private synchronized void startProbe() {
        if (probe == null && !isClosed) {
            SecondInstanceProbe created = SecondInstanceProbe.of(app, store, time);
            probe = created;
            created.start();
        }
    }

    @Override
    public synchronized void dispose() {
        isClosed = true;
        SecondInstanceProbe started = probe;
        if (started != null) {
            started.stop();
        }
    }
}
