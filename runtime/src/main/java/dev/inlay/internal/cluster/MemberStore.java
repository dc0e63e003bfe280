package dev.inlay.internal.cluster;

import java.time.Duration;
import java.util.List;
import reactor.core.publisher.Mono;

/**
 * The member list of a cluster. Each operation is atomic, and leases end by the clock of the database.
 *
 * <p>The version grows whenever a member is added, described anew or removed. It is at least the database's time in microseconds, so that
 * no number names two lists even if a failover loses the last changes.
 *
 * <p>A store that finds that its database may have lost writes since a member's last renewal answers as if that member had been evicted,
 * until the member is {@linkplain #put put} again. Thread-safe and non-blocking.
 */
public interface MemberStore {

    /**
     * Adds a member or replaces its description, and renews its lease. A new member has {@link Acknowledgement#NONE}.
     *
     * @return whether it was a member before
     */
    Mono<Boolean> put(String id, String description, Duration lease);

    /** Renews a lease, also one that has ended, and stores the acknowledgement. Empty if there is no such member. */
    Mono<Renewal> renew(String id, Duration lease, Acknowledgement acknowledgement);

    /** Removes a member. Succeeds if there is none. */
    Mono<Void> remove(String id);

    /** Removes the members whose leases have ended. */
    Mono<Void> evictExpired();

    /** All members at one moment, also those whose leases have ended. The version is 0 if there never was one. */
    Mono<Snapshot> list();

    /**
     * What a member has done about a version of the list.
     *
     * @param draining the actors that it still runs although they belong to others in this version; empty for none
     */
    record Acknowledgement(long version, String draining) {

        public static final Acknowledgement NONE = new Acknowledgement(0, "");
    }

    /**
     * @param version that of the list
     * @param hasExpired whether the lease of another member has ended
     */
    record Renewal(long version, boolean hasExpired) {}

    /** A member as it is stored. */
    record Row(String id, String description, Acknowledgement acknowledgement) {}

    /** The list with its version. */
    record Snapshot(long version, List<Row> rows) {}
}
