package dev.inlay.internal.placement;

import dev.inlay.protocol.placement.v1.PlacementOrder;

/**
 * Checks that the orders of one stream arrive in the sequence lock, update, unlock. A round may begin again before its end,
 * with a higher version. Dapr's service also sends the current tables to a new instance, as a round of their own between the
 * steps of another one.
 */
public final class OrderSequence {

    private static final long NONE = -1;

    private long locked = NONE;
    private boolean isUpdated;

    /**
     * The kind of an order, if it is valid now.
     *
     * @throws IllegalStateException if the stream has to be closed
     */
    public Kind next(PlacementOrder order) {
        long version = version(order);
        switch (order.getOperation()) {
            case "lock" -> {
                locked = version;
                isUpdated = false;
                return Kind.LOCK;
            }
            case "update" -> {
                if (version < locked) {
                    throw new IllegalStateException(
                            "placement sent tables of version " + version + " after the lock for version " + locked);
                }
                isUpdated = true;
                return Kind.UPDATE;
            }
            case "unlock" -> {
                if (!isUpdated || version < locked) {
                    return Kind.OBSOLETE;
                }
                locked = NONE;
                isUpdated = false;
                return Kind.UNLOCK;
            }
            default ->
                throw new IllegalStateException("placement sent the unknown order '" + order.getOperation() + "'");
        }
    }

    /** Older services send the version only as text in the tables. */
    public static long version(PlacementOrder order) {
        String text = order.getTables().getVersion();
        return order.getVersion() != 0 || text.isEmpty() ? order.getVersion() : Long.parseUnsignedLong(text);
    }

    /** The steps of a round. */
    public enum Kind {
        LOCK,
        UPDATE,
        UNLOCK,
        /** The end of a round that has begun again, or has ended already. */
        OBSOLETE
    }
}
