package dev.inlay.internal.placement;

import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Follows the member list of a cluster. Calls go to the new host of an actor at once, which holds them until it has {@link
 * ExclusiveOwnership} of the actor.
 */
final class ListPlacement extends TablePlacement implements MemberPlacement {

    /** No host has this address. */
    private static final PeerAddress NO_ADDRESS = new PeerAddress("", 0);

    private final Member member;
    private final int pointsPerHost;

    private volatile @Nullable PeerAddress address;
    private volatile boolean isClosed;

    private @Nullable Source source;
    private HostTables tables = HostTables.EMPTY;
    private ExclusiveOwnership ownership = ExclusiveOwnership.NONE;
    private AtomicBoolean isDrained = new AtomicBoolean(true);

    /** What the view was made of. */
    private record Source(
            Map<String, Map<String, String>> hosts, PeerAddress self, Set<String> vacant, Set<String> excluded) {}

    /** @param pointsPerHost 0 for the default */
    ListPlacement(Member member, int pointsPerHost) {
        this.member = member;
        this.pointsPerHost = pointsPerHost;
    }

    @Override
    public void follow(Map<String, Map<String, String>> hosts, @Nullable Set<Map.Entry<String, String>> stillRunning) {
        Source next = new Source(
                hosts, Objects.requireNonNullElse(address, NO_ADDRESS), member.vacantTypes(), member.excludedTypes());
        boolean hasMoves = !next.equals(source);
        ExclusiveOwnership previous = ownership;
        if (hasMoves) {
            source = next;
            tables = HostTables.of(hosts, pointsPerHost, next.self());
            ownership = ownership.continuedIn(tables);
        }
        if (stillRunning != null) {
            ownership = ExclusiveOwnership.settled(tables, stillRunning);
        }
        if (hasMoves || !ownership.equals(previous)) {
            publish(tables, ownership, next.vacant());
        }
        if (hasMoves) {
            AtomicBoolean drained = new AtomicBoolean();
            isDrained = drained;
            listener().moved(everHostedTypes(), true).subscribe(null, null, () -> drained.set(true));
        }
    }

    private void publish(HostTables current, ExclusiveOwnership own, Set<String> vacant) {
        boolean isSettled = own.coversAllOf(current);
        directory.replace(new PlacementView(
                current,
                (type, id) -> !member.hasLease()
                        || vacant.contains(type)
                        || (!isSettled && current.isLocal(type, id) && !own.covers(type, id)),
                isSettled,
                true));
        if (isClosed) {
            directory.replace(PlacementView.UNKNOWN);
        }
    }

    @Override
    public @Nullable Set<Map.Entry<String, String>> draining(int limit) {
        return isDrained.get() ? Set.of() : listener().draining(limit);
    }

    /** An instance is ready without the types that it is excluded from, or it would never be. */
    @Override
    public boolean isHosting(Set<String> types) {
        Set<String> expected = new HashSet<>(types);
        expected.removeAll(member.excludedTypes());
        return super.isHosting(expected);
    }

    @Override
    public boolean canWaitForTurns() {
        return member.canWaitForTurns();
    }

    @Override
    public @Nullable String drainingHostName(String type, String id) {
        return member.drainingHost(type, id);
    }

    @Override
    public void lapse() {
        source = null;
        ownership = ExclusiveOwnership.NONE;
        cancelAll().subscribe();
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
        return hostedTypes();
    }

    @Override
    public Mono<Void> announce(Set<String> types) {
        return member.announce();
    }

    @Override
    public Duration takeoverTime() {
        return member.takeoverTime();
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            isClosed = true;
            return cancelAll();
        });
    }
}
