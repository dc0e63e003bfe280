package dev.inlay.internal.network.app;

import io.grpc.ClientCall;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.function.UnaryOperator;

/** Changes the final status of a gRPC call before the caller receives it. */
public final class StatusMapping {

    private StatusMapping() {}

    /** Wraps a call so that its final status passes the given function. */
    public static <Q, A> ClientCall<Q, A> map(ClientCall<Q, A> call, UnaryOperator<Status> mapping) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                super.onClose(mapping.apply(status), trailers);
                            }
                        },
                        headers);
            }
        };
    }
}
