package dev.inlay.controlplane.placement;

import dev.inlay.controlplane.placement.DisseminationRounds.Operation;
import java.util.List;
import java.util.OptionalLong;

/**
 * Places the actors of one namespace on its hosts.
 *
 * <p>Placement does not know single actors. It sends a numbered table of hosts and their actor types, from which every
 * host computes the same owner for each actor. Sending takes time, so the hosts follow different tables for a while. The
 * invariant is:
 *
 * <blockquote>Two connected hosts never run the same actor. A host starts an actor that its newest table gives to it
 * only when no other host may run it by another table: each has acknowledged that it follows a table without this
 * actor, or has closed its stream, or placement has closed the stream and the lease of the host has run out.</blockquote>
 *
 * <p>There are two ways to keep it:
 *
 * <ul>
 * <li>{@link VersionedHosts} get each table at once, with a list of the tables that others may still follow, and
 * acknowledge it for themselves. A slow host delays only the actors that move away from it, or only those that it
 * reports as still draining.
 * <li>daprd does not know such lists. Its hosts change tables together, in {@link DisseminationRounds}: the actors that
 * move start when all hosts have acknowledged the table. A slow host delays them for all, until the time of the round is
 * over and it is removed.
 * </ul>
 *
 * <p>{@link ActorClaims} connects both: it knows which tables each host may follow. A round ends only when the versioned
 * hosts have reached its version, and the lists for versioned hosts contain the tables of the rounds, from their first
 * order on.
 *
 * <p>Exceptions, in which only the check at the state store prevents that two instances write:
 *
 * <ul>
 * <li>daprd has no lease. A daprd that has lost its connection runs its actors until it notices.
 * <li>A new leader does not know the hosts of the previous one. It relies on that they have noticed the end of their
 * streams or lost their leases.
 * </ul>
 *
 * <p>All times are in nanoseconds, from any origin before the first call. Not thread-safe.
 */
final class NamespacePlacement {

    private final HostRegistry registry = new HostRegistry();
    private final ActorClaims claims = new ActorClaims();
    private final DisseminationRounds rounds;
    private final VersionedHosts versionedHosts;

    NamespacePlacement(PlacementTimes times, OrderSink orders) {
        this.rounds = new DisseminationRounds(registry, claims, orders, times);
        this.versionedHosts = new VersionedHosts(registry, claims, orders, times);
    }

    /** Adds a host that takes part in rounds. */
    void join(long stream, PlacedHost host, long now) {
        rounds.join(stream, host);
        proceed(now);
    }

    /**
     * Handles a report or an answer of a host that takes part in rounds.
     *
     * @param version the version that the host answers to, if it names one
     */
    void receive(long stream, PlacedHost host, Operation operation, OptionalLong version, long now) {
        rounds.receive(stream, host, operation, version, now);
        proceed(now);
    }

    /** Adds a host that acknowledges versions for itself. */
    void joinVersioned(long stream, PlacedHost host, long now) {
        versionedHosts.join(stream, host);
        proceed(now);
    }

    /**
     * Handles the status of a host that acknowledges versions for itself.
     *
     * @param acknowledged the highest version that the host follows; 0 for none
     */
    void receiveStatus(long stream, PlacedHost host, long acknowledged, long now) {
        versionedHosts.receive(stream, host, acknowledged, now);
        proceed(now);
    }

    /** Whether a host may take any time for the actors that it reports as draining. A round would hold up the actors of all daprds. */
    boolean waitsForDraining(long stream) {
        return rounds.size() == 0 && versionedHosts.canWaitFor(stream);
    }

    /** Handles the report of a host that it follows a version except for some actors. */
    void receiveDraining(long stream, long version, long now) {
        if (waitsForDraining(stream)) {
            versionedHosts.extendDeadline(stream, version, now);
        }
    }

    /** See {@link VersionedHosts#waitingFor}. */
    List<Long> waitingFor(long stream, long version) {
        return versionedHosts.waitingFor(stream, version);
    }

    /** Removes a host whose stream has ended. */
    void leave(long stream, long now) {
        rounds.leave(stream, now);
        versionedHosts.leave(stream);
        proceed(now);
    }

    /** Does what is due at this time. To be called when {@link #nextTimeout} is reached. */
    void proceed(long now) {
        claims.expire(now);
        rounds.proceed(now);
        versionedHosts.proceed(now);
    }

    /** When {@link #proceed} has something to do even if nothing changes; {@code Long.MAX_VALUE} for never. */
    long nextTimeout() {
        return Math.min(claims.nextEnd(), Math.min(rounds.nextTimeout(), versionedHosts.nextTimeout()));
    }

    /** The newest table. */
    PlacementHosts table() {
        return registry.latest();
    }

    /** The number of connected hosts. */
    int connectedHosts() {
        return rounds.size() + versionedHosts.size();
    }

    /** The number of hosts with actors. */
    int hostsWithActors() {
        return registry.size();
    }
}
