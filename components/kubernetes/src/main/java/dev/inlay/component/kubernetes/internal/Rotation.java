package dev.inlay.component.kubernetes.internal;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The addresses of a host, returned in turn. Addresses that failed are skipped as long as others remain. Thread-safe.
 */
final class Rotation {

    private final List<String> addresses;
    private final long since;
    private final long seen;
    private final Set<String> failed = new HashSet<>();
    private int next;

    /**
     * @param first the position to start with, so that a new DNS response does not always start with its first address
     */
    Rotation(List<String> addresses, long since, int first) {
        this(addresses, since, since, first);
    }

    private Rotation(List<String> addresses, long since, long seen, int first) {
        this.addresses = List.copyOf(addresses);
        this.since = since;
        this.seen = seen;
        this.next = first;
    }

    long since() {
        return since;
    }

    /**
     * The time of the last DNS response with these addresses. {@link #since} is later if they were kept without one.
     */
    long seen() {
        return seen;
    }

    boolean isEmpty() {
        return addresses.isEmpty();
    }

    /** The same, taken to be true at a later moment too; what failed is still left out. */
    synchronized Rotation stillAt(long now) {
        Rotation later = new Rotation(addresses, now, seen, next);
        later.failed.addAll(failed);
        return later;
    }

    /** With which address the next rotation of this host should begin. */
    synchronized int position() {
        return next;
    }

    synchronized String next() {
        for (int i = 0; i < addresses.size(); i++) {
            String address = turn();
            if (!failed.contains(address)) {
                return address;
            }
        }
        return turn();
    }

    private String turn() {
        String address = addresses.get(Math.floorMod(next, addresses.size()));
        next++;
        return address;
    }

    synchronized boolean hasAllFailed() {
        return failed.containsAll(addresses);
    }

    synchronized void failed(String address) {
        failed.add(address);
    }
}
