package dev.inlay.internal.network.grpc;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.MethodDescriptor;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.StreamObserver;
import org.jspecify.annotations.Nullable;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.publisher.MonoSink;

/** Makes gRPC calls whose responses are Reactor publishers. */
public final class ReactiveCalls {

    private ReactiveCalls() {}

    /**
     * A unary call. It is made for each subscriber, and cancelled with the subscription. Fails with an
     * {@link io.grpc.StatusRuntimeException}.
     */
    public static <Q, A> Mono<A> unary(Channel channel, MethodDescriptor<Q, A> method, Q request) {
        return unary(channel, method, request, CallOptions.DEFAULT);
    }

    /** The same with options, for example to wait for a connection. */
    public static <Q, A> Mono<A> unary(Channel channel, MethodDescriptor<Q, A> method, Q request, CallOptions options) {
        return Mono.create(sink -> {
            ClientCall<Q, A> call = channel.newCall(method, options);
            sink.onCancel(() -> call.cancel("the caller has cancelled", null));
            ClientCalls.asyncUnaryCall(call, request, new UnaryResponse<>(sink));
        });
    }

    /**
     * A call with a stream in both directions. It is made for each subscriber, and cancelled with the subscription. Fails
     * with an {@link io.grpc.StatusRuntimeException}.
     *
     * @param requests the messages to send. Their end ends the sending direction only
     */
    public static <Q, A> Flux<A> bidirectional(Channel channel, MethodDescriptor<Q, A> method, Flux<Q> requests) {
        return Flux.create(sink -> {
            ClientCall<Q, A> call = channel.newCall(method, CallOptions.DEFAULT);
            StreamObserver<Q> sent = ClientCalls.asyncBidiStreamingCall(call, new StreamForwarder<>(sink));
            Disposable sending = requests.subscribe(sent::onNext, sent::onError, sent::onCompleted);
            sink.onDispose(() -> {
                sending.dispose();
                call.cancel("no longer subscribed", null);
            });
        });
    }

    /**
     * A call with a stream of responses. It is made for each subscriber, and cancelled with the subscription. Fails with an
     * {@link io.grpc.StatusRuntimeException}.
     */
    public static <Q, A> Flux<A> stream(Channel channel, MethodDescriptor<Q, A> method, Q request) {
        return stream(channel, method, request, CallOptions.DEFAULT);
    }

    /** The same with options, for example to limit the size of a response. */
    public static <Q, A> Flux<A> stream(
            Channel channel, MethodDescriptor<Q, A> method, Q request, CallOptions options) {
        return Flux.create(sink -> {
            ClientCall<Q, A> call = channel.newCall(method, options);
            sink.onCancel(() -> call.cancel("no longer subscribed", null));
            ClientCalls.asyncServerStreamingCall(call, request, new StreamForwarder<>(sink));
        });
    }

    /** Forwards the messages of a stream. */
    private record StreamForwarder<A>(FluxSink<A> sink) implements StreamObserver<A> {

        @Override
        public void onNext(A response) {
            sink.next(response);
        }

        @Override
        public void onError(Throwable failure) {
            sink.error(failure);
        }

        @Override
        public void onCompleted() {
            sink.complete();
        }
    }

    /** Emits the response only with the status: a call may fail after its response has arrived. */
    private static final class UnaryResponse<A> implements StreamObserver<A> {

        private final MonoSink<A> sink;
        private @Nullable A response;

        UnaryResponse(MonoSink<A> sink) {
            this.sink = sink;
        }

        @Override
        public void onNext(A message) {
            response = message;
        }

        @Override
        public void onError(Throwable failure) {
            sink.error(failure);
        }

        @Override
        public void onCompleted() {
            sink.success(response);
        }
    }
}
