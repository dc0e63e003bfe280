package dev.inlay.internal.network.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Netty's warning about a write to a cancelled stream is dropped, and no other. */
class CancellationLogFilterTests extends StreamReuseFixture {

    @Test
    void theCancellationOfALargeResponseIsNoWarning() {
        startWithAnIdleStream();
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        Flux<ByteBuffer> endless = Flux.generate(sink -> sink.next(ByteBuffer.allocate(1 << 20)));
        script = request -> Mono.just(ok(MessageBody.stream(endless.doOnCancel(() -> cancelled.complete(true)))));
        Logger log = Logger.getLogger("io.grpc.netty.NettyServerHandler");
        ByteArrayOutputStream warnings = new ByteArrayOutputStream();
        StreamHandler handler = new StreamHandler(warnings, new SimpleFormatter());
        log.addHandler(handler);
        cleanUp.add(() -> log.removeHandler(handler));

        InvokeResponse response = Objects.requireNonNull(caller.call(post("")).block(LIMIT));
        response.body().release();

        assertThat(cancelled).succeedsWithin(LIMIT);
        handler.flush();
        assertThat(warnings.toString(UTF_8)).isEmpty();
        assertThat(log.getFilter().isLoggable(warning(Http2Error.STREAM_CLOSED)))
                .isFalse();
        assertThat(log.getFilter().isLoggable(warning(Http2Error.PROTOCOL_ERROR)))
                .isTrue();
    }

    private static LogRecord warning(Http2Error error) {
        LogRecord record = new LogRecord(Level.WARNING, "Stream Error");
        record.setThrown(Http2Exception.streamError(3, error, "a stream has failed"));
        return record;
    }
}
