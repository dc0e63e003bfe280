package dev.inlay.internal.call;

import dev.inlay.internal.time.Handoff;
import dev.inlay.time.TimeSource;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Decides which background work of an instance runs. A call needs a place of its method, and a connection while it is in a transaction.
 * After each change, all that can run is admitted, so a new call that fits overtakes nothing. Thread-safe.
 */
public final class WorkAdmission {

    private static final int SHARED_THREADS = 2000;

    /** The size of a pool for admitted calls. It has room for the guaranteed threads, and for calls that outlive their timeout. */
    public static final int MAX_THREADS = 2 * SHARED_THREADS;

    /** What a method gets even if the others have all shared threads. */
    private static final int GUARANTEED_THREADS = 16;

    private final TimeSource time;

    /** Those with requests; the one that was served last is at the end. */
    private final Set<MethodCalls> backlog = new LinkedHashSet<>();

    private @Nullable PoolPressure pools;
    private int threads;
    private long sequence;

    public WorkAdmission(TimeSource time) {
        this.time = time;
    }

    /**
     * Lets the methods that are added from now on follow the load of the connection pools.
     *
     * @param connections how many background work may use
     * @param load reads that of the busiest pool
     */
    public synchronized void followPools(int connections, Mono<PoolLoad> load) {
        pools = new PoolPressure(this, connections, load, time);
    }

    synchronized MethodCalls add(MethodLimits limits) {
        boolean mayBeHeldBack = limits.concurrency() < Integer.MAX_VALUE;
        return new MethodCalls(limits, pools != null && mayBeHeldBack ? pools.newWindow(limits) : null);
    }

    record Request(
            AdmittedCall call,
            boolean hasBegun,
            @Nullable ConnectionShare connections,
            long number,
            Sinks.Empty<Void> granted) {

        /** How much its method already has of what the methods compete for: workers, or else connections. */
        int share() {
            return hasBegun || call.methodCalls.limits.workers() == null
                    ? call.methodCalls.held
                    : call.methodCalls.running;
        }
    }

    TimeSource time() {
        return time;
    }

    /** How many calls of a method can run here while long calls have all workers. */
    synchronized int roomWhileStalled(MethodCalls methodCalls) {
        WorkerLimit workers = methodCalls.limits.workers();
        return workers != null && workers.isStalled ? methodCalls.running : Integer.MAX_VALUE;
    }

    /** Takes a place unless the call has one, and the connection. Null if it need not wait for them. */
    synchronized @Nullable Mono<Void> request(AdmittedCall call, @Nullable ConnectionShare connections) {
        MethodCalls methodCalls = call.methodCalls;
        if (methodCalls.requests.isEmpty()
                || (call.hasPlace && !methodCalls.requests.first().hasBegun())) {
            if (fits(call, connections)) {
                take(call, connections);
                return null;
            }
        }
        Request request = new Request(call, call.hasPlace, connections, sequence++, Sinks.empty());
        call.request = request;
        methodCalls.requests.add(request);
        backlog.add(methodCalls);
        return Handoff.fromCaller(request.granted().asMono(), time.detachedScheduler());
    }

    private boolean fits(AdmittedCall call, @Nullable ConnectionShare connections) {
        MethodCalls methodCalls = call.methodCalls;
        return (call.hasPlace || hasPlace(methodCalls))
                && (connections == null || connections.hasRoom(methodCalls.held, methodCalls.connectionsPerCall));
    }

    private boolean hasPlace(MethodCalls methodCalls) {
        WorkerLimit workers = methodCalls.limits.workers();
        if (workers != null && workers.running >= workers.limit) {
            return false;
        }

        // If all calls wait for workflows, those may need a further call of this method.
        return (methodCalls.running < methodCalls.places() || methodCalls.awaiting == methodCalls.running)
                && (!methodCalls.limits.takesThread()
                        || threads < SHARED_THREADS
                        || methodCalls.running < GUARANTEED_THREADS);
    }

    private void take(AdmittedCall call, @Nullable ConnectionShare connections) {
        count(call, -1);
        call.hasPlace = true;
        call.connection = connections;
        MethodCalls methodCalls = call.methodCalls;
        call.weight = methodCalls.connectionsPerCall;
        count(call, 1);
        if (methodCalls.limits.workers() instanceof WorkerLimit workers) {
            workers.taken(this);
        }
        if (pools != null) {
            pools.started(methodCalls);
        }
    }

