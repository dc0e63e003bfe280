package dev.inlay.internal.network.api.grpc;

import io.grpc.ServerCallHandler;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;

/**
 * A call with a stream in each direction. A request is read only when the method demands it, and a response is demanded only when the
 * connection can take it, so a caller that does not read cannot fill the memory.
 */
final class FlowControlledCall<Q, A> implements StreamObserver<Q> {

    private final ServerCallStreamObserver<A> caller;
    private final GrpcErrors errors;
    private final Disposable.Swap sender = Disposables.swap();
    private @Nullable FluxSink<Q> requests;

    private FlowControlledCall(ServerCallStreamObserver<A> caller, GrpcErrors errors) {
        this.caller = caller;
        this.errors = errors;
    }

    /** @param method must subscribe to the requests once, when it is subscribed to */
    static <Q, A> ServerCallHandler<Q, A> handler(GrpcErrors errors, Function<Flux<Q>, Flux<A>> method) {
        return ServerCalls.asyncBidiStreamingCall(caller -> {
            FlowControlledCall<Q, A> call = new FlowControlledCall<>((ServerCallStreamObserver<A>) caller, errors);
            call.start(method);
            return call;
        });
    }

    private void start(Function<Flux<Q>, Flux<A>> method) {
        caller.disableAutoRequest();
        // ParsingHandler closes the call for a malformed message.
        caller.setOnCloseHandler(sender::dispose);
        Flux<A> responses = method.apply(Flux.create(sink -> {
            requests = sink;
            sink.onRequest(count -> caller.request((int) Math.min(count, Integer.MAX_VALUE)));
        }));
        sender.update(ResponseStream.send(responses, caller, errors));
    }

    @Override
    public void onNext(Q request) {
        Objects.requireNonNull(requests).next(request);
    }

    @Override
    public void onCompleted() {
        Objects.requireNonNull(requests).complete();
    }

    @Override
    public void onError(Throwable cancelled) {
        sender.dispose();
    }
}
