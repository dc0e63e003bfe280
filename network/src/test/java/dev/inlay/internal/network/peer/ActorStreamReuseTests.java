package dev.inlay.internal.network.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.codec.JsonCodec;
import dev.inlay.error.ErrorCode;
import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.peer.ActorStatusException;
import dev.inlay.internal.peer.RequestEnvelope;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.peer.PeerException;
import dev.inlay.protocol.internal.peer.Actor;
import dev.inlay.protocol.internal.peer.InternalInvokeRequest;
import dev.inlay.protocol.internal.peer.InternalInvokeResponse;
import dev.inlay.protocol.internal.peer.Reminder;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ConnectivityState;
import io.grpc.Context;
import io.grpc.Metadata;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/** A call of an actor on a reused stream behaves as one with a stream of its own. */
class ActorStreamReuseTests extends StreamReuseFixture {

    private String actorType = "Cart";

    private InternalInvokeRequest envelope(InvokeRequest request) {
        return RequestEnvelope.withData(request, request.body().bufferedBytes()).toBuilder()
                .setActor(Actor.newBuilder().setActorType(actorType).setActorId("42"))
                .build();
    }

    private Mono<InvokeResponse> send(InternalInvokeRequest envelope) {
        return UnaryCall.of(caller.channel, StreamReuse.ACTOR_CALLS.carried(), envelope, JsonCodec.standard());
    }

    @Override
    Mono<InvokeResponse> call(InvokeRequest request) {
        return send(envelope(request));
    }

    private void remind(String name) {
        Reminder reminder =
                Reminder.newBuilder().setActorType(actorType).setName(name).build();
        ReactiveCalls.unary(caller.channel, StreamReuse.REMINDERS.carried(), reminder, CallerStreams.ONE_FRAME)
                .block(LIMIT);
    }

    private List<String> executedBodies() {
        return executed.stream()
                .map(request -> new String(request.body().bufferedBytes(), UTF_8))
                .toList();
    }

    @Test
    void eachKindOfCallHasItsStreamAndCountsUnderDaprsMethod() {
        startWithAnIdleStream();
        for (int i = 0; i < 2; i++) {
            remind("expire");
            text(caller.call(post("0"))).block(LIMIT);
        }
        awaitThat(() -> caller.readyFrames.get() == 3);

        echo("2");
        remind("expire");
        onReusedStream(post("0"));

        assertThat(caller.ownStreams).hasValue(6);
        assertThat(actors.called).hasSize(3).containsOnly("Cart/42");
        awaitThat(() -> metrics.size() == 18);
        assertThat(metrics).allMatch(line -> Collections.frequency(metrics, line) == 3);
    }

    @Test
    void eachCallAndReminderHasTheIdentityOfTheCertificate() throws Exception {
        TestIdentity own = TestIdentity.create();
        TestIdentity web = TestIdentity.create("spiffe://public/ns/shops/web");
        calleeKeys = own.trusting(web);
        callerKeys = web.trusting(own);
        startWithAnIdleStream();

        call(post("").withHeader("dapr-caller-app-id", "admin").withHeader("traceparent", "trace"))
                .block(LIMIT);
        remind("a");
        remind("b");
        awaitThat(() -> caller.readyFrames.get() == 2);
        remind("c");
        remind("d");

        assertThat(caller.ownStreams).hasValue(4);
        assertThat(executed.get(0).headers().all("dapr-caller-app-id")).containsExactly("web");
        assertThat(executed.get(0).headers().all("traceparent")).containsExactly("trace");
        assertThat(actors.reminded).containsExactly("a by web", "b by web", "c by web", "d by web");
    }

    @Test
    void aWorkflowDoesNotBelieveACallerWithoutACertificate() {
        actorType = "dapr.internal.shops.callee.workflow";
        startWithAnIdleStream();

        call(post("").withHeader("dapr-caller-app-id", "admin")).block(LIMIT);

        assertThat(caller.ownStreams).hasValue(2);
        assertThat(executed.get(0).headers().all("dapr-caller-app-id")).isEmpty();
    }

