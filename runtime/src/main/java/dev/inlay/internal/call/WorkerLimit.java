package dev.inlay.internal.call;

/** A limit for the calls of several methods together. Its state is guarded by the {@link WorkAdmission}. */
public final class WorkerLimit {

    final int limit;
    int running;

    public WorkerLimit(int limit) {
        this.limit = limit;
    }
}
