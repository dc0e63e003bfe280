package dev.inlay.component.pluggable.internal;

import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.binding.BindingEvent;
import dev.inlay.binding.InputBinding;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.protocol.components.v1.AckResponseError;
import dev.inlay.protocol.components.v1.InputBindingGrpc;
import dev.inlay.protocol.components.v1.ReadRequest;
import dev.inlay.protocol.components.v1.ReadResponse;
import io.grpc.Channel;
import java.time.Duration;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;

/**
 * The events of an input binding. As Dapr does, it handles several at a time, and rejects those that arrive during a stop: the
 * protocol has no way to ask the process for a pause.
 */
final class BindingStream {

    private static final int CONCURRENCY = 16;

    /** Dapr's time for the process to react to the last acknowledgement of a stop. */
    private static final Duration LINGER = Duration.ofMillis(400);

    private final AcknowledgedStream<ReadRequest, ReadResponse> stream;
    private final InputBinding.Handler handler;
    private final Scheduler scheduler;
    private final Sinks.Empty<Void> idle = Sinks.empty();
    private boolean isStopping;
    private int inProgress;

    BindingStream(Channel channel, InputBinding.Handler handler, Scheduler scheduler) {
        this.stream = new AcknowledgedStream<>(channel, InputBindingGrpc.getReadMethod(), scheduler);
        this.handler = handler;
        this.scheduler = scheduler;
    }

    /** To be subscribed to once. */
    Mono<Void> read(Mono<Void> stop) {
        return stream.messages(null, stop.then(Mono.defer(this::drain)))
                .flatMap(this::handle, CONCURRENCY)
                .then()
                .doFinally(end -> stream.close());
    }

    private synchronized Mono<Void> drain() {
        isStopping = true;
        return inProgress == 0
                ? Mono.empty()
                : idle.asMono().then(Mono.delay(LINGER, scheduler)).then();
    }

    private synchronized boolean begin() {
        if (!isStopping) {
            inProgress++;
        }
        return !isStopping;
    }

    private synchronized void end() {
        if (--inProgress == 0 && isStopping) {
            idle.tryEmitEmpty();
        }
    }

    private Mono<Void> handle(ReadResponse event) {
        ReadRequest.Builder acknowledgement = ReadRequest.newBuilder().setMessageId(event.getMessageId());
        if (!begin()) {
            stream.send(acknowledgement
                    .setResponseError(error("input binding is closed"))
                    .build());
            return Mono.empty();
        }
        return Mono.defer(() -> handler.handle(new BindingEvent(event.getData().toByteArray(), event.getMetadataMap())))
                .doOnNext(response -> acknowledgement.setResponseData(UnsafeByteOperations.unsafeWrap(response)))
                .doOnError(failure -> acknowledgement.setResponseError(error(ErrorMessages.of(failure))))
                .onErrorComplete()
                .then(Mono.fromRunnable(() -> {
                    stream.send(acknowledgement.build());
                    end();
                }));
    }

    private static AckResponseError error(String message) {
        return AckResponseError.newBuilder().setMessage(message).build();
    }
}
