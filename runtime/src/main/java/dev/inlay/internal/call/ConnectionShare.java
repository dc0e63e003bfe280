package dev.inlay.internal.call;

/** The connections of one pool that background work may use. Its state is guarded by the {@link WorkAdmission}. */
public final class ConnectionShare {

    final int limit;
    int held;

    /** How many of those belong to calls that wait for a workflow or an actor. */
    int awaiting;

    public ConnectionShare(int limit) {
        this.limit = limit;
    }

    /** The last connection is for a method that has none, so that long transactions of one method do not hold up the others. */
    boolean hasRoom(int heldByMethod, int needed) {
        return held < (heldByMethod == 0 ? limit : limit - needed) || (awaiting == held && heldByMethod == 0);
    }
}
