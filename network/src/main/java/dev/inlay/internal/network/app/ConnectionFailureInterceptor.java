package dev.inlay.internal.network.app;

import dev.inlay.app.NoResponseException;
import dev.inlay.internal.support.ErrorMessages;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientStreamTracer;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.Set;

/**
 * Distinguishes gRPC calls that the server ended from calls whose connection failed. In the second case the status
 * names the server and the reason, and its cause is a {@link NoResponseException}.
 */
public final class ConnectionFailureInterceptor implements ClientInterceptor {

    /** Statuses that the client itself sets: its deadline expired, or a message exceeded its size limit. */
    private static final Set<Status.Code> SET_BY_CLIENT =
            Set.of(Status.Code.DEADLINE_EXCEEDED, Status.Code.RESOURCE_EXHAUSTED);

    /** The description that gRPC gives every network error. */
    private static final String GENERIC_DESCRIPTION = "io exception";

    /** How gRPC describes the end of a call on a channel that has been closed, usually after the failure of another call. */
    private static final String CLOSED_CHANNEL = "Channel shutdown";

    /** The prefix of descriptions of calls without a response. gRPC for Go uses the same. */
    static final String CONNECTION_ERROR = "connection error: ";

    private final String server;

    /** @param server name and address of the server, for messages */
    public ConnectionFailureInterceptor(String server) {
        this.server = server;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        Progress progress = new Progress();
        CallOptions traced = options.withStreamTracerFactory(new ClientStreamTracer.Factory() {
            @Override
            public ClientStreamTracer newClientStreamTracer(ClientStreamTracer.StreamInfo info, Metadata headers) {
                return progress;
            }
        });
        return StatusMapping.map(next.newCall(method, traced), status -> describeFailure(status, progress));
    }

    private Status describeFailure(Status status, Progress progress) {
        if (status.isOk() || progress.responded || SET_BY_CLIENT.contains(status.getCode())) {
            return status;
        }
        NoResponseException failure = new NoResponseException(
                CONNECTION_ERROR + server + ": " + reason(status), progress.sent, status.getCause());
        // gRPC reports UNKNOWN when the channel closes during a call.
        Status end = status.getCode() == Status.Code.UNKNOWN ? Status.UNAVAILABLE : status;
        return end.withDescription(failure.getMessage()).withCause(failure);
    }

    private static String reason(Status status) {
        Throwable cause = status.getCause();
        String root = cause == null ? "" : ErrorMessages.of(ErrorMessages.rootCause(cause));
        String description = status.getDescription() == null
                ? status.getCode().toString()
                : status.getDescription().lines().findFirst().orElse("");
        if (description.startsWith(CLOSED_CHANNEL)) {
            return "the connection was closed";
        }
        if (root.isEmpty() || description.contains(root)) {
            return description;
        }
        return description.equals(GENERIC_DESCRIPTION) ? root : description + ": " + root;
    }

    /** How far a call got. If not even its headers were written to the socket, the server cannot have received it. */
    private static final class Progress extends ClientStreamTracer {

        private volatile boolean sent;
        private volatile boolean responded;

        @Override
        public void outboundHeaders() {
            sent = true;
        }

        @Override
        public void inboundTrailers(Metadata trailers) {
            responded = true;
        }
    }
}
