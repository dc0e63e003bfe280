package dev.inlay.internal.call;

import dev.inlay.time.TimeSource;
import java.util.concurrent.TimeUnit;

/** A limit for the calls of several methods together. Its state is guarded by the {@link WorkAdmission}. */
public final class WorkerLimit {

    /** Short calls take all workers again and again, which is no reason to tell the scheduler. */
    private static final long STALL_MILLIS = 500;

    final int limit;
    int running;

    /** Whether all workers are taken, and none has become free for a while. */
    volatile boolean isStalled;

    /** Tells the scheduler what the methods have room for. Is not called under the lock. */
    volatile Runnable onStallChange = () -> {};

    private long ends;
    private boolean isWatching;

    public WorkerLimit(int limit) {
        this.limit = limit;
    }

    /** A call has taken a worker. */
    void taken(WorkAdmission admission) {
        if (running >= limit && !isWatching && !isStalled) {
            isWatching = true;
            long endsBefore = ends;
            admission
                    .time()
                    .uncontrolled()
                    .detachedScheduler()
                    .schedule(() -> check(admission, endsBefore), STALL_MILLIS, TimeUnit.MILLISECONDS);
        }
    }

    private void check(WorkAdmission admission, long endsBefore) {
        synchronized (admission) {
            isWatching = false;
            if (ends != endsBefore) {
                taken(admission);
                return;
            }
            isStalled = true;
        }
        onStallChange.run();
    }

    /** A call has given up its worker. */
    void freed(TimeSource time) {
        ends++;
        if (isStalled) {
            isStalled = false;
            time.uncontrolled().detachedScheduler().schedule(onStallChange);
        }
    }
}
