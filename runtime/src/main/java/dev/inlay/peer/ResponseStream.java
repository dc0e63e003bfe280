package dev.inlay.peer;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.reactivestreams.Subscription;
import reactor.core.publisher.BaseSubscriber;
import reactor.core.publisher.Flux;

/** Sends a stream of responses as fast as the caller reads them. */
final class ResponseStream<T> extends BaseSubscriber<T> {

    private final ServerCallStreamObserver<T> caller;
    private final Function<Throwable, Status> failure;
    private final AtomicBoolean isRequested = new AtomicBoolean();

    private ResponseStream(ServerCallStreamObserver<T> caller, Function<Throwable, Status> failure) {
        this.caller = caller;
        this.failure = failure;
    }

    /** To be called while the call starts. */
    static <T> void send(Flux<T> responses, Function<Throwable, Status> failure, ServerCallStreamObserver<T> caller) {
        ResponseStream<T> stream = new ResponseStream<>(caller, failure);
        caller.setOnCancelHandler(stream::dispose);
        caller.setOnReadyHandler(stream::requestIfReady);
        responses.subscribe(stream);
    }

    private void requestIfReady() {
        if (caller.isReady() && isRequested.compareAndSet(false, true)) {
            request(1);
        }
    }

    @Override
    protected void hookOnSubscribe(Subscription subscription) {
        isRequested.set(true);
        request(1);
    }

    @Override
    protected void hookOnNext(T response) {
        caller.onNext(response);
        isRequested.set(false);
        requestIfReady();
    }

    @Override
    protected void hookOnError(Throwable error) {
        caller.onError(failure.apply(error).asRuntimeException());
    }

    @Override
    protected void hookOnComplete() {
        caller.onCompleted();
    }
}
