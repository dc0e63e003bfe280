package dev.inlay.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.with;

import dev.inlay.access.AccessControl;
import dev.inlay.app.AppChannel;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.memory.MemoryBudget;
import dev.inlay.internal.memory.Reservation;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.internal.RevocableCredentials;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import dev.inlay.telemetry.GrpcCallListener;
import dev.inlay.telemetry.Telemetry;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import java.io.ByteArrayOutputStream;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.resources.LoopResources;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A call on a reused stream behaves as one with a stream of its own. Time stands still, so a caller is busy from its second call on. */
class StreamReuseTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final int MAX_BODY = 16 << 20;
    private static final AppIdentity CALLEE = new AppIdentity("callee", "shops");
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final LoopResources loops = LoopResources.create("callee", 1, true);
    private final Sinks.Many<Boolean> revocations = Sinks.many().multicast().directBestEffort();
    private final List<InvokeRequest> executed = new CopyOnWriteArrayList<>();
    private final List<String> metrics = new CopyOnWriteArrayList<>();
    private final List<Runnable> cleanUp = new ArrayList<>();

    private volatile AppChannel script = request -> Mono.just(ok(request.body()));
    private PeerCredentials calleeKeys = PeerCredentials.plaintext();
    private PeerCredentials callerKeys = PeerCredentials.plaintext();
    private AccessControl access = AccessControl.none();
    private PeerServer server;
    private int port;
    private ReusingCaller caller;

    @AfterEach
    void close() {
        cleanUp.forEach(Runnable::run);
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(5)).block(LIMIT);
    }

    private Mono<InvokeResponse> execute(InvokeRequest request) {
        executed.add(request);
        return script.invoke(request);
    }

    private GrpcCallListener recording(String side) {
        return (method, status, received, sent, nanos) ->
                metrics.add(side + " " + method + " " + status + " " + received + " " + sent);
    }

    private void start() {
        Telemetry telemetry = new Telemetry() {
            @Override
            public GrpcCallListener serverCallListener() {
                return recording("callee");
            }
        };
        PeerCredentials keys = new RevocableCredentials(calleeKeys, revocations.asFlux());
        server = new PeerServer(
                CALLEE, ANY_PORT, () -> this::execute, loops, keys, MAX_BODY, access, telemetry, time, null);
        port = Objects.requireNonNull(server.start().block(LIMIT));
        connect();
        cleanUp.add(() -> server.stop(Duration.ZERO).block(LIMIT));
    }

    /** A server with only Dapr's service. */
    private void startWithoutReuse(ServerInterceptor... interceptors) {
        ServiceInvocationService service = new ServiceInvocationService(application(), null, MAX_BODY);
        GrpcServer plain = new GrpcServer(
                "the callee",
                ANY_PORT,
                calleeKeys.forServer(),
                loops,
                MAX_BODY,
                GrpcCallListener.NONE,
                time,
                builder -> builder.addService(ServerInterceptors.intercept(service, interceptors)));
        port = ((InetSocketAddress) Objects.requireNonNull(plain.start().block(LIMIT))).getPort();
        connect();
        cleanUp.add(() -> plain.stop(Duration.ZERO).block(LIMIT));
    }

    private LocalApplication application() {
        return new LocalApplication(CALLEE, () -> this::execute, access, Telemetry.none());
    }

    private void connect() {
        caller = new ReusingCaller(port, callerKeys.forClient(CALLEE), recording("caller"), time);
        cleanUp.add(caller::close);
    }

    /** Afterwards the caller has one idle stream, and has had two of its own. */
    private void startWithAnIdleStream() {
        start();
        echo("0");
        echo("1");
        awaitThat(() -> caller.readyFrames.get() == 1);
        executed.clear();
    }

    private static void awaitThat(Callable<Boolean> condition) {
        with().pollInterval(Duration.ofMillis(1)).await().atMost(LIMIT).until(condition);
    }

    private static InvokeResponse ok(MessageBody body) {
        return new InvokeResponse(200, MessageHeaders.empty(), body);
    }

    private static InvokeRequest post(String text) {
        return new InvokeRequest("callee", "POST", "orders").withBody(MessageBody.of(text.getBytes(UTF_8)));
    }

    private static InvokeRequest withoutBody(String verb) {
        return new InvokeRequest("callee", verb, "orders").withHeader("accept", "text/plain");
    }

    private static Mono<String> text(Mono<InvokeResponse> call) {
        return call.flatMap(response -> response.body().toBytes(MAX_BODY)).map(bytes -> new String(bytes, UTF_8));
    }

    private void echo(String text) {
        assertThat(text(caller.call(post(text))).block(LIMIT)).isEqualTo(text);
    }

    /** Also waits until the stream is idle again. */
    private String onReusedStream(InvokeRequest request) {
        int ready = caller.readyFrames.get();
        int own = caller.ownStreams.get();
        String text = text(caller.call(request)).block(LIMIT);
        awaitThat(() -> caller.readyFrames.get() > ready);
        assertThat(caller.ownStreams).hasValue(own);
        return text;
    }

    /** Starts a call to which the test responds. */
    private CompletableFuture<String> callInProgress(Mono<InvokeResponse> response) {
        script = request -> response;
        CompletableFuture<String> call = text(caller.call(post("slow"))).toFuture();
        awaitThat(() -> executed.size() == 1);
        assertThat(caller.ownStreams).hasValue(2);
        script = request -> Mono.just(ok(request.body()));
        return call;
    }

    private static PeerException failureOf(CompletableFuture<?> call) {
        return (PeerException) assertThat(call)
                .failsWithin(LIMIT)
                .withThrowableOfType(ExecutionException.class)
                .actual()
                .getCause();
    }

    @Test
    void oneStreamCarriesCallsOfEveryShapeInTurn() {
        startWithAnIdleStream();

        assertThat(onReusedStream(post("an order"))).isEqualTo("an order");
        assertThat(onReusedStream(post("x".repeat(ChunkSender.CHUNK)))).hasSize(ChunkSender.CHUNK);
        assertThat(onReusedStream(withoutBody("GET"))).isEmpty();
        script = request -> Mono.just(ok(MessageBody.stream(Flux.empty(), 5)));
        assertThat(onReusedStream(withoutBody("HEAD"))).isEmpty();
        script = request ->
                Mono.just(ok(MessageBody.stream(Flux.just("a", "", "b").map(UTF_8::encode))));
        assertThat(onReusedStream(post(""))).isEqualTo("ab");

        assertThat(caller.reusedStreams).hasValue(1);
    }

    @Test
    void metricsCountEachCallAsOneWithAStreamOfItsOwn() {
        startWithAnIdleStream();
        onReusedStream(post("2"));
        clock.advanceTimeBy(CalleeStream.MAX_AGE);
        awaitThat(() -> caller.closedStreams.get() == 1 && metrics.size() >= 6);

        assertThat(metrics).hasSize(6).allMatch(line -> line.contains("/CallLocalStream OK "));
        assertThat(metrics).allMatch(line -> Collections.frequency(metrics, line) == 3);
    }

    @Test
    void infrequentCallsOpenNoStream() {
        start();
        for (int i = 0; i < 3; i++) {
            echo("rare");
            clock.advanceTimeBy(CallerStreams.BUSY_INTERVAL);
        }

        assertThat(caller.reusedStreams).hasValue(0);
    }

    @Test
    void aCalleeThatKnowsOnlyDaprsProtocolGetsNothingElse() {
        startWithoutReuse();
        IntStream.range(0, 5).forEach(i -> echo("order " + i));

        assertThat(caller.reusedStreams).hasValue(0);
    }

    @Test
    void aRefusedStreamIsTriedAgainOnlyAfterABackoff() {
        // The offer is accepted and the method is not, as behind a proxy.
        startWithoutReuse(new CalleeStreams(application(), time));
        echo("0");
        echo("1");
        awaitThat(() -> caller.closedStreams.get() == 1);
        echo("2");
        assertThat(caller.reusedStreams).hasValue(1);

        clock.advanceTimeBy(CallerStreams.BACKOFF);
        echo("3");
        echo("4");

        assertThat(caller.reusedStreams).hasValue(2);
    }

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
    void eachCallHasTheIdentityOfTheCertificateAndPassesAccessControl() throws Exception {
        TestIdentity own = TestIdentity.create();
        TestIdentity web = TestIdentity.create("spiffe://public/ns/shops/web");
        calleeKeys = own.trusting(web);
        callerKeys = web.trusting(own);
        access = (identity, operation, verb) -> identity != null && !operation.contains("admin");
        startWithAnIdleStream();

        onReusedStream(post("").withHeader("dapr-caller-app-id", "admin"));
        PeerException denied =
                failureOf(caller.call(post("").withMethod("admin")).toFuture());

        assertThat(denied.httpStatus()).isEqualTo(403);
        assertThat(caller.ownStreams).hasValue(2);
        assertThat(executed).singleElement().satisfies(request -> assertThat(
                        request.headers().all("dapr-caller-app-id"))
                .containsExactly("web"));
    }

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
                caller.channel.newCall(StreamReuse.CARRIED, CallerStreams.ONE_FRAME);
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
    void aCallWithADeadlineHasAStreamOfItsOwn() {
        startWithAnIdleStream();
        try (Context.CancellableContext limited = Context.current().withDeadlineAfter(1, TimeUnit.HOURS, caller.loop)) {
            limited.run(() -> echo("limited"));
        }

        assertThat(caller.ownStreams).hasValue(3);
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

    /** A stream that reads one frame, and no response. */
    private ClientCall<InternalInvokeRequestStream, InternalInvokeResponseStream> openWithoutAnOffer() {
        ClientCall<InternalInvokeRequestStream, InternalInvokeResponseStream> stream =
                caller.channel.newCall(StreamReuse.METHOD, CallOptions.DEFAULT);
        stream.start(new ClientCall.Listener<>() {}, new Metadata());
        stream.request(1);
        return stream;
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

    private boolean hasCalleeCounted(String status) {
        return metrics.stream()
                .anyMatch(line -> line.startsWith("callee ") && line.contains("/CallLocalStream " + status + " "));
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
