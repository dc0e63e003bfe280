package dev.inlay.controlplane.scheduler;

/**
 * How the scheduler divides its heap, in bytes. Requests and responses have the {@link dev.inlay.internal.memory.MemoryBudget}.
 *
 * @param message the largest request, and so the largest job; it is in memory several times when it is stored or loaded
 * @param claimed the claimed triggers, without their data
 * @param sent the data of triggers between the database and the network
 * @param rules the routing rules that are relayed
 */
record SchedulerLimits(int message, long claimed, long sent, long rules) {

    /** A response of this size is sent however busy the scheduler is. */
    static final int SMALL_RESPONSE = 64 << 10;

    static SchedulerLimits ofHeap(long heap) {
        return new SchedulerLimits((int) Math.min(Integer.MAX_VALUE, heap / 10), heap / 6, heap / 4, heap / 32);
    }
}
