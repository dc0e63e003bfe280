package dev.inlay.internal.job.store.sql;

import dev.inlay.internal.job.store.QueueNames;
import java.util.HashMap;
import java.util.Map;
import reactor.core.publisher.Mono;

/**
 * The due time at which the statements for each queue begin to read, so that they skip the dead rows before it. There are floors only
 * while vacuum is held back. The {@link QueueSurvey} raises them, and the writes of this replica lower them. Thread-safe.
 */
final class QueueFloors {

    static final long NONE = Long.MIN_VALUE;

    private final Map<String, Long> floors = new HashMap<>();

    /** The writes that the running survey may not see. */
    private final Map<String, Long> written = new HashMap<>();

    private volatile boolean isActive;

    boolean isActive() {
        return isActive;
    }

    /** The queues of concurrency keys are too many for a survey, so those of a method share the floor of their common prefix. */
    private static String nameOfFloor(String queue) {
        return queue.startsWith(QueueNames.PARKED_FOR_KEY) ? KeyQueues.prefixOf(queue) : queue;
    }

    /** In microseconds. The next survey includes the queue. */
    synchronized long of(String queue) {
        return isActive ? floors.computeIfAbsent(nameOfFloor(queue), unknown -> NONE) : NONE;
    }

    /** To be called after the commit that has added a job to the queue, and before anybody is woken for it. */
    synchronized void lower(String queue, long due) {
        if (isActive) {
            floors.put(nameOfFloor(queue), Math.min(of(queue), due));
            written.merge(nameOfFloor(queue), due, Math::min);
        }
    }

    /** Also after a failure, because the write may have been committed. */
    <T> Mono<T> lowerAfter(Mono<T> write, String queue, long due) {
        return write.doOnTerminate(() -> lower(queue, due));
    }

    /** Returns the floors of the known queues. */
    synchronized Map<String, Long> beginSurvey() {
        isActive = true;
        written.clear();
        floors.putIfAbsent(JobRows.SCHEDULED, NONE);
        return new HashMap<>(floors);
    }

    synchronized void surveyed(String queue, long floor) {
        floors.put(queue, Math.min(floor, written.getOrDefault(queue, Long.MAX_VALUE)));
    }

    synchronized void clear() {
        isActive = false;
        floors.clear();
    }
}
