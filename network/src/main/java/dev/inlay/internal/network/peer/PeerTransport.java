package dev.inlay.internal.network.peer;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.error.ErrorCode;
import dev.inlay.internal.concurrent.Lazy;
import dev.inlay.internal.peer.PeerErrors;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import dev.inlay.peer.PeerException;
import dev.inlay.protocol.internal.peer.ServiceInvocationGrpc;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.Channel;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/**
 * Calls other instances on their internal port, by Dapr's {@code CallLocalStream}, or by {@code CallLocal} if the other
 * instance does not implement it. It makes a single attempt to a given address; name resolution, retries and caller
 * headers are up to {@link RemoteApps}.
 *
 * <p>Thread-safe and non-blocking; responses are emitted on an event loop.
 */
public final class PeerTransport {

    /** Room for headers beside a body of the maximum size. */
    static final int ENVELOPE_SIZE = 1 << 20;

    private final Lazy<PeerConnections> connections;
    private final LoopResources loops;
    private final JsonCodec json;
    private volatile @Nullable Mono<Void> start;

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
        this.connections = new Lazy<>(
                () -> new PeerConnections(new PeerEventLoops(loops), credentials, maxMessageSize, calls, time));
        this.loops = loops;
        this.json = json;
    }

    /** Loads what the first call needs, and starts the event loops, which inherit the thread-local values of this thread. Blocks. */
    public void prepare() {
        PeerConnections.loadGrpcExtensions();
        PeerConnections unused = connections.get();
        new PeerEventLoops(loops).prestart();
    }

    /** Lets each call wait for this, instead of a {@link #prepare} in advance. It must make the credentials usable, too. */
    public void startOnFirstCall(Mono<Void> preparation) {
        start = preparation.onErrorMap(error -> PeerErrors.notStarted(error));
    }

    /** Completes when calls can be made. Fails with {@link PeerException}. */
    public Mono<Void> whenStarted() {
        return Objects.requireNonNullElse(start, Mono.empty());
    }

    private <T> Mono<T> afterStart(Mono<T> call) {
        Mono<Void> preparation = start;
        return preparation == null ? call : preparation.then(call);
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
                                .get()
                                .get(address, callee)
                                .newCall(ServiceInvocationGrpc.getCallLocalStreamMethod(), options),
                        request,
                        json,
                        sink)
                .start());
        return afterStart(streaming)
                .onErrorResume(
                        PeerException.class,
                        error -> error.peerStatus() == ErrorCode.GrpcStatus.UNIMPLEMENTED
                                        && request.body().isReplayable()
                                ? UnaryCall.of(channel(address, callee), request, json)
                                : Mono.error(error));
    }

    /** The connection to an address, for calls of any service. It may not be established yet. */
    Channel channel(PeerAddress address, AppIdentity callee) {
        return connections.get().channel(address, callee);
    }

    /** Completes if a port accepts connections. Sends nothing. */
    public Mono<Void> probe(PeerAddress address) {
        return afterStart(Mono.defer(() -> PortProbe.connect(address, new PeerEventLoops(loops))));
    }

    /** Removes the connection to an application at an address; the next call opens a new one. */
    public void drop(PeerAddress address, AppIdentity callee) {
        connections.ifCreated(open -> open.drop(address, callee));
    }

    /** Closes the connections to an instance that is gone. Their calls fail now, not when a keep-alive finds it silent. */
    public void abort(PeerAddress address) {
        connections.ifCreated(open -> open.close(address::equals));
    }

    /** Closes all connections; their current calls fail. */
    public void close() {
        connections.ifCreated(PeerConnections::closeAll);
    }
}
