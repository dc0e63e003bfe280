package dev.inlay.internal.network.placement;

import dev.inlay.internal.placement.DrainingReports;
import dev.inlay.internal.placement.HeldActorRules;
import dev.inlay.internal.placement.HostTables;
import dev.inlay.internal.placement.PlacementMember;
import dev.inlay.internal.placement.PlacementSession;
import dev.inlay.internal.placement.PlacementView;
import dev.inlay.protocol.inlay.placement.v1.Assignment;
import dev.inlay.protocol.inlay.placement.v1.Draining;
import dev.inlay.protocol.inlay.placement.v1.DrainingHost;
import dev.inlay.protocol.inlay.placement.v1.HostStatus;
import dev.inlay.protocol.inlay.placement.v1.Lease;
import dev.inlay.protocol.inlay.placement.v1.PlacementMessage;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Follows Inlay's placement service, which lets each instance follow its tables at its own speed. {@code
 * docs/kubernetes/placement-protocol.md} has the rules.
 *
 * <p>An actor has a location as soon as the tables say so, except that this instance does not start one that another instance may
 * still run. A version is acknowledged when this instance runs no actor any more that belongs to another one. Until then it reports
 * the actors that it still runs, so that the others can start the rest: a call in progress may be waiting for one of those.
 *
 * <p>Without an answer of the service the lease ends, and with it the session.
 */
final class VersionedSession implements PlacementSession {

    /** Until the first answer says how long a lease is. */
    private static final Duration FIRST_LEASE = Duration.ofSeconds(5);

    private static final int RENEWALS_PER_LEASE = 4;

    private static final Duration DRAINING_INTERVAL = Duration.ofMillis(100);

    private final PlacementMember member;
    private final PlacementTransport transport;
    private final TimeSource time;
    private final Sinks.Many<HostStatus> messages = Sinks.many().unicast().onBackpressureBuffer();
    private final Sinks.Empty<Void> leaseEnd = Sinks.empty();
    private final Disposable.Swap nextRenewal = Disposables.swap();
    private final Disposable.Swap expiry = Disposables.swap();
    private final Disposable.Swap drainingCheck = Disposables.swap();
    private final TreeMap<Long, Long> renewals = new TreeMap<>();
    private Duration lease = FIRST_LEASE;
    private long lastRenewal;
    private long acknowledged;
    private long followed;
    private @Nullable Draining draining;
    private volatile boolean isReportTooLarge;
    private volatile boolean serviceWaitsForDraining;

    /** The latest assignment. Used only by the stream, like the next two. */
    private HostTables tables = HostTables.EMPTY;

    private HeldActorRules held = new HeldActorRules(List.of());

    /** What other hosts have reported for its version. */
    private final Map<String, Set<Map.Entry<String, String>>> othersDraining = new ConcurrentHashMap<>();

    /** All that this instance has hosted during the session. Actors of types that it does not host any more may still be ending. */
    private final Set<String> localTypes = new HashSet<>();

    private volatile boolean isEnded;

    VersionedSession(PlacementMember member, PlacementTransport transport, TimeSource time) {
        this.member = member;
        this.transport = transport;
        this.time = time;
    }

    @Override
    public Mono<Void> run(String address) {
        report();
        endIn(lease);
        return transport
                .join(address, messages.asFlux())
                .doOnNext(this::receive)
                .then()
                .takeUntilOther(leaseEnd.asMono())
                .doOnTerminate(() -> isEnded = true)
                .doOnCancel(() -> isEnded = true)
                .doFinally(end -> {
                    nextRenewal.dispose();
                    expiry.dispose();
                    drainingCheck.dispose();
                });
    }

    @Override
    public synchronized void report() {
        renewals.put(++lastRenewal, time.nanoTime());
        HostStatus.Builder status = HostStatus.newBuilder();
        Draining pending = pendingReport();
        if (pending != null) {
            status.setDraining(pending);
        }
        messages.tryEmitNext(status.setName(member.self().toString())
                .setAppId(member.app().appId())
                .setNamespace(member.app().namespaceOrDefault())
                .addAllActorTypes(new TreeSet<>(member.hosted().get()))
                .setAcknowledgedVersion(acknowledged)
                .setRenewal(lastRenewal)
                .build());
        long pause = lease.dividedBy(RENEWALS_PER_LEASE).toNanos();
        nextRenewal.update(time.scheduler().schedule(this::report, pause, TimeUnit.NANOSECONDS));
    }

    private synchronized @Nullable Draining pendingReport() {
        return draining != null && draining.getVersion() > acknowledged ? draining : null;
    }

