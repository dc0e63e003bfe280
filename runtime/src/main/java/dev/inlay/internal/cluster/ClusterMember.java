package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.contract.ContractMembers;
import dev.inlay.internal.host.ProcessName;
import dev.inlay.internal.peer.RuleDirectory;
import dev.inlay.internal.placement.MemberPlacement;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.placement.Placements;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.publisher.Mono;

/** This instance in the member list, which feeds its placement and its name resolution. It has no sockets. Thread-safe. */
final class ClusterMember implements Membership.Participant, MemberPlacement.Member {

    private static final Logger LOG = LoggerFactory.getLogger(Cluster.class);

    /** From the end of a lease until the eviction, and until the others have read of it, with a reserve. */
    private static final Duration EVICTION_DELAY = Duration.ofSeconds(4);

    /** How long the draining actors may be too many to report. Idle ones among them end within this time. */
    private static final Duration MAX_UNREPORTED = Duration.ofSeconds(10);

    private final AppIdentity app;
    private final TimeSource time;
    private final Duration lease;
    private final Membership membership;
    private final MemberPlacement placement;
    private final MemberResolver resolver;
    private final MemberRules rules;
    private final MemberContracts contracts;
    private final PeerProbes probes;
    private final MemberAdmission admission;
    private final MemberMailbox mailbox;
    private final boolean isClient;
    private final PortDemand portDemand;
    private final ProcessName process = new ProcessName();

    /** It is read once, because each change of a description has to be announced. */
    private final AtomicReference<String> instance = new AtomicReference<>("");

    private volatile Consumer<PeerAddress> goneListener = address -> {};
    private volatile Function<PeerAddress, Mono<Void>> connect = address -> Mono.empty();
    private volatile Consumer<Set<String>> withheldListener = types -> {};
    private volatile Runnable rejoinListener = () -> {};
    private volatile Reachability reachability = Reachability.UNIMPAIRED;
    private volatile Level firstListLevel = Level.INFO;
    private volatile boolean isInvocable;
    private volatile MemberList list;
    private volatile @Nullable String conflict;
    private volatile @Nullable Long unreportedSince;
    private Map<String, Map<String, String>> hosts = Map.of();
    private Set<String> vacantTypes = Set.of();
    private @Nullable Evidence evidence;

    /** What {@link #reachability} was computed from. */
    private record Evidence(long version, Set<String> types, Map<String, String> unreachable) {}

    /**
     * @param id differs for each start
     * @param joined completes when names can be resolved
     * @param pointsPerHost the places of each host on the ring; 0 for the default
     */
    ClusterMember(
            String id,
            AppIdentity app,
            boolean isClient,
            Mono<Void> joined,
            Duration lease,
            int pointsPerHost,
            TimeSource time) {
        this.app = new AppIdentity(app.appId(), app.namespaceOrDefault());
        this.time = time;
        this.lease = lease;
        this.list = MemberList.empty(id);
        this.membership = new Membership(id, this, lease, time);
        this.placement = Placements.ofMembers(this, pointsPerHost);
        this.resolver = new MemberResolver(membership, joined, time);
        this.rules = new MemberRules(membership, this.app);
        this.contracts = new MemberContracts(membership, this.app);
        this.probes = new PeerProbes(address -> connect.apply(address), membership::refresh, lease, time);
        this.admission = new MemberAdmission(id, membership, lease.plus(EVICTION_DELAY), time);
        this.mailbox = new MemberMailbox(this.app, membership, probes, time);
        this.isClient = isClient;
        this.portDemand = new PortDemand(this::needsPort, time);
    }

    Placement placement() {
        return placement;
    }

    NameResolver nameResolver() {
        return resolver;
    }

    RuleDirectory ruleDirectory() {
        return rules;
    }

    ContractMembers contracts() {
        return contracts;
    }

    MemberAdmission admission() {
        return admission;
    }

    MemberMailbox mailbox() {
        return mailbox;
    }

    /** Sets the listener for the moments at which the database may have lost writes. */
    void onRejoin(Runnable listener) {
        rejoinListener = listener;
    }

    /** Sets the listener for addresses that no member has any more. */
    void onGone(Consumer<PeerAddress> listener) {
        goneListener = listener;
    }

    /** Sets how to try whether the port of another member accepts connections. Must precede {@link #join}. */
    void probeWith(Function<PeerAddress, Mono<Void>> attempt) {
        connect = attempt;
    }

    /** Sets the listener for changes of {@link Reachability#withheld}. */
    void onWithheld(Consumer<Set<String>> listener) {
        withheldListener = listener;
    }

    void logFirstListAt(Level level) {
        firstListLevel = level;
    }

    Mono<Void> openPortWhenNeeded(Mono<Void> opening, boolean acceptsInvocations) {
        isInvocable = acceptsInvocations;
        if (acceptsInvocations) {
            resolver.serveOnDemand();
        }
        return portDemand.start(opening).then(membership.announce(false));
    }

    /** Any other application may invoke this one, and only members can. */
    private boolean needsPort() {
        return !placement.hosted().isEmpty()
                || (isInvocable
                        && list.others()
                                .anyMatch(other -> !other.description().app().equals(app)));
    }

    /** Completes when the list has been read, or the first attempt has failed; further ones follow. */
    Mono<Void> join(MemberStore store) {
        return Mono.defer(() -> {
            membership.start(store);
            return membership.announce(false);
        });
    }

    /** Ends the remaining actors first, because others start them afterwards. */
    Mono<Void> leave() {
        return placement
                .close()
                .doFirst(probes::close)
                .then(Mono.defer(() -> mailbox.close(lease)))
                .then(membership.leave());
    }

