package dev.inlay.internal.network.api.grpc;

import dev.inlay.error.InlayException;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.function.Function;
import java.util.function.Supplier;
import reactor.core.publisher.Mono;

/**
 * Adds the methods of building blocks that are not supported yet. They check a request as Dapr does before it looks for a component.
 */
record NotConfigured(DaprServiceBuilder methods, UnaryHandlers handlers) {

    <Q, A> void add(ApiGroup group, MethodDescriptor<Q, A> method, Supplier<InlayException> error) {
        methods.add(group, method, rejectingHandler(method, request -> error.get()));
    }

    /** Returns the error after the first message. */
    private <Q, A> ServerCallHandler<Q, A> rejectingHandler(
            MethodDescriptor<Q, A> method, Function<Q, Throwable> error) {
        return method.getType().clientSendsOneMessage()
                ? handlers.of(request -> Mono.error(error.apply(request)))
                : ServerCalls.asyncBidiStreamingCall(caller -> new RejectingObserver<>(
                        caller, first -> handlers.errors().of(error.apply(first))));
    }

    /** Returns an error after the first message of a stream. */
    private static final class RejectingObserver<Q> implements StreamObserver<Q> {

        private final StreamObserver<?> caller;
        private final Function<Q, Throwable> error;
        private boolean rejected;

        RejectingObserver(StreamObserver<?> caller, Function<Q, Throwable> error) {
            this.caller = caller;
            this.error = error;
        }

        @Override
        public void onNext(Q first) {
            if (!rejected) {
                rejected = true;
                caller.onError(error.apply(first));
            }
        }

        @Override
        public void onError(Throwable cancelled) {
            rejected = true;
        }

        @Override
        public void onCompleted() {
            if (!rejected) {
                rejected = true;
                caller.onError(Status.UNKNOWN
                        .withDescription("the stream ended without a message")
                        .asRuntimeException());
            }
        }
    }
}
