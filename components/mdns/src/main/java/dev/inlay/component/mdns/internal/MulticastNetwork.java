package dev.inlay.component.mdns.internal;

import java.net.InetSocketAddress;
import java.util.function.Consumer;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends and receives multicast packets on the network interfaces of this machine. Thread-safe; nothing blocks. */
interface MulticastNetwork {

    /** Starts to receive on all interfaces. Fails if none can be used. May be called again after a failure. */
    Mono<Void> open(Consumer<Packet> receiver);

    /** Opens new interfaces and closes those that have disappeared; returns the new ones. */
    Flux<Link> rescan();

    /** Sends a packet to all hosts on all interfaces. Fails if it fails on each of them. */
    Mono<Void> multicast(byte[] packet);

    /** The open interfaces, for messages. */
    String describe();

    Mono<Void> close();

    /** One network interface. */
    interface Link {

        /** Sends a packet to all hosts. */
        Mono<Void> multicast(byte[] packet);

        /** Sends a packet to one host. */
        Mono<Void> send(byte[] packet, InetSocketAddress receiver);

        /** Limits the responses on this interface. */
        ResponseLimit responseLimit();
    }

    /**
     * A packet from this machine or its local network.
     *
     * @param isFromThisMachine whether the sender's address belongs to this machine
     */
    record Packet(byte[] content, InetSocketAddress sender, boolean isFromThisMachine, Link link) {}
}
