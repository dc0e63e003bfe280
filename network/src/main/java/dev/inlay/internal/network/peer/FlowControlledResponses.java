package dev.inlay.internal.network.peer;

import io.grpc.Context;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.reactivestreams.Subscription;
import reactor.core.Disposable;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;

/** Sends the responses of a server stream. It requests one only when the connection can take it, since gRPC buffers without limit. */
public final class FlowControlledResponses<A> extends BaseSubscriber<A> {

    private final ServerCallStreamObserver<A> caller;
    private final UnaryOperator<Throwable> errors;
    private final AtomicBoolean isIdle = new AtomicBoolean();

    private FlowControlledResponses(ServerCallStreamObserver<A> caller, UnaryOperator<Throwable> errors) {
        this.caller = caller;
        this.errors = errors;
    }

    /**
     * Must be called by the handler of the call, before that returns.
     *
     * @param errors gives a failure its status
     */
    public static <A> Disposable send(Flux<A> responses, StreamObserver<A> observer, UnaryOperator<Throwable> errors) {
        ServerCallStreamObserver<A> caller = (ServerCallStreamObserver<A>) observer;
        FlowControlledResponses<A> stream = new FlowControlledResponses<>(caller, errors);
        caller.setOnCancelHandler(stream::dispose);
        caller.setOnReadyHandler(stream::requestIfReady);
        Context.ROOT.run(() -> responses.subscribe(stream));
        return stream;
    }

    /** The first response is requested at once, so that a caller who never reads still gets a timeout. */
    @Override
    protected void hookOnSubscribe(Subscription subscription) {
        request(1);
    }

    @Override
    protected void hookOnNext(A response) {
        caller.onNext(response);
        isIdle.set(true);
        requestIfReady();
    }

    private void requestIfReady() {
        if (caller.isReady() && isIdle.getAndSet(false)) {
            request(1);
        }
    }

    @Override
    protected void hookOnComplete() {
        caller.onCompleted();
    }

    @Override
    protected void hookOnError(Throwable error) {
        caller.onError(errors.apply(error));
    }
}