    /** Without a report, the others hold all actors that move from here, and the service does not extend its timeout. */
    @Override
    public boolean canWaitForTurns() {
        return serviceWaitsForDraining && !isReportTooLarge;
    }

    @Override
    public @Nullable String drainingHost(String type, String id) {
        return othersDraining.entrySet().stream()
                .filter(other -> other.getValue().contains(Map.entry(type, id)))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(null);
    }

    private void receive(PlacementMessage message) {
        switch (message.getMessageCase()) {
            case ASSIGNMENT -> follow(message.getAssignment());
            case LEASE -> renew(message.getLease());
            case DRAINING_HOST -> release(message.getDrainingHost());
            case MESSAGE_NOT_SET -> {
                // Of a newer version of the protocol.
            }
        }
    }

    /** A lease counts from the moment when the status that it answers was sent. */
    private synchronized void renew(Lease answer) {
        Long sent = renewals.get(answer.getRenewal());
        if (sent == null) {
            return;
        }
        renewals.headMap(answer.getRenewal(), true).clear();
        lease = Duration.ofMillis(answer.getDurationMillis());
        serviceWaitsForDraining = answer.getWaitsForDraining();
        endIn(lease.minus(time.since(sent)));
    }

    private void endIn(Duration remaining) {
        expiry.update(time.scheduler()
                .schedule(
                        () -> leaseEnd.tryEmitError(new IllegalStateException(
                                "the placement service has not answered for " + lease.toMillis() + " ms")),
                        Math.max(0, remaining.toNanos()),
                        TimeUnit.NANOSECONDS));
    }

    private void follow(Assignment assignment) {
        Map<String, Map<String, String>> appIds = new HashMap<>();
        assignment
                .getHostsList()
                .forEach(host -> host.getActorTypesList()
                        .forEach(type -> appIds.computeIfAbsent(type, first -> new HashMap<>())
                                .put(host.getName(), host.getAppId())));
        tables = member.tables(appIds, assignment.getReplicationFactor());
        held = HeldActorRules.of(
                assignment.getHeldActorsList(), HostTables.pointsPerHost(assignment.getReplicationFactor()));
        localTypes.addAll(tables.localTypes());
        long version = assignment.getVersion();
        synchronized (this) {
            if (version != followed) {
                othersDraining.clear();
            }
            followed = version;
        }
        if (publish()) {
            member.listener().moved(Set.copyOf(localTypes), true).subscribe(null, null, () -> acknowledge(version));
            // A report counts for one version, so the others hold all moved actors again until they have the next one.
            if (pendingReport() != null) {
                checkDraining(version);
            } else {
                checkDrainingLater(version);
            }
        }
    }

    /** Returns false if the session has ended. */
    private boolean publish() {
        HostTables current = tables;
        HeldActorRules rules = held;
        Map<String, Set<Map.Entry<String, String>>> others = Map.copyOf(othersDraining);
        member.directory()
                .replace(new PlacementView(
                        current,
                        (type, id) -> current.isLocal(type, id) && rules.hold(type, id, others),
                        rules.rules().isEmpty(),
                        true));
        if (isEnded) {
            // The lease has ended at the same moment, so nobody else would withdraw the tables.
            member.directory().replace(PlacementView.UNKNOWN);
            return false;
        }
        return true;
    }

    private void release(DrainingHost other) {
        if (other.getDraining().getVersion() == followed) {
            Set<Map.Entry<String, String>> actors = DrainingReports.read(other.getDraining());
            // Each renewal of the other host repeats the report, which must not wake the calls that wait.
            if (!actors.equals(othersDraining.put(other.getName(), actors))) {
                var unused = publish();
            }
        }
    }

    private synchronized void checkDrainingLater(long version) {
        if (version == followed && version > acknowledged) {
            drainingCheck.update(time.scheduler()
                    .schedule(() -> checkDraining(version), DRAINING_INTERVAL.toNanos(), TimeUnit.NANOSECONDS));
        }
    }

    /** The list counts only if it was made by the tables of this version, which {@link #followed} precedes. */
    private void checkDraining(long version) {
        Set<Map.Entry<String, String>> actors = member.listener().draining(DrainingReports.MAX_ACTORS);
        Draining report = actors == null ? null : DrainingReports.write(version, actors);
        synchronized (this) {
            isReportTooLarge = report == null;
            if (report != null && version == followed && version > acknowledged && !Objects.equals(report, draining)) {
                draining = report;
                report();
            }
        }
        checkDrainingLater(version);
    }

    /** Also if a later version has arrived in the meantime: the service waits for each of them only so long. */
    private synchronized void acknowledge(long version) {
        if (version > acknowledged) {
            acknowledged = version;
            isReportTooLarge = false;
            report();
        }
    }
}
