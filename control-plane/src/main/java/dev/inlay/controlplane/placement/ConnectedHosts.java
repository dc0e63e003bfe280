package dev.inlay.controlplane.placement;

import dev.inlay.time.TimeSource;
import io.grpc.Status;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The connected hosts of all namespaces. Only the leader accepts hosts. A namespace exists as long as it has hosts.
 * Thread-safe and non-blocking.
 */
final class ConnectedHosts {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.placement.server");

    private final String id;
    private final int replicationFactor;
    private final PlacementTimes times;
    private final PlacementMetrics metrics;
    private final TimeSource time;
    private final Status notLeader;
    private final AtomicLong lastStream = new AtomicLong();
    private final Map<String, Entry> namespaces = new ConcurrentHashMap<>();
    private volatile @Nullable Status rejection;

    private record Entry(ConnectedNamespace namespace, int hosts) {}

    /** @param id the name of this replica, for messages to hosts that it does not serve */
    ConnectedHosts(String id, int replicationFactor, PlacementTimes times, PlacementMetrics metrics, TimeSource time) {
        this.id = id;
        this.replicationFactor = replicationFactor;
        this.times = times;
        this.metrics = metrics;
        this.time = time;
        this.notLeader = Status.FAILED_PRECONDITION.withDescription(
                "node id=" + id + " is not a leader. Only the leader can serve requests");
        this.rejection = notLeader;
    }

    /** Accepts hosts from now on. */
    void startLeading() {
        LOG.info("Node id={} has acquired leadership", id);
        rejection = null;
        metrics.setLeading(true);
    }

    /** Rejects hosts from now on, and ends the streams of those that are connected. */
    void stopLeading() {
        reject(notLeader);
    }

    /** Rejects hosts because this process ends. */
    void shutDown() {
        reject(Status.UNAVAILABLE.withDescription("placement server is shutting down"));
    }

    private void reject(Status reason) {
        rejection = reason;
        metrics.setLeading(false);
        namespaces.values().forEach(entry -> entry.namespace.close(reason));
    }

    /** The reason to reject hosts now; null if this replica is the leader. */
    @Nullable Status rejection() {
        return rejection;
    }

    /** A number for a new stream. */
    long nextStream() {
        return lastStream.incrementAndGet();
    }

    /** Returns the namespace for a new host, which calls {@link #release} when its stream has ended. */
    ConnectedNamespace acquire(String name) {
        Entry entry = namespaces.compute(
                name,
                (same, existing) -> existing == null || existing.namespace.isClosed()
                        ? new Entry(create(name), 1)
                        : new Entry(existing.namespace, existing.hosts + 1));
        Status reason = rejection;
        if (reason != null) {
            entry.namespace.close(reason);
        }
        return entry.namespace;
    }

    private ConnectedNamespace create(String name) {
        return new ConnectedNamespace(name, replicationFactor, times, metrics, time);
    }

    void release(ConnectedNamespace namespace) {
        namespaces.computeIfPresent(namespace.name(), (name, entry) -> {
            if (entry.namespace != namespace) {
                return entry;
            }
            return entry.hosts == 1 ? null : new Entry(namespace, entry.hosts - 1);
        });
    }

    /** The newest table of each namespace. */
    Mono<Map<String, PlacementHosts>> tables() {
        return Flux.fromIterable(namespaces.values())
                .flatMap(entry -> entry.namespace.table().map(table -> Map.entry(entry.namespace.name(), table)))
                .collectMap(Map.Entry::getKey, Map.Entry::getValue, TreeMap::new);
    }
}