    /** Adds what a call has to the totals, or subtracts it. */
    private void count(AdmittedCall call, int sign) {
        MethodCalls methodCalls = call.methodCalls;
        if (call.hasPlace) {
            methodCalls.running += sign;
            methodCalls.awaiting += call.awaitedWorkflows > 0 ? sign : 0;
            threads += methodCalls.limits.takesThread() ? sign : 0;
            WorkerLimit workers = methodCalls.limits.workers();
            if (workers != null) {
                workers.running += sign;
            }
        }
        ConnectionShare share = call.connection;
        if (share != null) {
            int connections = sign * call.weight;
            methodCalls.held += connections;
            share.held += connections;
            share.awaiting += call.awaitedWorkflows + call.awaitedActors > 0 ? connections : 0;
        }
    }

    /** Gives up the connection of a call and its request, and its place too if it has ended. */
    void release(AdmittedCall call, boolean hasEnded) {
        Request withdrawn;
        List<Request> granted;
        synchronized (this) {
            count(call, -1);
            withdrawn = call.request;
            if (withdrawn != null) {
                remove(withdrawn);
            }
            call.connection = null;
            call.transaction = null;
            if (hasEnded && call.hasPlace && call.methodCalls.limits.workers() instanceof WorkerLimit workers) {
                workers.freed(time);
            }
            call.hasPlace &= !hasEnded;
            count(call, 1);
            granted = grant();
        }
        if (withdrawn != null && withdrawn.hasBegun()) {
            // Its thread may outlive the call.
            withdrawn.granted().tryEmitEmpty();
        }
        signal(granted);
    }

    /** Changes the number of workflows and actors that a call waits for. */
    void addAwaited(AdmittedCall call, int workflows, int actors) {
        change(() -> {
            count(call, -1);
            call.awaitedWorkflows += workflows;
            call.awaitedActors += actors;
            count(call, 1);
        });
    }

    /** A call has several transactions at once, as with {@code REQUIRES_NEW}. The later calls of its method reserve as many connections. */
    void needsConnections(AdmittedCall call, int connections) {
        change(() -> {
            count(call, -1);
            call.methodCalls.connectionsPerCall = Math.max(connections, call.methodCalls.connectionsPerCall);
            call.weight = call.methodCalls.connectionsPerCall;
            count(call, 1);
        });
        call.methodCalls.onLimitChange.run();
    }

    /** Makes a change under the lock, and admits what can run afterwards. */
    void change(Runnable change) {
        List<Request> granted;
        synchronized (this) {
            change.run();
            granted = grant();
        }
        signal(granted);
    }

    private void remove(Request request) {
        MethodCalls methodCalls = request.call().methodCalls;
        request.call().request = null;
        methodCalls.requests.remove(request);
        if (methodCalls.requests.isEmpty()) {
            backlog.remove(methodCalls);
        }
    }

    private List<Request> grant() {
        if (backlog.isEmpty()) {
            return List.of();
        }
        List<Request> granted = new ArrayList<>();
        for (Request next = next(); next != null; next = next()) {
            remove(next);
            if (backlog.remove(next.call().methodCalls)) {
                backlog.add(next.call().methodCalls);
            }
            take(next.call(), next.connections());
            granted.add(next);
        }
        return granted;
    }

    private static void signal(List<Request> granted) {
        granted.forEach(request -> request.granted().tryEmitEmpty());
    }

    /** Methods without a share take turns. Among the others, priority decides, and then the smaller share. */
    private @Nullable Request next() {
        Request best = null;
        for (MethodCalls methodCalls : backlog) {
            Request first = methodCalls.requests.first();
            if (fits(first.call(), first.connections())) {
                if (first.share() == 0) {
                    return first;
                } else if (best == null || precedes(first, best)) {
                    best = first;
                }
            }
        }
        return best;
    }

    private static boolean precedes(Request one, Request other) {
        int byPriority = Integer.compare(one.call().priority, other.call().priority);
        return byPriority == 0 ? one.share() < other.share() : byPriority > 0;
    }
}
