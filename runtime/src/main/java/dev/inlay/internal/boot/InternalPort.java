package dev.inlay.internal.boot;

import dev.inlay.RuntimeOptions;
import dev.inlay.internal.component.ComponentHandle;
import dev.inlay.internal.peer.HostAddress;
import dev.inlay.internal.peer.PortServer;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import reactor.core.publisher.Mono;

/** The port for calls of other instances, and its entry in name resolution. Thread-safe. */
final class InternalPort {

    private static final Logger LOG = LoggerFactory.getLogger(InternalPort.class);

    private final RuntimeOptions options;
    private final HostAddress host;
    private final @Nullable ComponentHandle<NameResolver> nameResolver;
    private final Topology topology;
    private final ReservedPort reserved = new ReservedPort();
    private final AtomicReference<@Nullable Serving> serving = new AtomicReference<>();

    private volatile Mono<Void> closed = Mono.empty();

    /** @param server null if the instance serves through the database alone */
    private record Serving(@Nullable PortServer server, PeerAddress address) {}

    InternalPort(
            RuntimeOptions options,
            UnaryOperator<@Nullable String> environment,
            @Nullable ComponentHandle<NameResolver> nameResolver,
            Topology topology) {
        this.options = options;
        this.nameResolver = nameResolver;
        this.topology = topology;
        this.host = HostAddress.find(name -> name.equals(HostAddress.HOST_IP_VARIABLE)
                ? configuredAddress(options, environment)
                : environment.apply(name));
    }

    /**
     * The address for other instances, from the options or the environment. An instance that listens on one address
     * only can be reached only there. Null to detect the address.
     */
    private static @Nullable String configuredAddress(
            RuntimeOptions options, UnaryOperator<@Nullable String> environment) {
        String configured = options.hostAddress();
        String chosen = configured == null ? environment.apply(HostAddress.HOST_IP_VARIABLE) : configured;
        if (chosen != null && !chosen.isBlank()) {
            return chosen;
        }
        String listen = options.internalListenAddress();
        return listen.isEmpty() || isWildcard(listen) ? null : listen;
    }

    private static boolean isWildcard(String address) {
        InetAddress resolved = new InetSocketAddress(address, 0).getAddress();
        return resolved != null && resolved.isAnyLocalAddress();
    }

    HostAddress host() {
        return host;
    }

    /** Null unless the port is open. */
    @Nullable PeerAddress address() {
        Serving open = serving.get();
        return open == null ? null : open.address();
    }

    /** See {@link ReservedPort}. */
    void reserve() {
        reserved.reserve(listenAddress());
    }

    void release() {
        reserved.release();
    }

    /** If the address for other instances is a loopback address, the port listens only there. */
    private InetSocketAddress listenAddress() {
        String configured = options.internalListenAddress();
        if (!configured.isEmpty()) {
            return new InetSocketAddress(configured, options.internalGrpcPort());
        }
        InetSocketAddress announced = new InetSocketAddress(host.address(), options.internalGrpcPort());
        InetAddress address = announced.getAddress();
        return address != null && address.isLoopbackAddress()
                ? announced
                : new InetSocketAddress(options.internalGrpcPort());
    }

    /**
     * Listens, and registers the address. A member of a cluster does so only when it has its keys.
     *
     * @param network completes when a server can start; an instance that serves without a port does not subscribe to it
     * @param level of the line that reports the address
     * @param opened is called between the two
     */
    Mono<Void> open(Function<InetSocketAddress, PortServer> servers, Mono<Void> network, Level level, Runnable opened) {
        return topology.join().then(Mono.defer(() -> {
            PeerAddress withoutPort = topology.addressWithoutPort();
            if (withoutPort != null) {
                serving.set(new Serving(null, withoutPort));
                opened.run();
                return topology.register(withoutPort);
            }
            return network.then(Mono.defer(() -> listen(servers.apply(listenAddress()), level, opened)));
        }));
    }

    private Mono<Void> listen(PortServer server, Level level, Runnable opened) {
        release();
        return server.start().flatMap(port -> {
            PeerAddress address = new PeerAddress(host.address(), port);
            serving.set(new Serving(server, address));
            LOG.atLevel(level).log("Internal gRPC server is running on {}", address);
            opened.run();
            return register(address);
        });
    }

    private Mono<Void> register(PeerAddress address) {
        return topology.register(address)
                .then(
                        nameResolver == null
                                ? Mono.empty()
                                : nameResolver
                                        .whenReady()
                                        .flatMap(resolver -> resolver.register(options.app(), address)));
    }

    /**
     * Unregisters the address, and lets the calls in progress finish. Can be called again.
     *
     * @param closing is called first, if the port was open
     */
    Mono<Void> close(Runnable closing) {
        Serving open = serving.getAndSet(null);
        if (open != null) {
            closing.run();
            PortServer server = open.server();
            closed = Mono.when(unregister(), topology.unregister())
                    .then(server == null ? Mono.empty() : server.stop(options.gracePeriod()))
                    .cache();
        }
        return closed;
    }

    private Mono<Void> unregister() {
        NameResolver resolver = nameResolver == null ? null : nameResolver.ifReady();
        return resolver == null
                ? Mono.empty()
                : resolver.unregister().onErrorResume(error -> {
                    LOG.warn(
                            "{} could not be unregistered from name resolution: {}", options.app(), error.getMessage());
                    return Mono.empty();
                });
    }
}
