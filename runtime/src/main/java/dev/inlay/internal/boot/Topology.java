package dev.inlay.internal.boot;

import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.cluster.Cluster;
import dev.inlay.internal.cluster.ClusterSettings;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.internal.cluster.InstanceSigns;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.component.ComponentRegistry;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.peer.ActorCallEncoding;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.internal.peer.RuleDirectory;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.placement.Placement;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * How an instance works together with others: not at all, in a cluster through a database, or under a control plane. It provides the parts
 * of the runtime that differ among these. The default methods are those of an instance that is in no member list. Thread-safe.
 */
sealed interface Topology permits StandaloneTopology, FormerMemberTopology, ClusterTopology, ControlPlaneTopology {

    /** Chooses the topology, and creates its parts without connecting to anything. */
    static Topology of(RuntimeBuilder builder, ComponentRegistry registry, RuntimeNetwork network) {
        ClusterSettings cluster = builder.cluster;
        if (cluster != null && builder.isClusterMember()) {
            return new ClusterTopology(builder, cluster, registry);
        }
        if (builder.placement.mode() != ServiceAddresses.Mode.LOCAL
                || builder.scheduler.mode() != ServiceAddresses.Mode.LOCAL) {
            return ControlPlaneTopology.of(builder, registry, network);
        }
        return cluster == null
                ? StandaloneTopology.of(builder, registry, null)
                : new FormerMemberTopology(builder, cluster, registry);
    }

    /** Null if actors are disabled. */
    @Nullable Placement placement();

    /** Stores and triggers jobs and reminders. */
    JobScheduler scheduler();

    /** For the times that other instances read, such as due times. */
    default TimeSource sharedTime(TimeSource local) {
        return local;
    }

    /** The cluster whose actors this instance calls; null if it has none. */
    default @Nullable Cluster cluster() {
        return null;
    }

    /** @param configured the component that the Configuration names; null for none */
    default NameResolver nameResolver(@Nullable ComponentHandle<NameResolver> configured) {
        return new DeferredNameResolver(configured);
    }

    /** The access control of the internal port. */
    default AccessControl accessControl(AccessControl configured) {
        return configured;
    }

    /**
     * Leaves the keys to {@link #loadKeys}, and the port to {@link #openPortWhenNeeded}. Must precede {@link #join}.
     *
     * @return false, without an effect, if every instance of this topology needs the network
     */
    default boolean deferNetwork() {
        return false;
    }

    /** After {@link #deferNetwork}, completes when the keys can be used. May be repeated only after a failure. */
    default Mono<Void> loadKeys() {
        return Mono.empty();
    }

    /**
     * After {@link #deferNetwork}, subscribes to the opening of the port whenever other instances may need the port.
     *
     * @param isInvocable whether the instance accepts calls of other applications
     * @return the outcome of the opening if they need the port now; otherwise empty
     */
    default Mono<Void> openPortWhenNeeded(Mono<Void> opening, boolean isInvocable) {
        return Mono.empty();
    }

    /** Completes when the keys can be used, unless they are deferred. Can be called again. */
    default Mono<Void> join() {
        return Mono.empty();
    }

    /** Tells the other members that the internal port is open. */
    default Mono<Void> register(PeerAddress address) {
        return Mono.empty();
    }

    /** Tells the other members that the internal port is about to close. */
    default Mono<Void> unregister() {
        return Mono.empty();
    }

    /** Must be called while the components are open. Never fails. */
    default Mono<Void> leave() {
        return Mono.empty();
    }

    /**
     * The calls of actors in other instances. Is called once, before {@link #join}.
     *
     * @param network those through the internal ports
     * @param local serves the calls that arrive without the internal port
     */
    default OutgoingActorCalls actorCalls(
            OutgoingActorCalls network, Supplier<IncomingActorCalls> local, ActorCallEncoding encoding) {
        return network;
    }

    /** Whether the settings ask for an internal port. If not, {@link #addressWithoutPort} decides. */
    default boolean expectsPort() {
        return true;
    }

    /** What stands for the address of an instance that serves without an internal port; null if it needs one. Follows {@link #join}. */
    default @Nullable PeerAddress addressWithoutPort() {
        return null;
    }

    /** Whether the instance has no internal port, and gets no background work. */
    default boolean isClient() {
        return false;
    }

    /** Gives the subscriptions access to the routing rules of the other instances. */
    default void shareRoutingRules(RuleDirectory.User subscriptions) {}

    /** Lets this instance and the others know each other's contracts. */
    default void shareContracts(Contracts contracts) {}

    /** As {@link ManagedRuntime#clusterStatus}. */
    default @Nullable ClusterStatus clusterStatus() {
        return null;
    }

    default InstanceSigns signs() {
        return new InstanceSigns(false, () -> {}, () -> false);
    }

    /** A client of the runtime that belongs to no building block. */
    default <T> Optional<T> findClient(Class<T> type) {
        return Optional.of(signs()).filter(type::isInstance).map(type::cast);
    }

    /** As {@link ManagedRuntime#secondInstanceWarning}. */
    default @Nullable String secondInstanceWarning() {
        return null;
    }
}
