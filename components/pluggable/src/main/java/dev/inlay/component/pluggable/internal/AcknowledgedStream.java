package dev.inlay.component.pluggable.internal;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.FluxSink;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/**
 * A call with a stream of messages from the process, and a stream of acknowledgements to it. Thread-safe.
 *
 * @param <Q> what is sent
 * @param <A> the messages
 */
final class AcknowledgedStream<Q, A> {

    /** How long the process may take to read the last acknowledgements. */
    private static final long CLOSE_LIMIT_SECONDS = 1;

    private final ClientCall<Q, A> call;
    private final Scheduler scheduler;
    private boolean isClosed;

    AcknowledgedStream(Channel channel, MethodDescriptor<Q, A> method, Scheduler scheduler) {
        this.call = channel.newCall(method, CallOptions.DEFAULT);
        this.scheduler = scheduler;
    }

    /**
     * Starts the call. Ends with the stop, or when the process or the connection ends the stream.
     *
     * @param first is sent at the start; null for nothing
     */
    Flux<A> messages(@Nullable Q first, Mono<Void> stop) {
        return Flux.create(sink -> {
            call.start(new Listener<>(sink), new Metadata());
            if (first != null) {
                send(first);
            }
            sink.onRequest(count -> call.request((int) Math.min(count, Integer.MAX_VALUE)));
            sink.onDispose(stop.subscribe(done -> {}, sink::error, sink::complete));
        });
    }

    /** Synchronized because a gRPC call must not be used by two threads at a time. */
    synchronized void send(Q request) {
        if (!isClosed) {
            call.sendMessage(request);
        }
    }

    /** Cancelling the call at once would discard acknowledgements that are on their way. */
    synchronized void close() {
        if (!isClosed) {
            isClosed = true;
            call.halfClose();
            scheduler.schedule(() -> call.cancel("unsubscribed", null), CLOSE_LIMIT_SECONDS, TimeUnit.SECONDS);
        }
    }

    private static final class Listener<A> extends ClientCall.Listener<A> {

        private final FluxSink<A> sink;

        Listener(FluxSink<A> sink) {
            this.sink = sink;
        }

        @Override
        public void onMessage(A message) {
            sink.next(message);
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            if (status.isOk()) {
                sink.complete();
            } else {
                sink.error(status.asRuntimeException(trailers));
            }
        }
    }
}