    ClusterStatus status() {
        String failure = membership.failure();
        return new ClusterStatus(
                hasLease(),
                list.members().values().stream().map(this::status).toList(),
                failure == null ? conflict : failure,
                reachability.warning(),
                reachability.unreachableTypes(),
                membership.timeWithoutLease());
    }

    private ClusterStatus.Member status(MemberList.Entry entry) {
        MemberDescription member = entry.description();
        return new ClusterStatus.Member(
                member.app(),
                member.address(),
                member.isServing(),
                member.actorTypes(),
                member.instance(),
                entry.id().equals(list.self()),
                mailbox.isCalling(entry.id()));
    }

    @Override
    public boolean hasLease() {
        return membership.hasLease();
    }

    @Override
    public Duration takeoverTime() {
        return lease.plus(EVICTION_DELAY);
    }

    @Override
    public Mono<Void> announce() {
        return portDemand.check().then(membership.announce(true));
    }

    @Override
    public @Nullable String drainingHost(String type, String id) {
        PeerAddress address = list.drainingHost(app, Map.entry(type, id));
        return address == null ? null : address.toString();
    }

    @Override
    public MemberDescription describe() {
        PeerAddress address = placement.address();
        Set<String> types = address == null ? Set.of() : placement.hosted();
        assess(types);
        mailbox.followProbes();
        Set<String> hosted = new HashSet<>(types);
        hosted.removeAll(reachability.withheld());
        return new MemberDescription(
                app,
                address,
                resolver.isServing(),
                hosted,
                rules.own(),
                types.isEmpty() ? null : probes.candidacy(reachability.withheld()),
                isClient,
                contracts.own(),
                address == null && !portDemand.isStarted()
                        ? ""
                        : instance.updateAndGet(first -> first.isEmpty() ? process.get() : first),
                mailbox.offer());
    }

    private void assess(Set<String> types) {
        Evidence latest = new Evidence(list.version(), types, probes.unreachable());
        MemberList.Entry own = list.own();
        if (own == null || latest.equals(evidence)) {
            return;
        }
        evidence = latest;
        Reachability previous = reachability;
        Reachability next = Reachability.of(own, list.peers(app).toList(), types, latest.unreachable(), mailbox.cure());
        reachability = next;
        if (!next.withheld().equals(previous.withheld())) {
            withheldListener.accept(next.withheld());
        }
        if (next.warning() != null && !next.warning().equals(previous.warning())) {
            LOG.warn("In the cluster, {}", next.warning());
        }
    }

    @Override
    public Set<String> excludedTypes() {
        return reachability.excluded();
    }

    @Override
    public Set<String> vacantTypes() {
        return vacantTypes;
    }

    @Override
    public void follow(MemberList next) {
        MemberList previous = list;
        list = next;
        admission.follow(next);
        boolean isNew = next.version() != previous.version();
        if (isNew) {
            hosts = next.hosts(app);
            resolver.follow(next);
            rules.follow(next);
            contracts.follow(next);
            vacantTypes = next.vacantTypes(app, hosts);
            probes.follow(next.peers(app).toList(), mailbox.callsWith());
            mailbox.follow(next);
            assess(placement.address() == null ? Set.of() : placement.hosted());
        }
        placement.follow(hosts, next.stillRunning(app));
        if (isNew) {
            reportChanges(previous, next);
        }
        checkAddress(next);
        portDemand.check().subscribe();
    }

    private void reportChanges(MemberList previous, MemberList next) {
        if (!previous.members().keySet().equals(next.members().keySet())) {
            LOG.atLevel(previous.members().isEmpty() ? firstListLevel : Level.INFO)
                    .log("Members of the cluster: {}", next.members().size());
        }
        previous.others()
                .filter(member -> !next.members().containsKey(member.id()))
                .forEach(gone -> {
                    PeerAddress address = gone.description().address();
                    boolean isReused = next.members().values().stream()
                            .anyMatch(member -> address != null
                                    && address.equals(member.description().address()));
                    if (address != null && !isReused) {
                        goneListener.accept(address);
                    }
                });
    }

    /** An earlier run at this address acknowledges nothing that it has not seen, so one that does is another live instance. */
    private void checkAddress(MemberList next) {
        PeerAddress own = placement.address();
        boolean isTaken = own != null
                && resolver.isServing()
                && next.others()
                        .anyMatch(other -> own.equals(other.description().address())
                                && other.description().isServing()
                                && (conflict != null || other.acknowledgement().version() == next.version()));
        if (!isTaken) {
            conflict = null;
        } else if (conflict == null) {
            conflict = "another instance has the address " + own + ", too, so calls reach the wrong one and actors fail"
                    + " (cure: give each an inlay.host-address at which the others reach it"
                    + mailbox.cure() + ")";
            LOG.error("In the cluster, {}", conflict);
        }
    }

    @Override
    public String draining() {
        String report = DrainingActors.write(placement.draining(DrainingActors.MAX_ACTORS));
        if (!report.equals(DrainingActors.TOO_MANY)) {
            unreportedSince = null;
        } else if (unreportedSince == null) {
            unreportedSince = time.nanoTime();
        }
        return report;
    }

    /** Without a report the others hold all moved actors, for which the busy ones may be waiting. */
    @Override
    public boolean canWaitForTurns() {
        Long since = unreportedSince;
        return since == null || time.since(since).compareTo(MAX_UNREPORTED) < 0;
    }

    @Override
    public void rejoin() {
        admission.forget();
        mailbox.rejoin();
        rejoinListener.run();
    }

    @Override
    public void lapse() {
        placement.lapse();
    }
}
