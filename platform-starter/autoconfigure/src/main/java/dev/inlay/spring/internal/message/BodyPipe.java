package dev.inlay.spring.internal.message;

import java.nio.ByteBuffer;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DataBufferUtils;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Connects the writer of a body to its reader. The writer gets a {@code Mono} that completes when the body has been
 * written, the reader gets the body as a stream. Demand and cancellation of the reader are passed to the writer's
 * publisher, which runs in the Reactor context of the writer. If the writer cancels, the reader's stream fails.
 */
public final class BodyPipe {

    private BodyPipe() {}

    /**
     * Passes the body to the reader when the returned {@code Mono} is subscribed to.
     *
     * @param body the body that the writer produces
     * @param reader receives the stream, which supports one subscriber
     * @param onReaderCancel called if the reader cancels before the end of the body
     * @return completes when the body has been read completely or the reader has cancelled; fails if the body fails
     */
    public static Mono<Void> connect(
            Flux<? extends DataBuffer> body, Consumer<Flux<ByteBuffer>> reader, Runnable onReaderCancel) {
        return Mono.create(written -> {
            Sinks.Empty<ByteBuffer> cancelled = Sinks.empty();
            written.onCancel(() -> cancelled.tryEmitError(
                    new CancellationException("the writer cancelled before the end of the body")));
            reader.accept(body.contextWrite(written.contextView())
                    .doOnDiscard(DataBuffer.class, DataBufferUtils::release)
                    .map(DataBuffers::toByteBuffer)
                    .filter(ByteBuffer::hasRemaining)
                    .doOnComplete(written::success)
                    .doOnError(written::error)
                    .takeUntilOther(cancelled.asMono())
                    .doOnCancel(() -> {
                        onReaderCancel.run();
                        written.success();
                    }));
        });
    }
}
