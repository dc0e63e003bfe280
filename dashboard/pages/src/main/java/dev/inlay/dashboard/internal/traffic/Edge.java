package dev.inlay.dashboard.internal.traffic;

import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The calls of an application to another one, or to a component, in the last minute; or the events that an input binding has
 * delivered to it.
 *
 * @param from the app id of the caller
 * @param to an app id, or the name of a component
 * @param perSecond the number of calls per second
 * @param calls the number of calls
 * @param failures how many of them failed
 * @param p95Millis 95% of the answers took at most this time; null if there was no answer
 * @param isDelivery whether the component has called the application
 * @param operations the calls of a component by operation, as far as its metrics name one
 */
public record Edge(
        String from,
        String to,
        boolean isToComponent,
        double perSecond,
        long calls,
        long failures,
        @Nullable Double p95Millis,
        boolean isDelivery,
        Map<String, Operation> operations) {

    /** The calls of one operation. */
    public record Operation(long calls, long failures) {

        public Operation plus(Operation other) {
            return new Operation(calls + other.calls, failures + other.failures);
        }
    }

    /** Calls by the application, without operations. */
    public Edge(
            String from,
            String to,
            boolean isToComponent,
            double perSecond,
            long calls,
            long failures,
            @Nullable Double p95Millis) {
        this(from, to, isToComponent, perSecond, calls, failures, p95Millis, false, Map.of());
    }

    /** The same calls under other names. */
    public Edge between(String newFrom, String newTo) {
        return new Edge(newFrom, newTo, isToComponent, perSecond, calls, failures, p95Millis, isDelivery, operations);
    }
}
