package dev.inlay.internal.network.api.grpc;

import dev.inlay.internal.network.peer.FlowControlledResponses;
import io.grpc.stub.StreamObserver;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;

/** Sends the responses of a server stream of the API, in the trace of its call. */
final class ResponseStream {

    private ResponseStream() {}

    /** Must be called by the handler of the call, before that returns. */
    static <A> Disposable send(Flux<A> responses, StreamObserver<A> observer, GrpcErrors errors) {
        return FlowControlledResponses.send(
                responses.contextWrite(TracingInterceptor.reactorContext()), observer, errors::of);
    }
}
