package dev.inlay.peer;

import dev.inlay.annotation.InternalApi;
import dev.inlay.app.internal.Loops;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import dev.inlay.telemetry.GrpcCallListener;
import dev.inlay.time.TimeSource;
import dev.inlay.time.internal.DetachedThreads;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.netty.channel.EventLoopGroup;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/**
 * Calls other instances on their internal port, by Dapr's {@code CallLocalStream}, or by {@code CallLocal} if the other
 * instance does not implement it. It makes a single attempt to a given address; name resolution, retries and caller
 * headers are up to {@link RemoteApps}.
 *
 * <p>Thread-safe and non-blocking; responses are emitted on an event loop.
 */
@InternalApi
public final class PeerTransport {

    /** Room for headers beside a body of the maximum size. */
    static final int ENVELOPE_SIZE = 1 << 20;

    private final PeerConnections connections;
    private final LoopResources loops;
    private final JsonCodec json;

    /**
     * Creates the transport. Connections are opened on first use.
     *
     * @param loops the event loops to run on; the caller closes them
     * @param maxBodySize the largest body of a unary response, in bytes; streamed bodies have no limit
     */
    public PeerTransport(
            LoopResources loops, PeerCredentials credentials, int maxBodySize, JsonCodec json, TimeSource time) {
        this(loops, credentials, maxBodySize, json, GrpcCallListener.NONE, time);
    }

    /** @param calls is notified of every call */
    public PeerTransport(
            LoopResources loops,
            PeerCredentials credentials,
            int maxBodySize,
            JsonCodec json,
            GrpcCallListener calls,
            TimeSource time) {
        int maxMessageSize = (int) Math.min(Integer.MAX_VALUE, (long) maxBodySize + ENVELOPE_SIZE);
        this.connections = new PeerConnections(new PeerEventLoops(loops), credentials, maxMessageSize, calls, time);
        this.loops = loops;
        this.json = json;
    }

    /** Loads in advance, outside of the event loops, what the first call needs, and starts their threads. */
    public Mono<Void> prepare() {
        return Mono.<Void>fromRunnable(() -> {
                    PeerConnections.loadGrpcExtensions();
                    EventLoopGroup servers = new PeerEventLoops(loops).servers();
                    DetachedThreads.prestart(servers);
                    Loops.adopt(servers);
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    /**
     * Calls the instance at an address. The body of the response is streamed. Cancelling it, or the publisher before it
     * emits, cancels the call.
     *
     * @param callee the application that is expected at this address
     * @return fails with {@link PeerException} if there is no response
     */
    public Mono<InvokeResponse> call(PeerAddress address, AppIdentity callee, InvokeRequest request) {
        CallOptions options = StreamingCall.isOneFrame(request) ? CallerStreams.ONE_FRAME : CallOptions.DEFAULT;
        Mono<InvokeResponse> streaming = Mono.create(sink -> new StreamingCall(
                        connections
                                .get(address, callee)
                                .newCall(ServiceInvocationGrpc.getCallLocalStreamMethod(), options),
                        request,
                        json,
                        sink)
                .start());
        return streaming.onErrorResume(
                PeerException.class,
                error -> error.isUnimplemented() && request.body().isReplayable()
                        ? UnaryCall.of(channel(address, callee), request, json)
                        : Mono.error(error));
    }

    /** The connection to an address, for calls of any service. It may not be established yet. */
    Channel channel(PeerAddress address, AppIdentity callee) {
        ManagedChannel channel = connections.get(address, callee).first();
        if (channel.getState(false) == ConnectivityState.TRANSIENT_FAILURE) {
            // Callers delay their retries. gRPC's back-off would refuse a restarted host for up to two minutes.
            channel.resetConnectBackoff();
        }
        return channel;
    }

    /** Completes if a port accepts connections. Sends nothing. */
    public Mono<Void> probe(PeerAddress address) {
        return PortProbe.connect(address, new PeerEventLoops(loops));
    }

    /** Removes the connection to an application at an address; the next call opens a new one. */
    public void drop(PeerAddress address, AppIdentity callee) {
        connections.drop(address, callee);
    }

    /** Closes the connections to an instance that is gone. Their calls fail now, not when a keep-alive finds it silent. */
    public void abort(PeerAddress address) {
        connections.close(address::equals);
    }

    /** Closes all connections; their current calls fail. */
    public void close() {
        connections.closeAll();
    }
}