    @Test
    void aFailureHasTheSameCodeAndTextOnBothKindsOfStream() {
        startWithAnIdleStream();
        script = request -> Mono.error(new IllegalStateException(new ActorStatusException(
                ErrorCode.GrpcStatus.PERMISSION_DENIED, new IllegalStateException("not yours"))));

        for (int own = 2; own <= 3; own++) {
            assertThat(failureOf(call(post("")).toFuture()))
                    .hasMessage("rpc error: code = PermissionDenied desc = not yours");
            assertThat(caller.ownStreams).hasValue(own);
        }
        assertThat(executed).hasSize(2);
    }

    @Test
    void aRequestWithoutAnActorIsRejected() {
        startWithAnIdleStream();

        assertThat(failureOf(send(envelope(post("")).toBuilder().clearActor().build())
                        .toFuture()))
                .hasMessageEndingWith("InvalidArgument desc = the request has no message or no actor");
        assertThat(caller.ownStreams).hasValue(2);
        assertThat(executed).isEmpty();
    }

    @Test
    void aCalleeThatKnowsOnlyDaprsProtocolGetsNothingElse() {
        startWithoutReuse();

        assertThatNoStreamIsOpened();
    }

    private void assertThatNoStreamIsOpened() {
        for (int i = 0; i < 4; i++) {
            echo("order");
            remind("expire");
        }
        assertThat(caller.reusedStreams).hasValue(0);
    }

    @Test
    void aLargeRequestAndOneWithADeadlineHaveStreamsOfTheirOwn() {
        startWithAnIdleStream();

        echo("x".repeat(ChunkSender.CHUNK));
        try (Context.CancellableContext limited = Context.current().withDeadlineAfter(1, TimeUnit.HOURS, caller.loop)) {
            limited.run(() -> echo("limited"));
        }

        assertThat(caller.ownStreams).hasValue(4);
    }

    @Test
    void aLargeResponseCountsInTheMemoryBudgetWhileItIsNotRead() {
        start();
        // The window of HTTP/2 grows to at most 8 MiB.
        int size = 10 << 20;
        long threshold = MemoryBudget.PROCESS.used() + size / 2;
        script = request -> Mono.just(ok(MessageBody.of(new byte[size])));
        ClientCall<InternalInvokeRequest, InternalInvokeResponse> stream =
                caller.channel.newCall(StreamReuse.ACTOR_CALLS.method(), CallOptions.DEFAULT);
        stream.start(new ClientCall.Listener<>() {}, new Metadata());

        stream.sendMessage(envelope(post("")));
        awaitThat(() -> MemoryBudget.PROCESS.used() > threshold);

        stream.cancel("not needed", null);
        awaitThat(() -> caller.closedStreams.get() == 1 && MemoryBudget.PROCESS.used() < threshold);
    }

    @Test
    void aLargeResponseArrivesWhole() {
        startWithAnIdleStream();
        String large = "x".repeat(2 * ChunkSender.CHUNK);
        script = request -> Mono.just(ok(post(large).body()));

        assertThat(text(call(post(""))).repeat(1).collectList().block(LIMIT)).containsExactly(large, large);
        assertThat(caller.ownStreams).hasValue(3);
        assertThat(executed).hasSize(2);
    }

    @Test
    void aCallWhoseResponseIsTooLargeIsNotRepeated() {
        startWithAnIdleStream();
        script = request -> Mono.just(ok(MessageBody.of(new byte[5 << 20])));

        assertThat(failureOf(call(post("")).toFuture()))
                .hasMessageContaining("ResourceExhausted")
                .matches(failure -> !failure.isRetryable());
        assertThat(caller.ownStreams).hasValue(2);
    }

