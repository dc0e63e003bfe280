package dev.inlay.internal.call;

import dev.inlay.time.TimeSource;
import dev.inlay.time.internal.Handoff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Decides which background work of an instance runs. A call needs a place of its method, and a connection while it is in a transaction.
 * After each change, all that can run is admitted, so a new call that fits overtakes nothing. Thread-safe.
 */
public final class WorkAdmission {

    private static final int SHARED_THREADS = 2 * MethodLimits.ORIGINAL;

    /** The size of a pool for admitted calls. It has room for the guaranteed threads, and for calls that outlive their timeout. */
    public static final int MAX_THREADS = 2 * SHARED_THREADS;

    /** What a method gets even if the others have all shared threads. */
    private static final int GUARANTEED_THREADS = 16;

    private static final Duration STALL = Duration.ofSeconds(10);
    private static final Logger LOG = LoggerFactory.getLogger(WorkAdmission.class);

    private final TimeSource time;

    /** Those with requests; the one that was served last is at the end. */
    private final Set<Lane> backlog = new LinkedHashSet<>();

    private int threads;
    private long sequence;

    public WorkAdmission(TimeSource time) {
        this.time = time;
    }

    /** The calls of one method. */
    static final class Lane {

        final MethodLimits limits;
        final @Nullable ConnectionShare connections;

        /** Calls that have begun come first, so no further one takes a thread while they wait for a connection. */
        private final NavigableSet<Request> requests =
                new TreeSet<>(Comparator.comparing((Request each) -> !each.hasBegun())
                        .thenComparingLong(each -> -(long) each.ticket().priority)
                        .thenComparingLong(Request::number));

        private int running;
        private int awaiting;
        private int held;
        private boolean hasWarned;

        Lane(MethodLimits limits) {
            ConnectionShare declared = limits.connections();
            this.limits = limits;
            this.connections = declared != null && declared.appliesTo(limits) ? declared : null;
        }
    }

    record Request(
            Ticket ticket,
            boolean hasBegun,
            @Nullable ConnectionShare connections,
            long number,
            Sinks.Empty<Void> granted) {

        /** How much its method already has of what the methods compete for: workers, or else connections. */
        int share() {
            return hasBegun || ticket.lane.limits.workers() == null ? ticket.lane.held : ticket.lane.running;
        }
    }

    TimeSource time() {
        return time;
    }

    /** Takes a place unless the call has one, and the connection. Null if it need not wait for them. */
    synchronized @Nullable Mono<Void> request(Ticket ticket, @Nullable ConnectionShare connections) {
        Lane lane = ticket.lane;
        if (lane.requests.isEmpty()
                || (ticket.hasPlace && !lane.requests.first().hasBegun())) {
            if (fits(ticket, connections)) {
                take(ticket, connections);
                return null;
            }
        }
        Request request = new Request(ticket, ticket.hasPlace, connections, sequence++, Sinks.empty());
        ticket.request = request;
        lane.requests.add(request);
        backlog.add(lane);
        if (connections != null && !lane.limits.isFirm()) {
            watch(connections);
        }
        return Handoff.fromCaller(request.granted().asMono(), time.detachedScheduler());
    }

    private boolean fits(Ticket ticket, @Nullable ConnectionShare connections) {
        Lane lane = ticket.lane;
        return (ticket.hasPlace || hasPlace(lane))
                && (connections == null || connections.hasRoom(lane.limits, lane.held));
    }

    private boolean hasPlace(Lane lane) {
        WorkerLimit workers = lane.limits.workers();
        if (workers != null && workers.running >= workers.limit) {
            return false;
        }

        // If all calls wait for workflows, those may need a further call of this method.
        return (lane.running < lane.limits.concurrency() || lane.awaiting == lane.running)
                && (!lane.limits.takesThread() || threads < SHARED_THREADS || lane.running < GUARANTEED_THREADS);
    }

    private void take(Ticket ticket, @Nullable ConnectionShare connections) {
        count(ticket, -1);
        ticket.hasPlace = true;
        ticket.connection = connections;
        count(ticket, 1);
        Lane lane = ticket.lane;
        if (lane.running > MethodLimits.RECOMMENDED
                && lane.limits.takesThread()
                && !lane.limits.isFirm()
                && !lane.hasWarned) {
            lane.hasWarned = true;
            time.detachedScheduler()
                    .schedule(() -> LOG.warn(
                            "More than {} calls of {} run at a time, and may take the memory and the connections that requests need"
                                    + " (cure: set inlay.defaults=2 or inlay.background.concurrency)",
                            MethodLimits.RECOMMENDED,
                            lane.limits.name()));
        }
    }

