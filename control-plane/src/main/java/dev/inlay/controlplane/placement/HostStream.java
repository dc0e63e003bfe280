package dev.inlay.controlplane.placement;

import dev.inlay.controlplane.identity.CallerIdentity;
import dev.inlay.internal.identity.SpiffeId;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The messages of one host. Each is authorized. The first adds the host to its namespace, and the end of the stream
 * removes it.
 *
 * @param <M> the type of the messages
 */
abstract class HostStream<M> implements StreamObserver<M> {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.placement.server");

    final long id;
    private final ConnectedHosts hosts;
    private final ServerCallStreamObserver<?> responses;
    private final @Nullable SpiffeId caller = CallerIdentity.current();
    private @Nullable ConnectedNamespace namespace;

    /** Set when the stream has ended; later messages are ignored. */
    private boolean hasEnded;

    /** Must be created in the gRPC method. */
    HostStream(ConnectedHosts hosts, StreamObserver<?> responses) {
        this.hosts = hosts;
        this.id = hosts.nextStream();
        this.responses = (ServerCallStreamObserver<?>) responses;
        this.responses.setOnCancelHandler(() -> end(null));
        this.responses.setOnCloseHandler(() -> end(null));
        Status rejection = hosts.rejection();
        if (rejection != null) {
            end(rejection);
        }
    }

    /** What the host says about itself. */
    abstract PlacedHost host(M message);

    /** The reason to reject a message, apart from those of {@link HostAuthorization}; OK if there is none. */
    Status check(M message) {
        return Status.OK;
    }

    abstract void join(ConnectedNamespace joined, PlacedHost host, M message);

    abstract void receive(ConnectedNamespace joined, PlacedHost host, M message);

    @Override
    public final void onNext(M message) {
        if (hasEnded) {
            return;
        }
        PlacedHost host = host(message);
        Status status = HostAuthorization.check(host, caller);
        status = status.isOk() ? check(message) : status;
        if (!status.isOk()) {
            LOG.warn("Rejected {} at {}: {}", host.appId(), host.name(), status.getDescription());
            end(status);
            return;
        }
        ConnectedNamespace joined = namespace;
        if (joined == null) {
            LOG.info(
                    "Received status report connection from new namespace={} id={} host={}",
                    host.namespace(),
                    host.appId(),
                    host.name());
            joined = hosts.acquire(host.namespace());
            namespace = joined;
            join(joined, host, message);
        } else {
            receive(joined, host, message);
        }
    }

    /** The host has ended the stream. */
    @Override
    public final void onCompleted() {
        end(Status.OK);
    }

    /** Not called: there is a handler for cancelled calls. */
    @Override
    public final void onError(Throwable cancelled) {
        end(null);
    }

    /** @param status the status to end the call with; null if it has ended */
    private void end(@Nullable Status status) {
        if (hasEnded) {
            return;
        }
        hasEnded = true;
        ConnectedNamespace joined = namespace;
        if (joined != null) {
            joined.leave(id, status);
            hosts.release(joined);
        } else if (status != null) {
            OrderSender.end(responses, status);
        }
    }
}
