package dev.inlay.internal.network.api.grpc;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Sends the headers of a response first, even if the call ends with an error. */
final class ResponseHeadersCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private volatile @Nullable Metadata headers;
    private boolean sent;

    ResponseHeadersCall(ServerCall<Q, A> call) {
        super(call);
    }

    void setHeaders(Metadata headers) {
        this.headers = headers;
    }

    @Override
    public void sendHeaders(Metadata serverHeaders) {
        sent = true;
        Metadata added = headers;
        if (added != null) {
            serverHeaders.merge(added);
        }
        super.sendHeaders(serverHeaders);
    }

    @Override
    public void close(Status status, Metadata trailers) {
        if (!sent && headers != null) {
            sendHeaders(new Metadata());
        }
        super.close(status, trailers);
    }
}
