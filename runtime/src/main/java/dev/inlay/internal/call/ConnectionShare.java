package dev.inlay.internal.call;

/** The connections of one pool that background work may use. Its state is guarded by the {@link WorkAdmission}. */
public final class ConnectionShare {

    final int limit;
    final int poolSize;
    int held;

    /** How many of those belong to calls that wait for a workflow or an actor. */
    int awaiting;

    long releases;
    boolean isWatched;
    boolean isStalled;
    boolean hasWarned;

    /** @param poolSize the most transactions that can be open without admission; 0 if that is not known */
    public ConnectionShare(int limit, int poolSize) {
        this.limit = limit;
        this.poolSize = poolSize;
    }

    /** A guessed limit could slow down a program that was written without it. */
    boolean appliesTo(MethodLimits method) {
        return method.isFirm() || poolSize > 0;
    }

    /** The last connection is for a method that has none, so that long transactions of one method do not hold up the others. */
    boolean hasRoom(MethodLimits method, int heldByMethod, int needed) {
        return held < (heldByMethod == 0 ? limit : limit - needed)
                || (awaiting == held && heldByMethod == 0)
                || (isStalled && !method.isFirm() && held < poolSize);
    }
}
