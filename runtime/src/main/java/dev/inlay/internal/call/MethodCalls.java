package dev.inlay.internal.call;

import dev.inlay.internal.call.WorkAdmission.Request;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The calls of one method. Its state is guarded by the {@link WorkAdmission}. */
final class MethodCalls {

    final MethodLimits limits;
    final @Nullable ConnectionShare connections;
    final @Nullable ConcurrencyWindow window;

    /** Calls that have begun come first, so no further one takes a thread while they wait for a connection. */
    final NavigableSet<Request> requests = new TreeSet<>(Comparator.comparing((Request each) -> !each.hasBegun())
            .thenComparingLong(each -> -(long) each.call().priority)
            .thenComparingLong(Request::number));

    int running;
    int awaiting;
    int held;

    /** The most transactions that one call has had at once in one pool. */
    volatile int connectionsPerCall = 1;

    volatile Runnable onLimitChange = () -> {};

    /** @param window null if the method is never held back for the sake of a pool */
    MethodCalls(MethodLimits limits, @Nullable ConcurrencyWindow window) {
        this.limits = limits;
        this.connections = limits.connections();
        this.window = window;
    }

    /** How many calls may have begun. Needs no lock. */
    int places() {
        return window == null ? limits.concurrency() : window.size();
    }

    /** The same without the calls for which the pool has no room. Needs no lock. */
    int currentLimit() {
        return connections == null || connectionsPerCall == 1
                ? places()
                : Math.min(places(), connections.limit / connectionsPerCall + 1);
    }

    /** How many calls have begun, and wait at the beginning of a transaction. */
    int blocked() {
        return (int) requests.stream().takeWhile(Request::hasBegun).count();
    }
}
