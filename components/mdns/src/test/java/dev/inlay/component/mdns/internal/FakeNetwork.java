package dev.inlay.component.mdns.internal;

import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** A network in memory. Whatever is sent has arrived when the sending completes. */
final class FakeNetwork {

    private final List<FakeHost> hosts = new CopyOnWriteArrayList<>();

    /** Everything that was sent to everybody. */
    final List<byte[]> multicasts = new CopyOnWriteArrayList<>();

    /** Everything that was sent to one. */
    final List<InetSocketAddress> unicasts = new CopyOnWriteArrayList<>();

    /** Whether packets get lost. */
    boolean isBroken;

    FakeHost newHost() {
        FakeHost host = new FakeHost();
        hosts.add(host);
        return host;
    }

    /** How many questions were sent to everybody. */
    long questions() {
        return multicasts.stream()
                .filter(packet -> Packets.read(packet) instanceof MdnsMessage.Query)
                .count();
    }

    /** How many announcements, answers and goodbyes were sent to everybody. */
    long responses() {
        return multicasts.size() - questions();
    }

    private void deliver(byte[] packet) {
        multicasts.add(packet);
        if (!isBroken) {
            hosts.forEach(host -> host.receive(packet, MdnsNameResolver.PORT, true));
        }
    }

    final class FakeHost implements MulticastNetwork {

        private @Nullable Consumer<Packet> receiver;

        /** Links that the next look at the interfaces will find. */
        final List<Link> comingUp = new CopyOnWriteArrayList<>();

        /** Hands over a packet as if somebody had sent it. */
        void receive(byte[] packet, int port, boolean isFromThisMachine) {
            Consumer<Packet> open = receiver;
            if (open != null) {
                InetSocketAddress sender = InetSocketAddress.createUnresolved("10.0.0.1", port);
                open.accept(new Packet(packet, sender, isFromThisMachine, link));
            }
        }

        private final Link link = newLink();

        Link newLink() {
            return new Link() {
                private final ResponseLimit pace = new ResponseLimit();

                @Override
                public Mono<Void> multicast(byte[] packet) {
                    return FakeHost.this.multicast(packet);
                }

                @Override
                public Mono<Void> send(byte[] packet, InetSocketAddress to) {
                    return Mono.fromRunnable(() -> unicasts.add(to));
                }

                @Override
                public ResponseLimit responseLimit() {
                    return pace;
                }
            };
        }

        @Override
        public Mono<Void> open(Consumer<Packet> packets) {
            return Mono.fromRunnable(() -> receiver = packets);
        }

        @Override
        public Flux<Link> rescan() {
            return Flux.defer(() -> {
                List<Link> found = List.copyOf(comingUp);
                comingUp.clear();
                return Flux.fromIterable(found);
            });
        }

        @Override
        public Mono<Void> multicast(byte[] packet) {
            return Mono.fromRunnable(() -> deliver(packet));
        }

        @Override
        public String describe() {
            return "a network in memory";
        }

        @Override
        public Mono<Void> close() {
            return Mono.fromRunnable(() -> receiver = null);
        }
    }
}
