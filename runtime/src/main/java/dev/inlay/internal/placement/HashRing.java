package dev.inlay.internal.placement;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;

/**
 * Dapr's consistent hashing of actors over hosts. Each host has several points on a ring; an actor belongs to the host of the
 * first point at or after the hash of its id. The actor type has no influence, so actors with the same id are on the same host
 * if their types have the same hosts. All members of a cluster must compute the same owners.
 *
 * <p>Immutable.
 */
final class HashRing {

    /** Sorted. The highest bit is inverted, because the order is that of unsigned numbers. */
    private final long[] points;

    /** The hosts of the points, as indexes into {@link #hosts}. */
    private final int[] owners;

    private final String[] hosts;

    /**
     * Creates a ring.
     *
     * @param names the names of the hosts, address and port; at least one
     * @param pointsPerHost Dapr's replication factor, at least 1
     */
    HashRing(Collection<String> names, int pointsPerHost) {
        this.hosts = names.stream().distinct().sorted().toArray(String[]::new);
        record Point(long position, int owner) {}
        Point[] ring = new Point[hosts.length * pointsPerHost];
        for (int host = 0; host < hosts.length; host++) {
            for (int i = 0; i < pointsPerHost; i++) {
                ring[host * pointsPerHost + i] = new Point(position(hosts[host] + i), host);
            }
        }
        Arrays.sort(ring, (a, b) -> Long.compare(a.position, b.position));
        this.points = Arrays.stream(ring).mapToLong(Point::position).toArray();
        this.owners = Arrays.stream(ring).mapToInt(Point::owner).toArray();
    }

    /** The name of the host to which an actor belongs. */
    String owner(String actorId) {
        int found = Arrays.binarySearch(points, position(actorId));
        int next = found >= 0 ? found : -found - 1;
        return hosts[owners[next == points.length ? 0 : next]];
    }

    private static long position(String text) {
        return hash(text) ^ Long.MIN_VALUE;
    }

    /** The hash of a text. */
    static long hash(String text) {
        return Blake2b.hash(text.getBytes(StandardCharsets.UTF_8));
    }
}
