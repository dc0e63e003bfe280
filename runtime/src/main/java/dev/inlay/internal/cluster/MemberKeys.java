package dev.inlay.internal.cluster;

import reactor.core.publisher.Mono;

/** The keys with which a member proves on the network that it is one. Thread-safe. */
@FunctionalInterface
public interface MemberKeys {

    /** Gets the keys, and keeps them current. Fails if there are no usable keys. */
    Mono<Void> start(ClusterStore store);

    /** The last keys stay in use. */
    default void close() {}
}
