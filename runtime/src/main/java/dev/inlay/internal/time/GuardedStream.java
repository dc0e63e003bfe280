package dev.inlay.internal.time;

import org.reactivestreams.Subscription;
import reactor.core.CoreSubscriber;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxOperator;
import reactor.util.context.Context;

/** Runs the subscription, requests and signals of a stream under the guard that its context has. */
final class GuardedStream<T> extends FluxOperator<T, T> {

    GuardedStream(Flux<? extends T> source) {
        super(source);
    }

    @Override
    public void subscribe(CoreSubscriber<? super T> reader) {
        FatalErrorGuard<?> guard = FatalErrorGuard.of(reader.currentContext());
        if (guard == null) {
            source.subscribe(reader);
        } else {
            guard.run(() -> source.subscribe(new Relay<T>(reader, guard)));
        }
    }

    private record Relay<T>(CoreSubscriber<? super T> reader, FatalErrorGuard<?> guard) implements CoreSubscriber<T> {

        @Override
        public Context currentContext() {
            return reader.currentContext();
        }

        @Override
        public void onSubscribe(Subscription upstream) {
            reader.onSubscribe(new Subscription() {
                @Override
                public void request(long count) {
                    guard.run(() -> upstream.request(count));
                }

                @Override
                public void cancel() {
                    upstream.cancel();
                }
            });
        }

        @Override
        public void onNext(T value) {
            guard.run(() -> reader.onNext(value));
        }

        @Override
        public void onError(Throwable error) {
            guard.run(() -> reader.onError(FatalErrorException.wrap(error)));
        }

        @Override
        public void onComplete() {
            guard.run(reader::onComplete);
        }
    }
}
