package dev.inlay.internal.network.api.grpc;

import io.grpc.Context;
import io.grpc.ServerCallHandler;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import java.util.function.Function;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** Creates handlers for unary methods. Cancelling a call cancels its subscription. */
record UnaryHandlers(GrpcErrors errors) {

    /** A handler that returns {@code ifEmpty} if the result is empty. */
    <Q, A> ServerCallHandler<Q, A> of(Function<Q, Mono<A>> method, A ifEmpty) {
        return of(request -> method.apply(request).defaultIfEmpty(ifEmpty));
    }

    /** A handler for a method whose result is never empty. */
    <Q, A> ServerCallHandler<Q, A> of(Function<Q, Mono<A>> method) {
        return ServerCalls.asyncUnaryCall((request, observer) -> {
            ServerCallStreamObserver<A> caller = (ServerCallStreamObserver<A>) observer;
            Disposable.Swap work = Disposables.swap();
            caller.setOnCancelHandler(work::dispose);
            Mono<A> response =
                    Mono.defer(() -> method.apply(request)).contextWrite(TracingInterceptor.reactorContext());
            // The end of a call cancels those made in its context, but an application in this process may go on.
            Context.ROOT.run(() -> work.update(response.subscribe(
                    result -> {
                        caller.onNext(result);
                        caller.onCompleted();
                    },
                    error -> caller.onError(errors.of(error)))));
        });
    }
}
