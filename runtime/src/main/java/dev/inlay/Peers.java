package dev.inlay;

import dev.inlay.access.AccessControl;
import dev.inlay.annotation.InternalApi;
import dev.inlay.app.AppChannel;
import dev.inlay.block.BlockClients;
import dev.inlay.cluster.internal.Cluster;
import dev.inlay.codec.JsonCodec;
import dev.inlay.peer.HostAddress;
import dev.inlay.peer.IncomingActorCalls;
import dev.inlay.peer.NameResolution;
import dev.inlay.peer.OutgoingActorCalls;
import dev.inlay.peer.PortServer;
import dev.inlay.resiliency.ResiliencyPolicies;
import dev.inlay.telemetry.Telemetry;
import dev.inlay.time.TimeSource;
import java.net.InetSocketAddress;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** The calls between this instance and others. Its clients are those that service invocation and the gRPC API need. Thread-safe. */
@InternalApi
public interface Peers extends BlockClients {

    /**
     * What the calls need of their runtime.
     *
     * @param application returns null if the application cannot be called
     * @param cluster null if the instance has none
     * @param isMember false if the instance only calls the actors of that cluster
     */
    record Setup(
            RuntimeOptions options,
            HostAddress host,
            NameResolution resolution,
            Supplier<@Nullable AppChannel> application,
            AccessControl access,
            ResiliencyPolicies policies,
            @Nullable Cluster cluster,
            boolean isMember,
            JsonCodec json,
            Telemetry telemetry,
            TimeSource time) {}

    /** Loads what the first call needs, and starts the event loops, which inherit the thread-local values of this thread. Blocks. */
    void prepare();

    /** Lets each call wait for this, instead of a {@link #prepare} in advance. It must make the keys usable, too. */
    void startOnFirstCall(Mono<Void> preparation);

    /** Completes when calls can be made. */
    Mono<Void> whenStarted();

    /** Creates the calls of actors in other instances, which loads gRPC. */
    OutgoingActorCalls actors();

    /** Creates the server of the internal port. */
    PortServer server(InetSocketAddress listen, IncomingActorCalls actors);

    /** Closes all connections; their current calls fail. Blocks. */
    void close();
}
