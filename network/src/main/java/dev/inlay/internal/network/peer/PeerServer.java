package dev.inlay.internal.network.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.ActorError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.IncomingActorCalls;
import dev.inlay.internal.peer.PortServer;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import io.grpc.ServerInterceptors;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/**
 * The internal port: receives calls from other instances (Inlay or daprd) and passes them to the application. Timeouts
 * and limits are Dapr's.
 *
 * <p>Thread-safe.
 */
public final class PeerServer implements PortServer {

    private final GrpcServer server;
    private final CalleeStreams reused;
    private final PeerCredentials credentials;
    private final Disposable.Swap revocations = Disposables.swap();

    /**
     * Creates the server of an instance without actors, without starting it.
     *
     * @param app the application's identity
     * @param listen where to listen; port 0 for any free one
     * @param channel the channel to the application; returns null if there is none
     * @param loops the event loops to run on; the caller closes them
     * @param maxBodySize the largest body of a unary call, in bytes; streamed bodies have no limit
     * @param access decides which calls from other applications are allowed
     * @param proxy forwards calls of other services; null to reject them
     */
    public PeerServer(
            AppIdentity app,
            InetSocketAddress listen,
            Supplier<? extends @Nullable AppChannel> channel,
            LoopResources loops,
            PeerCredentials credentials,
            int maxBodySize,
            AccessControl access,
            Telemetry telemetry,
            TimeSource time,
            @Nullable GrpcProxy proxy) {
        this(app, listen, channel, loops, credentials, maxBodySize, access, NoActors.INSTANCE, telemetry, time, proxy);
    }

    /**
     * Creates the server without starting it.
     *
     * @param actors receives calls to actors
     */
    public PeerServer(
            AppIdentity app,
            InetSocketAddress listen,
            Supplier<? extends @Nullable AppChannel> channel,
            LoopResources loops,
            PeerCredentials credentials,
            int maxBodySize,
            AccessControl access,
            IncomingActorCalls actors,
            Telemetry telemetry,
            TimeSource time,
            @Nullable GrpcProxy proxy) {
        LocalApplication application = new LocalApplication(app, channel, access, telemetry);
        ServiceInvocationService service = new ServiceInvocationService(application, actors, maxBodySize);
        CalleeStreams streams = new CalleeStreams(time);
        this.reused = streams;
        this.credentials = credentials;
        this.server = new GrpcServer(
                "the internal gRPC port",
                listen,
                credentials.forServer(),
                loops,
                (int) Math.min(Integer.MAX_VALUE, (long) maxBodySize + PeerTransport.ENVELOPE_SIZE),
                telemetry.serverCallListener(),
                time,
                builder -> {
                    PeerEventLoops eventLoops = new PeerEventLoops(loops);
                    builder.intercept(new AccessControlInterceptor(access))
                            .addService(ServerInterceptors.intercept(service, streams))
                            .addService(streams.service(application, service, eventLoops))
                            .fallbackHandlerRegistry(proxy == null ? null : proxy.forInternalPort());
                    if (credentials instanceof MemberCredentials member) {
                        builder.intercept(new IncomingMemberCalls(member.gate(), eventLoops, time));
                    }
                });
    }

    /**
     * Starts to listen.
     *
     * @return the port; fails with {@link IllegalStateException} if it is in use
     */
    @Override
    public Mono<Integer> start() {
        return server.start()
                .doFirst(() -> revocations.update(credentials.revocations().subscribe(any -> closeConnections())))
                .map(address -> ((InetSocketAddress) address).getPort());
    }

    private void closeConnections() {
        reused.pause();
        server.closeConnections();
    }

    /**
     * Rejects new calls, waits for current ones, and cancels those that remain after the grace period. Completes when
     * the port is closed. Can be called again.
     */
    @Override
    public Mono<Void> stop(Duration gracePeriod) {
        return server.stop(gracePeriod).doFirst(reused::stop).doFirst(revocations::dispose);
    }

    /** An instance without actors. */
    private enum NoActors implements IncomingActorCalls {
        INSTANCE;

        @Override
        public Mono<InvokeResponse> invoke(String type, String id, InvokeRequest request) {
            return Mono.error(() -> InlayException.of(ActorError.NO_PLACEMENT));
        }

        @Override
        public Mono<Void> remind(ActorReminder reminder) {
            return Mono.error(() -> InlayException.of(ActorError.NO_PLACEMENT));
        }
    }
}
