package dev.inlay.internal.network.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import dev.inlay.peer.PeerException;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import io.grpc.ClientCall;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.resources.LoopResources;

/** The end of a reused stream loses no call, and repeats none. */
class StreamReuseEndTests extends StreamReuseFixture {

    @Test
    void aCancellationReachesTheApplication() {
        startWithAnIdleStream();
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();

        callInProgress(Mono.<InvokeResponse>never().doOnCancel(() -> cancelled.complete(true)))
                .cancel(false);

        assertThat(cancelled).succeedsWithin(LIMIT);
        echo("next");
    }

    @Test
    void aLateCancellationDoesNotEndTheNextCall() {
        startWithAnIdleStream();
        ClientCall<InternalInvokeRequestStream, InternalInvokeResponseStream> first =
                caller.channel.newCall(StreamReuse.INVOCATIONS.carried(), CallerStreams.ONE_FRAME);
        text(Mono.create(sink -> new StreamingCall(first, post("first"), JsonCodec.standard(), sink).start()))
                .block(LIMIT);
        awaitThat(() -> caller.readyFrames.get() == 2);
        executed.clear();
        Sinks.One<InvokeResponse> response = Sinks.one();
        CompletableFuture<String> next = callInProgress(response.asMono());

        first.cancel("too late", null);
        response.tryEmitValue(ok(post("done").body())).orThrow();

        assertThat(next).succeedsWithin(LIMIT).isEqualTo("done");
    }

    @Test
    void aRequestThatCrossesTheEndOfItsStreamIsExecutedOnce() {
        startWithAnIdleStream();
        AtomicReference<CompletableFuture<String>> call = new AtomicReference<>();

        // While this task runs, the caller cannot learn of the end.
        caller.loop.execute(() -> {
            clock.advanceTimeBy(CalleeStream.MAX_AGE);
            call.set(text(caller.call(post("crossing"))).toFuture());
        });

        awaitThat(() -> call.get() != null);
        assertThat(call.get()).succeedsWithin(LIMIT).isEqualTo("crossing");
        assertThat(executed).hasSize(1);
        assertThat(caller.ownStreams).hasValue(3);
    }

    @Test
    void aShutdownEndsIdleStreamsAtOnce() {
        startWithAnIdleStream();

        server.stop(Duration.ofHours(1)).block(LIMIT);

        assertThat(failureOf(caller.call(post("late")).toFuture()).isRetryable())
                .isTrue();
        assertThat(executed).isEmpty();
    }

    @Test
    void aShutdownWaitsForTheCallInProgress() {
        startWithAnIdleStream();
        Sinks.One<InvokeResponse> response = Sinks.one();
        CompletableFuture<String> call = callInProgress(response.asMono());

        CompletableFuture<Void> stopped = server.stop(Duration.ofHours(1)).toFuture();
        response.tryEmitValue(ok(post("done").body())).orThrow();

        assertThat(call).succeedsWithin(LIMIT).isEqualTo("done");
        assertThat(stopped).succeedsWithin(LIMIT);
        assertThat(caller.readyFrames).hasValue(1);
    }

    @Test
    void aCallThatIsCutOffMayHaveBeenExecuted() {
        startWithAnIdleStream();
        CompletableFuture<String> call = callInProgress(Mono.never());

        server.stop(Duration.ZERO).block(LIMIT);

        assertThat(failureOf(call))
                .hasMessageContaining("may have been executed")
                .matches(failure -> !failure.isRetryable());
        assertThat(executed).hasSize(1);
    }

    @Test
    void aClosedConnectionIsNotCalledAShutdown() {
        startWithAnIdleStream();
        CompletableFuture<String> call = callInProgress(Mono.never());

        caller.channel.shutdownNow();

        assertThat(failureOf(call)).hasMessageContaining("the connection was closed; the call may have been executed");
    }

    @Test
    void aRevocationEndsTheStreamsAndRefusesNewOnes() {
        startWithAnIdleStream();

        revocations.tryEmitNext(true).orThrow();

        awaitThat(() -> caller.closedStreams.get() == 1);
        caller.channel.enterIdle();
        openWithoutAnOffer();
        awaitThat(() -> caller.closedStreams.get() == 2);
        assertThat(caller.readyFrames).hasValue(1);

        clock.advanceTimeBy(CalleeStreams.PAUSE);
        echo("0");
        echo("1");
        awaitThat(() -> caller.readyFrames.get() == 2);
    }

    @Test
    void anExceptionInTheCalleeEndsTheCallOnBothSides() {
        access = (identity, operation, verb) -> {
            if (verb.equals("GET")) {
                throw new IllegalStateException("a fault of the runtime");
            }
            return true;
        };
        startWithAnIdleStream();

        assertThat(failureOf(caller.call(withoutBody("GET")).toFuture()).isRetryable())
                .isFalse();
        awaitThat(() -> hasCalleeCounted("Unknown"));
    }

    @Test
    void underLoadEveryPostIsExecutedOnceWhileStreamsEndAndTheCalleeShutsDown() {
        start();
        LoopResources callerLoops = LoopResources.create("transport", 2, true);
        PeerTransport transport = new PeerTransport(callerLoops, callerKeys, MAX_BODY, JsonCodec.standard(), time);
        cleanUp.add(transport::close);
        cleanUp.add(() -> callerLoops.disposeLater(Duration.ZERO, LIMIT).block(LIMIT));
        PeerAddress address = new PeerAddress("127.0.0.1", port);
        List<Integer> answered = new CopyOnWriteArrayList<>();

        CompletableFuture<Void> load = Flux.range(0, 3000)
                .flatMap(
                        number -> text(transport.call(address, CALLEE, post(number.toString())))
                                .doOnNext(text -> assertThat(text).isEqualTo(number.toString()))
                                .doOnNext(text -> answered.add(number))
                                .onErrorComplete(error -> error instanceof PeerException known && known.isRetryable()),
                        16)
                .then()
                .toFuture();
        for (int i = 1; i <= 10; i++) {
            int count = 200 * i;
            awaitThat(() -> answered.size() >= count || load.isDone());
            clock.advanceTimeBy(CalleeStream.MAX_AGE);
        }
        server.stop(Duration.ofHours(1)).block(LIMIT);

        assertThat(load).succeedsWithin(LIMIT);
        assertThat(answered).hasSizeGreaterThanOrEqualTo(2000);
        assertThat(executed.stream()
                        .map(request ->
                                Integer.valueOf(new String(request.body().bufferedBytes(), UTF_8)))
                        .sorted())
                .isEqualTo(answered.stream().sorted().toList());
    }
}
