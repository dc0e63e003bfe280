package dev.inlay.internal.network.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.Reservation;
import dev.inlay.internal.peer.RequestEnvelope;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.PeerException;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import io.grpc.ClientCall;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Reused streams keep the limits of streams and memory. */
class StreamReuseLimitTests extends StreamReuseFixture {

    @Test
    void noCallWaitsForAnotherAndThePoolHasALimit() {
        startWithAnIdleStream();
        int count = 2 * CallerStreams.MAX_STREAMS;
        Sinks.Empty<Void> gate = Sinks.empty();
        script = request -> gate.asMono().thenReturn(ok(request.body()));
        List<String> texts = IntStream.range(0, count).mapToObj(String::valueOf).toList();
        CompletableFuture<List<String>> responses = Flux.fromIterable(texts)
                .flatMapSequential(text -> text(caller.call(post(text))))
                .collectList()
                .toFuture();
        awaitThat(() -> executed.size() == count);
        gate.tryEmitEmpty().orThrow();

        assertThat(responses).succeedsWithin(LIMIT).isEqualTo(texts);
        assertThat(caller.reusedStreams).hasValue(CallerStreams.MAX_STREAMS);
    }

    @Test
    void aResponseKeepsThePaceOfItsReaderAndOutlastsTheAgeOfItsStream() {
        startWithAnIdleStream();
        // Each of these requests more frames than it gets.
        script = request -> Mono.just(ok(MessageBody.stream(request.body().stream())));
        IntStream.range(0, 100).forEach(i -> onReusedStream(post("short")));
        AtomicInteger produced = new AtomicInteger();
        int parts = 400;
        script = request -> Mono.just(ok(MessageBody.stream(Flux.range(0, parts)
                .doOnNext(part -> produced.incrementAndGet())
                .map(part -> ByteBuffer.allocate(ChunkSender.CHUNK)))));
        AtomicInteger read = new AtomicInteger();
        AtomicInteger largestLead = new AtomicInteger();

        InvokeResponse response = Objects.requireNonNull(caller.call(post("")).block(LIMIT));
        clock.advanceTimeBy(CalleeStream.MAX_AGE);
        response.body().stream()
                .concatMap(part -> Mono.delay(Duration.ofMillis(1)), 0)
                .doOnNext(part -> largestLead.accumulateAndGet(produced.get() - read.incrementAndGet(), Math::max))
                .blockLast(LIMIT);

        assertThat(caller.ownStreams).hasValue(2);
        assertThat(read).hasValue(parts);
        // The window of HTTP/2 grows to at most 8 MiB.
        assertThat(largestLead).hasValueLessThan(parts / 2);
    }

    @Test
    void aCallerThatReadsNoResponsesCannotFillTheMemory() {
        start();
        script = request -> Mono.just(ok(MessageBody.of(new byte[ChunkSender.CHUNK])));
        ClientCall<InternalInvokeRequestStream, InternalInvokeResponseStream> stream = openWithoutAnOffer();
        InternalInvokeRequestStream request = InternalInvokeRequestStream.newBuilder()
                .setRequest(RequestEnvelope.withoutData(post("")))
                .build();
        IntStream.range(0, 1000).forEach(i -> stream.sendMessage(request));
        awaitThat(() -> !executed.isEmpty());

        // It follows the requests on their connection.
        text(caller.call(post(""))).block(LIMIT);

        assertThat(executed).hasSizeLessThan(200);
    }

    @Test
    void eachRequestCountsInTheMemoryBudgetUntilItsResponse() {
        startWithAnIdleStream();
        long idle = MemoryBudget.PROCESS.used();
        int size = ChunkSender.CHUNK;
        List<Long> used = new CopyOnWriteArrayList<>();
        script = request -> Mono.just(ok(MessageBody.empty())).doFirst(() -> used.add(MemoryBudget.PROCESS.used()));
        onReusedStream(post("x".repeat(size)));
        assertThat(used.get(0)).isGreaterThan(idle + size / 2);
        assertThat(MemoryBudget.PROCESS.used()).isLessThan(idle + size / 2);

        Reservation others = MemoryBudget.PROCESS.reservation();
        others.force(MemoryBudget.PROCESS.limit());
        try {
            assertThatExceptionOfType(PeerException.class)
                    .isThrownBy(() -> echo("refused"))
                    .withMessageContainingAll("ResourceExhausted", "overloaded");
        } finally {
            others.release();
        }

        assertThat(executed).hasSize(1);
        assertThat(caller.ownStreams).hasValue(2);
        awaitThat(() -> hasCalleeCounted("ResourceExhausted"));
    }
}