    /** Adds what a call has to the totals, or subtracts it. */
    private void count(Ticket ticket, int sign) {
        Lane lane = ticket.lane;
        if (ticket.hasPlace) {
            lane.running += sign;
            lane.awaiting += ticket.awaitedWorkflows > 0 ? sign : 0;
            threads += lane.limits.takesThread() ? sign : 0;
            WorkerLimit workers = lane.limits.workers();
            if (workers != null) {
                workers.running += sign;
            }
        }
        ConnectionShare share = ticket.connection;
        if (share != null) {
            lane.held += sign;
            share.held += sign;
            share.awaiting += ticket.awaitedWorkflows + ticket.awaitedActors > 0 ? sign : 0;
        }
    }

    /** Gives up the connection of a call and its request, and its place too if it has ended. */
    void release(Ticket ticket, boolean hasEnded) {
        Request withdrawn;
        List<Request> granted;
        synchronized (this) {
            count(ticket, -1);
            withdrawn = ticket.request;
            if (withdrawn != null) {
                remove(withdrawn);
            }
            ConnectionShare share = ticket.connection;
            if (share != null) {
                share.releases++;
                share.isStalled = false;
            }
            ticket.connection = null;
            ticket.transaction = null;
            ticket.hasPlace &= !hasEnded;
            count(ticket, 1);
            granted = grant();
        }
        if (withdrawn != null && withdrawn.hasBegun()) {
            // Its thread may outlive the call.
            withdrawn.granted().tryEmitEmpty();
        }
        signal(granted);
    }

    /** Changes the number of workflows and actors that a call waits for. */
    void addAwaited(Ticket ticket, int workflows, int actors) {
        List<Request> granted;
        synchronized (this) {
            count(ticket, -1);
            ticket.awaitedWorkflows += workflows;
            ticket.awaitedActors += actors;
            count(ticket, 1);
            granted = grant();
        }
        signal(granted);
    }

    private void remove(Request request) {
        Lane lane = request.ticket().lane;
        request.ticket().request = null;
        lane.requests.remove(request);
        if (lane.requests.isEmpty()) {
            backlog.remove(lane);
        }
    }

    private List<Request> grant() {
        if (backlog.isEmpty()) {
            return List.of();
        }
        List<Request> granted = new ArrayList<>();
        for (Request next = next(); next != null; next = next()) {
            remove(next);
            if (backlog.remove(next.ticket().lane)) {
                backlog.add(next.ticket().lane);
            }
            take(next.ticket(), next.connections());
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
        for (Lane lane : backlog) {
            Request first = lane.requests.first();
            if (fits(first.ticket(), first.connections())) {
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
        int byPriority = Integer.compare(one.ticket().priority, other.ticket().priority);
        return byPriority == 0 ? one.share() < other.share() : byPriority > 0;
    }

    /** Transactions may wait for each other in a way that cannot be seen, and have worked with the whole pool. */
    private void watch(ConnectionShare share) {
        if (!share.isWatched) {
            share.isWatched = true;
            long releases = share.releases;
            time.uncontrolled()
                    .detachedScheduler()
                    .schedule(() -> checkProgress(share, releases), STALL.toMillis(), TimeUnit.MILLISECONDS);
        }
    }

    private void checkProgress(ConnectionShare share, long earlierReleases) {
        List<Request> granted;
        boolean warns;
        synchronized (this) {
            share.isWatched = false;
            if (backlog.stream()
                    .noneMatch(lane -> share.equals(lane.requests.first().connections()))) {
                return;
            }
            share.isStalled = share.releases == earlierReleases;
            granted = grant();
            warns = !granted.isEmpty() && !share.hasWarned;
            share.hasWarned |= warns;
            watch(share);
        }
        if (warns) {
            LOG.warn(
                    "No transaction of background work has ended for {} seconds. In case they wait for each other, {} now also gets the"
                            + " connections that were left to requests (cure: set inlay.defaults=2 or inlay.background.connections)",
                    STALL.toSeconds(),
                    granted.get(0).ticket().lane.limits.name());
        }
        signal(granted);
    }
}
