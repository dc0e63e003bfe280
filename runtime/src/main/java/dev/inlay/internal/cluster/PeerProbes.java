package dev.inlay.internal.cluster;

import dev.inlay.internal.cluster.ClusterSettings.Calls;
import dev.inlay.internal.cluster.MemberDescription.Candidacy;
import dev.inlay.internal.cluster.MemberList.Entry;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Finds out which {@linkplain MemberList#peers peers} this instance can connect to. Thread-safe. */
final class PeerProbes {

    private static final Duration MIN_INTERVAL = Duration.ofSeconds(1);

    /** So an instance opens at most five connections a second, however large the cluster is. */
    private static final Duration INTERVAL_PER_PEER = Duration.ofMillis(200);

    /** A pause of this process can fail one attempt, and let any time pass. */
    private static final int MIN_FAILURES = 3;

    private final Function<PeerAddress, Mono<Void>> connect;
    private final Runnable changed;
    private final Duration reportDelay;
    private final TimeSource time;

    // Guarded by this.
    private final Map<String, Peer> peers = new HashMap<>();
    private Set<String> reached = Set.of();
    private boolean isClosed;

    /** Whether a connection to a member is worth an attempt. */
    enum State {
        /** It is no peer, or is not called over the network. */
        UNPROBED,
        PENDING,
        /** Also for a while after the last success, because the member may have crashed. */
        CONNECTED,
        FAILING
    }

    private static final class Peer {
        final Sinks.Empty<Void> firstResult = Sinks.empty();
        Calls calls = Calls.NETWORK;
        boolean wasReached;
        final Disposable.Swap attempts = Disposables.swap();
        boolean isWaiting;
        boolean isConnectable;
        int failures;
        long failingSince;

        @Nullable String reason;
    }

    /** @param changed is called when there may be something new to publish */
    PeerProbes(Function<PeerAddress, Mono<Void>> connect, Runnable changed, Duration lease, TimeSource time) {
        this.connect = connect;
        this.changed = changed;
        // A member that has crashed is evicted before it is reported.
        this.reportDelay = lease.plusSeconds(2);
        this.time = time;
    }

    /** @param calls how each member is called. One with a mailbox counts as reachable in any case */
    synchronized void follow(List<Entry> members, Function<Entry, Calls> calls) {
        Map<String, Peer> previous = new HashMap<>(peers);
        peers.clear();
        for (Entry member : isClosed ? List.<Entry>of() : members) {
            Peer known = previous.remove(member.id());
            Peer peer = known == null
                    ? start(Objects.requireNonNull(member.description().address()), calls.apply(member))
                    : known;
            peer.isWaiting = !member.description().withheld().isEmpty();
            peers.put(member.id(), peer);
        }
        for (Peer gone : previous.values()) {
            gone.attempts.dispose();
            gone.firstResult.tryEmitEmpty();
        }
    }

    private Peer start(PeerAddress address, Calls calls) {
        Peer peer = new Peer();
        peer.calls = calls;
        if (calls == Calls.DATABASE) {
            return peer;
        }
        peer.attempts.update(Mono.defer(() -> connect.apply(address))
                .doOnSuccess(done -> succeeded(peer))
                .doOnError(error -> failed(peer, error))
                .onErrorComplete()
                .doOnSuccess(done -> peer.firstResult.tryEmitEmpty())
                .then(Mono.defer(() -> Mono.delay(interval(), time.detachedScheduler())))
                .repeat()
                .subscribe());
        return peer;
    }

    private synchronized Duration interval() {
        return Collections.max(List.of(MIN_INTERVAL, INTERVAL_PER_PEER.multipliedBy(peers.size())));
    }

    private synchronized void succeeded(Peer peer) {
        if (!peer.isConnectable) {
            peer.isConnectable = true;
            peer.wasReached = true;
            peer.failures = 0;
            peer.reason = null;
            changed.run();
        }
    }

    private synchronized void failed(Peer peer, Throwable error) {
        peer.isConnectable = false;
        if (peer.failures++ == 0) {
            peer.failingSince = time.nanoTime();
        }
        if (peer.reason == null
                && peer.failures >= MIN_FAILURES
                && time.since(peer.failingSince).compareTo(reportDelay) >= 0) {
            peer.reason = ErrorMessages.of(error);
            changed.run();
        }
    }

    /** The reason for each peer that cannot be reached, by its id. */
    Map<String, String> unreachable() {
        return reasons(Calls.NETWORK);
    }

    /** The same for the peers that are called through the database instead. */
    Map<String, String> bypassed() {
        return reasons(Calls.AUTO);
    }

    synchronized State state(String id) {
        Peer peer = peers.get(id);
        if (peer == null || peer.calls == Calls.DATABASE) {
            return State.UNPROBED;
        } else if (peer.wasReached) {
            return peer.reason == null ? State.CONNECTED : State.FAILING;
        }
        return peer.failures == 0 ? State.PENDING : State.FAILING;
    }

    /** Completes on any thread when the state of a member is no longer {@link State#PENDING}. */
    synchronized Mono<Void> firstResult(String id) {
        Peer peer = peers.get(id);
        return peer == null ? Mono.empty() : peer.firstResult.asMono();
    }

    private synchronized Map<String, String> reasons(Calls calls) {
        Map<String, String> reasons = new HashMap<>();
        peers.forEach((id, peer) -> {
            if (peer.reason != null && peer.calls == calls) {
                reasons.put(id, peer.reason);
            }
        });
        return reasons;
    }

    /** Ids that are no longer needed stay until the next change, because removing them would be one more version of the list. */
    synchronized Candidacy candidacy(Set<String> withheld) {
        Set<String> unreachable = unreachable().keySet();
        Set<String> needed = peers.entrySet().stream()
                .filter(peer -> peer.getValue().isWaiting
                        && (peer.getValue().isConnectable || peer.getValue().calls != Calls.NETWORK))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        if (!reached.containsAll(needed) || !Collections.disjoint(reached, unreachable)) {
            reached = needed;
        }
        return new Candidacy(withheld, reached, unreachable);
    }

    synchronized void close() {
        isClosed = true;
        follow(List.of(), member -> Calls.NETWORK);
    }
}