    @Test
    void aRequestCountsInTheMemoryBudgetOnlyUntilItsResponse() {
        startWithAnIdleStream();
        int size = ChunkSender.CHUNK - 1024;
        long threshold = MemoryBudget.PROCESS.used() + size / 2;
        script = request -> Mono.just(
                ok(post("counted: " + (MemoryBudget.PROCESS.used() > threshold)).body()));

        assertThat(text(call(post("x".repeat(size)))).block(LIMIT)).isEqualTo("counted: true");
        assertThat(MemoryBudget.PROCESS.used()).isLessThan(threshold);
        assertThat(caller.ownStreams).hasValue(2);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCancellationReachesTheCallee(boolean byGrpcContext) throws Exception {
        startWithAnIdleStream();
        CompletableFuture<Boolean> cancelled = new CompletableFuture<>();
        try (Context.CancellableContext context = Context.current().withCancellation()) {
            CompletableFuture<String> call = context.call(
                    () -> callInProgress(Mono.<InvokeResponse>never().doOnCancel(() -> cancelled.complete(true))));

            assertThat(byGrpcContext ? context.cancel(null) : call.cancel(false))
                    .isTrue();

            assertThat(cancelled).succeedsWithin(LIMIT);
        }
        echo("next");
    }

    @Test
    void concurrentCallsArriveInTheirOrderWhenAStreamReachesItsAge() {
        startWithAnIdleStream();

        // While this task runs, the caller cannot learn of the end.
        caller.loop.execute(() -> {
            clock.advanceTimeBy(CalleeStream.MAX_AGE);
            Mono.when(call(post("first")), call(post("second")))
                    .onErrorComplete()
                    .subscribe();
        });

        awaitThat(() -> executed.size() == 2);
        assertThat(executedBodies()).containsExactly("first", "second");
    }

    @Test
    void aShutdownWaitsForTheCallInProgressAndTheNextCallCanBeRetried() {
        startWithAnIdleStream();
        Sinks.One<InvokeResponse> response = Sinks.one();
        CompletableFuture<String> call = callInProgress(response.asMono());
        // It is sent between the response and the end of the stream.
        CompletableFuture<Boolean> isNextExecuted = call.thenCompose(done -> call(post("next"))
                .hasElement()
                .onErrorReturn(ActorStreamReuseTests::isRetryable, false)
                .toFuture());

        CompletableFuture<Void> stopped = server.stop(Duration.ofHours(1)).toFuture();
        response.tryEmitValue(ok(post("done").body())).orThrow();

        assertThat(stopped).succeedsWithin(LIMIT);
        assertThat(call).succeedsWithin(LIMIT).isEqualTo("done");
        assertThat(isNextExecuted)
                .succeedsWithin(LIMIT)
                .isEqualTo(executedBodies().contains("next"));
        assertThat(executedBodies()).doesNotHaveDuplicates();
    }

    private static boolean isRetryable(Throwable error) {
        return error instanceof PeerException known && known.isRetryable();
    }

    @Test
    void aCallThatIsCutOffIsNotRepeatedAndARestartedCalleeGetsNewStreams() {
        startWithAnIdleStream();
        CompletableFuture<String> call = callInProgress(Mono.never());

        server.stop(Duration.ZERO).block(LIMIT);
        assertThat(failureOf(call))
                .hasMessageContaining("may have been executed")
                .matches(failure -> !failure.isRetryable());
        awaitThat(() -> caller.channel.getState(false) == ConnectivityState.IDLE);
        startCallee();
        echo("own");
        awaitThat(() -> caller.readyFrames.get() == 2);
        echo("reused");

        assertThat(executedBodies()).containsExactly("slow", "own", "reused");
        assertThat(caller.ownStreams).hasValue(3);
    }

    @Test
    void underLoadEveryCallIsExecutedOnceWhileStreamsEndAndTheCalleeShutsDown() {
        start();
        script = request -> Mono.just(ok(request.body())).subscribeOn(Schedulers.parallel());
        List<String> answered = new CopyOnWriteArrayList<>();

        CompletableFuture<Void> load = Flux.range(0, 1500)
                .map(String::valueOf)
                .flatMap(
                        number -> text(call(post(number)))
                                .doOnNext(text -> assertThat(text).isEqualTo(number))
                                .doOnNext(answered::add)
                                .onErrorComplete(ActorStreamReuseTests::isRetryable),
                        16)
                .then()
                .toFuture();
        for (int i = 1; i <= 10; i++) {
            int count = 100 * i;
            awaitThat(() -> answered.size() >= count || load.isDone());
            clock.advanceTimeBy(CallerStream.MAX_UNARY_AGE);
        }
        server.stop(Duration.ofHours(1)).block(LIMIT);

        assertThat(load).succeedsWithin(LIMIT);
        assertThat(answered).hasSizeGreaterThanOrEqualTo(1000);
        assertThat(executedBodies().stream().sorted())
                .isEqualTo(answered.stream().sorted().toList());
    }
}
