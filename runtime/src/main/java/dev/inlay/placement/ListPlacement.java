package dev.inlay.placement;

import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Follows the member list of a cluster. Calls go to the new host of an actor at once, which holds them until its {@link Tenure} says that
 * no other instance can still run the actor.
 */
final class ListPlacement implements MemberPlacement {

    /** No host has this address. */
    private static final PeerAddress NO_ADDRESS = new PeerAddress("", 0);

    private final Member member;
    private final int pointsPerHost;
    private final PlacementDirectory directory = new PlacementDirectory();
    private final Set<String> everHosted = ConcurrentHashMap.newKeySet();

    private volatile MoveListener listener = (types, isConnected) -> Mono.empty();
    private volatile @Nullable PeerAddress address;
    private volatile Set<String> hosted = Set.of();
    private volatile boolean isClosed;

    private @Nullable Source source;
    private HostTables tables = HostTables.EMPTY;
    private Tenure tenure = Tenure.NONE;
    private AtomicBoolean isDrained = new AtomicBoolean(true);

    /** What the tables were made of. */
    private record Source(Map<String, Map<String, String>> hosts, PeerAddress self) {}

    /** @param pointsPerHost 0 for the default */
    ListPlacement(Member member, int pointsPerHost) {
        this.member = member;
        this.pointsPerHost = pointsPerHost;
    }

    @Override
    public void follow(Map<String, Map<String, String>> hosts, @Nullable Set<Map.Entry<String, String>> stillRunning) {
        Source next = new Source(hosts, Objects.requireNonNullElse(address, NO_ADDRESS));
        boolean hasMoves = !next.equals(source);
        Tenure previous = tenure;
        if (hasMoves) {
            source = next;
            tables = HostTables.of(hosts, pointsPerHost, next.self());
            tenure = tenure.continuedIn(tables);
        }
        if (stillRunning != null) {
            tenure = Tenure.settled(tables, stillRunning);
        }
        if (hasMoves || !tenure.equals(previous)) {
            publish(tables, tenure);
        }
        if (hasMoves) {
            AtomicBoolean drained = new AtomicBoolean();
            isDrained = drained;
            listener.moved(Set.copyOf(everHosted), true).subscribe(null, null, () -> drained.set(true));
        }
    }

    private void publish(HostTables current, Tenure own) {
        boolean isSettled = own.coversAllOf(current);
        directory.replace(new PlacementView(
                current,
                (type, id) -> !member.hasLease() || (!isSettled && current.isLocal(type, id) && !own.covers(type, id)),
                isSettled,
                true));
        if (isClosed) {
            directory.replace(PlacementView.UNKNOWN);
        }
    }

    @Override
    public @Nullable Set<Map.Entry<String, String>> draining(int limit) {
        return isDrained.get() ? Set.of() : listener.draining(limit);
    }

    @Override
    public void lapse() {
        source = null;
        tenure = Tenure.NONE;
        cancelAll().subscribe();
    }

    private Mono<Void> cancelAll() {
        directory.replace(PlacementView.UNKNOWN);
        return listener.moved(Set.copyOf(everHosted), false);
    }

    @Override
    public void onMove(MoveListener moves) {
        listener = moves;
    }

    @Override
    public void start(PeerAddress self) {
        address = self;
        member.announce().subscribe();
    }

    @Override
    public @Nullable PeerAddress address() {
        return address;
    }

    @Override
    public Set<String> hosted() {
        return hosted;
    }

    @Override
    public Mono<Void> host(Set<String> types) {
        return Mono.defer(() -> {
            everHosted.addAll(types);
            hosted = Set.copyOf(types);
            return member.announce().then(Mono.defer(() -> awaitEnd(types)));
        });
    }

    /** The membership must last until the actors of all other types have ended, because others start them afterwards. */
    private Mono<Void> awaitEnd(Set<String> types) {
        Set<String> removed = new HashSet<>(everHosted);
        removed.removeAll(types);
        return removed.isEmpty() ? Mono.empty() : listener.moved(removed, true);
    }

    @Override
    public @Nullable ActorLocation find(String type, String id) {
        return directory.find(type, id);
    }

    @Override
    public Mono<ActorLocation> locate(String type, String id) {
        return directory.locate(type, id);
    }

    @Override
    public boolean belongsHere(String type, String id) {
        return directory.view().belongsHere(type, id);
    }

    @Override
    public Mono<Void> nextChange() {
        return directory.nextChange();
    }

    @Override
    public int epoch() {
        return directory.epoch();
    }

    @Override
    public Duration takeoverTime() {
        return member.takeoverTime();
    }

    @Override
    public boolean hasOtherHosts(Set<String> types) {
        return types.stream().anyMatch(directory.view().tables()::hasOtherHost);
    }

    @Override
    public Map<ActorLocation, Set<String>> members() {
        return directory.view().tables().members();
    }

    @Override
    public boolean isReady() {
        return directory.view().isCurrent();
    }

    @Override
    public boolean isHosting(Set<String> types) {
        PlacementView now = directory.view();
        return now.isCurrent() && now.tables().localTypes().containsAll(types);
    }

    @Override
    public String status() {
        return isReady() ? "placement: connected" : "placement: disconnected";
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            isClosed = true;
            return cancelAll();
        });
    }
}
