package dev.inlay.internal.network.peer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.with;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerException;
import dev.inlay.protocol.internal.peer.InternalInvokeRequestStream;
import dev.inlay.protocol.internal.peer.InternalInvokeResponseStream;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.AfterEach;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.resources.LoopResources;
import reactor.test.scheduler.VirtualTimeScheduler;

/** A callee and a caller that reuses streams. Time stands still, so the caller is busy from its second call on. */
abstract class StreamReuseFixture {

    static final Duration LIMIT = Duration.ofSeconds(20);
    static final int MAX_BODY = 16 << 20;
    static final AppIdentity CALLEE = new AppIdentity("callee", "shops");
    private static final InetSocketAddress ANY_PORT = new InetSocketAddress("127.0.0.1", 0);

    final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    final TimeSource time = TimeSource.of(clock);
    private final LoopResources loops = LoopResources.create("callee", 1, true);
    final Sinks.Many<Boolean> revocations = Sinks.many().multicast().directBestEffort();
    final List<InvokeRequest> executed = new CopyOnWriteArrayList<>();
    final List<String> metrics = new CopyOnWriteArrayList<>();
    final RecordingActors actors = new RecordingActors(this::execute);
    final List<Runnable> cleanUp = new ArrayList<>();

    volatile AppChannel script = request -> Mono.just(ok(request.body()));
    PeerCredentials calleeKeys = PeerCredentials.plaintext();
    PeerCredentials callerKeys = PeerCredentials.plaintext();
    AccessControl access = AccessControl.none();
    PeerServer server;
    int port;
    ReusingCaller caller;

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

    void start() {
        startCallee();
        connect();
        cleanUp.add(() -> server.stop(Duration.ZERO).block(LIMIT));
    }

    /** On the port of the previous callee, if there was one. */
    void startCallee() {
        Telemetry telemetry = new Telemetry() {
            @Override
            public GrpcCallListener serverCallListener() {
                return recording("callee");
            }
        };
        PeerCredentials keys = new RevocableCredentials(calleeKeys, revocations.asFlux());
        server = new PeerServer(
                CALLEE,
                new InetSocketAddress("127.0.0.1", port),
                () -> this::execute,
                loops,
                keys,
                MAX_BODY,
                access,
                actors,
                telemetry,
                time,
                null);
        port = Objects.requireNonNull(server.start().block(LIMIT));
    }

    /** A server with only Dapr's service. */
    void startWithoutReuse(ServerInterceptor... interceptors) {
        ServiceInvocationService service = new ServiceInvocationService(application(), actors, MAX_BODY);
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
    void startWithAnIdleStream() {
        start();
        echo("0");
        echo("1");
        awaitThat(() -> caller.readyFrames.get() == 1);
        executed.clear();
    }

    static void awaitThat(Callable<Boolean> condition) {
        with().pollInterval(Duration.ofMillis(1)).await().atMost(LIMIT).until(condition);
    }

    static InvokeResponse ok(MessageBody body) {
        return new InvokeResponse(200, MessageHeaders.empty(), body);
    }

    static InvokeRequest post(String text) {
        return new InvokeRequest("callee", "POST", "orders").withBody(MessageBody.of(text.getBytes(UTF_8)));
    }

    static InvokeRequest withoutBody(String verb) {
        return new InvokeRequest("callee", verb, "orders").withHeader("accept", "text/plain");
    }

    static Mono<String> text(Mono<InvokeResponse> call) {
        return call.flatMap(response -> response.body().toBytes(MAX_BODY)).map(bytes -> new String(bytes, UTF_8));
    }

    /** Makes the kind of call that is tested. */
    Mono<InvokeResponse> call(InvokeRequest request) {
        return caller.call(request);
    }

    void echo(String text) {
        assertThat(text(call(post(text))).block(LIMIT)).isEqualTo(text);
    }

    /** Also waits until the stream is idle again. */
    String onReusedStream(InvokeRequest request) {
        int ready = caller.readyFrames.get();
        int own = caller.ownStreams.get();
        String text = text(caller.call(request)).block(LIMIT);
        awaitThat(() -> caller.readyFrames.get() > ready);
        assertThat(caller.ownStreams).hasValue(own);
        return text;
    }

    /** Starts a call to which the test responds. */
    CompletableFuture<String> callInProgress(Mono<InvokeResponse> response) {
        script = request -> response;
        CompletableFuture<String> call = text(call(post("slow"))).toFuture();
        awaitThat(() -> executed.size() == 1);
        assertThat(caller.ownStreams).hasValue(2);
        script = request -> Mono.just(ok(request.body()));
        return call;
    }

    static PeerException failureOf(CompletableFuture<?> call) {
        return (PeerException) assertThat(call)
                .failsWithin(LIMIT)
                .withThrowableOfType(ExecutionException.class)
                .actual()
                .getCause();
    }

    /** A stream that reads one frame, and no response. */
    ClientCall<InternalInvokeRequestStream, InternalInvokeResponseStream> openWithoutAnOffer() {
        ClientCall<InternalInvokeRequestStream, InternalInvokeResponseStream> stream =
                caller.channel.newCall(StreamReuse.INVOCATIONS.method(), CallOptions.DEFAULT);
        stream.start(new ClientCall.Listener<>() {}, new Metadata());
        stream.request(1);
        return stream;
    }

    boolean hasCalleeCounted(String status) {
        return metrics.stream()
                .anyMatch(line -> line.startsWith("callee ") && line.contains("/CallLocalStream " + status + " "));
    }
}
