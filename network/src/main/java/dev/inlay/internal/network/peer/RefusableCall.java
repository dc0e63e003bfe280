package dev.inlay.internal.network.peer;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/**
 * A call that the server can close although its handler has started. To the handler that looks like a cancellation by
 * the caller. Synchronized, because the handler may be responding on another thread.
 */
final class RefusableCall<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private volatile boolean isRefused;
    private boolean isClosed;

    RefusableCall(ServerCall<Q, A> call) {
        super(call);
    }

    /** Has no effect if the call is closed. */
    synchronized void refuse(Status status) {
        if (!isClosed) {
            close(status, new Metadata());
            isRefused = true;
        }
    }

    @Override
    public synchronized void sendHeaders(Metadata headers) {
        if (!isRefused) {
            super.sendHeaders(headers);
        }
    }

    @Override
    public synchronized void sendMessage(A message) {
        if (!isRefused) {
            super.sendMessage(message);
        }
    }

    @Override
    public synchronized void close(Status status, Metadata trailers) {
        if (!isRefused) {
            isClosed = true;
            super.close(status, trailers);
        }
    }

    /** Keeps the request of a refused call from its handler. */
    Listener<Q> guard(Listener<Q> handler) {
        return new SimpleForwardingServerCallListener<>(handler) {
            @Override
            public void onMessage(Q message) {
                if (!isRefused) {
                    super.onMessage(message);
                }
            }

            @Override
            public void onHalfClose() {
                if (!isRefused) {
                    super.onHalfClose();
                }
            }

            @Override
            public void onComplete() {
                if (isRefused) {
                    super.onCancel();
                } else {
                    super.onComplete();
                }
            }
        };
    }
}
