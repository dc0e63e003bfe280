package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.endpoint.ApiRules;
import dev.inlay.internal.network.app.TraceContextBinary;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.GrpcOutcome;
import dev.inlay.message.MessageHeaders;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprGrpc.DaprBlockingStub;
import io.dapr.v1.DaprInvokeProtos.InvokeServiceRequest;
import io.dapr.v1.DaprMetadataProtos.GetMetadataRequest;
import io.dapr.v1.DaprProtos.ShutdownRequest;
import io.dapr.v1.DaprStateProtos.GetStateRequest;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status.Code;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** Addresses, authentication, telemetry and shutdown of the gRPC API. */
class GrpcApiServerTests {

    private static final String CALLER_SPAN = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final String API_SPAN = "00-0af7651916cd43dd8448eb211c80319c-00f067aa0ba902b7-01";
    private static final Metadata.Key<String> TRACE_PARENT =
            Metadata.Key.of("traceparent", Metadata.ASCII_STRING_MARSHALLER);
    private static final Metadata.Key<byte[]> TRACE_BIN =
            Metadata.Key.of("grpc-trace-bin", Metadata.BINARY_BYTE_MARSHALLER);

    private static final Metadata.Key<String> TOKEN =
            Metadata.Key.of("dapr-api-token", Metadata.ASCII_STRING_MARSHALLER);

    @TempDir
    private Path folder;

    private @Nullable ManagedChannel channel;

    @AfterEach
    void close() {
        if (channel != null) {
            channel.shutdownNow();
        }
    }

    private EmbeddedTarget.Setup setup() {
        return new EmbeddedTarget.Setup("app", folder).store("statestore", "state.in-memory");
    }

    private DaprBlockingStub dapr(EmbeddedTarget target) {
        channel = NettyChannelBuilder.forAddress("127.0.0.1", target.grpcPort())
                .usePlaintext()
                .build();
        return DaprGrpc.newBlockingStub(channel);
    }

    private static void verifyMetadata(DaprBlockingStub dapr) {
        assertThat(dapr.getMetadata(GetMetadataRequest.getDefaultInstance()).getId())
                .isEqualTo("app");
    }

    private static DaprBlockingStub withToken(DaprBlockingStub dapr, String token) {
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        return dapr.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @Test
    void rejectsCallsWithoutTheApiToken() {
        try (EmbeddedTarget target = setup().options(EmbeddedTarget.options(List.of("127.0.0.1"), null, "secret"))
                .start()
                .opened()) {
            DaprBlockingStub dapr = dapr(target);
            CallFailure missing = CallFailure.of(() -> verifyMetadata(dapr));
            assertThat(missing.code()).isEqualTo(Code.UNAUTHENTICATED);
            assertThat(missing.message()).isEqualTo("Unauthorized");
            assertThat(missing.details())
                    .containsExactly("info dapr.io Unauthorized {http.code=401, http.error_message=missing api token in"
                            + " request metadata}");
            CallFailure wrong = CallFailure.of(() -> verifyMetadata(withToken(dapr, "guess")));
            assertThat(wrong.code()).isEqualTo(Code.UNAUTHENTICATED);
            assertThat(wrong.details())
                    .containsExactly("info dapr.io Unauthorized {http.code=401, http.error_message=authentication"
                            + " error: api token mismatch}");
            verifyMetadata(withToken(dapr, "secret"));
        }
    }

    @Test
    void doesNotForwardTheApiTokenToTheApplication() throws Exception {
        try (GrpcEchoApp app = new GrpcEchoApp();
                EmbeddedTarget target = setup().grpcApplication(app, null)
                        .options(EmbeddedTarget.options(List.of("127.0.0.1"), null, "secret"))
                        .start()
                        .opened()) {
            Metadata headers = new Metadata();
            headers.put(TOKEN, "secret");
            headers.put(Metadata.Key.of("dapr-app-id", Metadata.ASCII_STRING_MARSHALLER), "app");
            DaprBlockingStub dapr = dapr(target);
            GrpcEchoApp.Stub stub = new GrpcEchoApp.Stub(dapr.getChannel(), CallOptions.DEFAULT);
            assertThat(CallFailure.of(() -> stub.say("hello")).code()).isEqualTo(Code.UNAUTHENTICATED);
            assertThat(stub.withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                            .say("hello"))
                    .isEqualTo("said hello");
            assertThat(app.receivedMetadata.take().containsKey(TOKEN)).isFalse();
        }
    }

    @Test
    void rejectsDisabledApisButProxiesOtherServices() {
        ApiRules.Rule state = new ApiRules.Rule("state", "v1.0", ApiRules.Protocol.GRPC);
        try (GrpcEchoApp app = new GrpcEchoApp();
                EmbeddedTarget target = setup().grpcApplication(app, null)
                        .rules(new ApiRules(List.of(state), List.of()))
                        .start()
                        .opened()) {
            DaprBlockingStub dapr = dapr(target);
            GetStateRequest read = GetStateRequest.newBuilder()
                    .setStoreName("statestore")
                    .setKey("k")
                    .build();
            assertThat(dapr.getState(read).getData()).isEmpty();
            List<Runnable> disabledCalls = List.of(
                    () -> verifyMetadata(dapr),
                    () -> dapr.invokeService(InvokeServiceRequest.getDefaultInstance()),
                    () -> dapr.queryStateAlpha1(io.dapr.v1.DaprStateProtos.QueryStateRequest.getDefaultInstance()));
            assertThat(disabledCalls).allSatisfy(call -> {
                CallFailure failure = CallFailure.of(call);
                assertThat(failure.code()).isEqualTo(Code.UNIMPLEMENTED);
                assertThat(failure.message()).isEqualTo("Not Implemented");
                assertThat(failure.details())
                        .containsExactly("info dapr.io Not Implemented {http.code=501,"
                                + " http.error_message=requested endpoint is not available}");
            });
            Metadata headers = new Metadata();
            headers.put(Metadata.Key.of("dapr-app-id", Metadata.ASCII_STRING_MARSHALLER), "app");
            assertThat(new GrpcEchoApp.Stub(dapr.getChannel(), CallOptions.DEFAULT)
                            .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(headers))
                            .say("hello"))
                    .isEqualTo("said hello");
        }
    }

    @Test
    void propagatesTheTraceContextToTheApplicationAndTheResponse() throws Exception {
        RecordingTelemetry telemetry =
                new RecordingTelemetry(new CopyOnWriteArrayList<>(), new CopyOnWriteArrayList<>());
        try (GrpcEchoApp app = new GrpcEchoApp();
                EmbeddedTarget target = setup().telemetry(telemetry)
                        .grpcApplication(app, null)
                        .start()
                        .opened()) {
            Metadata requestHeaders = new Metadata();
            requestHeaders.put(Metadata.Key.of("dapr-app-id", Metadata.ASCII_STRING_MARSHALLER), "app");
            requestHeaders.put(TRACE_PARENT, CALLER_SPAN);
            AtomicReference<Metadata> responseHeaders = new AtomicReference<>();
            DaprGrpc.DaprBlockingStub dapr = dapr(target);
            verifyMetadata(dapr.withInterceptors(
                    MetadataUtils.newAttachHeadersInterceptor(requestHeaders),
                    MetadataUtils.newCaptureMetadataInterceptor(responseHeaders, new AtomicReference<>())));
            new GrpcEchoApp.Stub(dapr.getChannel(), CallOptions.DEFAULT)
                    .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(requestHeaders))
                    .say("hello");

            assertThat(telemetry.startedCalls)
                    .containsExactly(
                            "/dapr.proto.runtime.v1.Dapr/GetMetadata in " + CALLER_SPAN,
                            "/test.Echo/Say in " + CALLER_SPAN);
            assertThat(telemetry.statusCodes).containsExactly(0, 0);
            assertThat(responseHeaders.get())
                    .isNotNull()
                    .extracting(headers -> headers.get(TRACE_BIN))
                    .isEqualTo(TraceContextBinary.encode(API_SPAN));
            Metadata received = app.receivedMetadata.take();
            assertThat(received.get(TRACE_PARENT)).isEqualTo(API_SPAN);
            assertThat(received.get(TRACE_BIN)).isEqualTo(TraceContextBinary.encode(API_SPAN));
        }
    }

    /** Records the calls and uses the same span for each of them. */
    private record RecordingTelemetry(List<String> startedCalls, List<Integer> statusCodes) implements Telemetry {

        @Override
        public Mono<GrpcOutcome> observeGrpcApi(
                String method, MessageHeaders metadata, Function<MessageHeaders, Mono<GrpcOutcome>> call) {
            startedCalls.add(method + " in " + metadata.first("traceparent"));
            return call.apply(MessageHeaders.of("traceparent", API_SPAN))
                    .doOnNext(outcome -> statusCodes.add(outcome.code()));
        }
    }

    @Test
    void rejectsMalformedBaggage() {
        try (EmbeddedTarget target = setup().start().opened()) {
            Metadata requestHeaders = new Metadata();
            requestHeaders.put(Metadata.Key.of("baggage", Metadata.ASCII_STRING_MARSHALLER), "no member");
            CallFailure failure = CallFailure.of(() -> verifyMetadata(
                    dapr(target).withInterceptors(MetadataUtils.newAttachHeadersInterceptor(requestHeaders))));
            assertThat(failure.code()).isEqualTo(Code.INVALID_ARGUMENT);
            assertThat(failure.message())
                    .isEqualTo("invalid baggage header: invalid baggage list-member: \"no member\"");
        }
    }

    @Test
    void usesTheSamePortForAllAddresses() {
        try (EmbeddedTarget target = setup().options(
                        EmbeddedTarget.options(List.of("127.0.0.1", "127.0.0.2"), null, null))
                .start()
                .opened()) {
            assertThat(target.addresses().stream()
                            .map(address ->
                                    ((InetSocketAddress) address).getAddress().getHostAddress() + ":"
                                            + ((InetSocketAddress) address).getPort()))
                    .containsExactly("127.0.0.1:" + target.grpcPort(), "127.0.0.2:" + target.grpcPort());
        }
    }

    @Test
    void listensOnAUnixDomainSocketAndDeletesItOnStop() {
        Path socket = folder.resolve("dapr-app-grpc.socket");
        try (EmbeddedTarget target = setup().options(EmbeddedTarget.options(List.of("127.0.0.1"), folder, null))
                .start()
                .opened()) {
            assertThat(socket).exists();
            assertThat(target.addresses()).hasSize(1);
        }
        assertThat(Files.exists(socket)).isFalse();
    }

    @Test
    void reportsAPortThatIsInUse() {
        try (EmbeddedTarget first = setup().start().opened();
                EmbeddedTarget second = new EmbeddedTarget.Setup("other", folder)
                        .options(EmbeddedTarget.optionsWithPort(first.grpcPort()))
                        .start()) {
            assertThatThrownBy(() -> second.open().block(Duration.ofSeconds(20)))
                    .hasMessageContaining("the gRPC API cannot listen on 127.0.0.1:" + first.grpcPort());
            assertThat(second.addresses()).isEmpty();
        }
    }

    @Test
    void respondsToAShutdownRequest() {
        try (EmbeddedTarget target = setup().start().opened()) {
            assertThat(dapr(target).shutdown(ShutdownRequest.getDefaultInstance()))
                    .isNotNull();
            assertThat(target.shutdowns).hasValue(1);
        }
    }

    @Test
    void closesThePortOnStop() {
        try (EmbeddedTarget target = setup().start().opened()) {
            DaprBlockingStub dapr = dapr(target);
            verifyMetadata(dapr);
            target.stop(Duration.ofSeconds(5)).block(Duration.ofSeconds(20));
            assertThat(CallFailure.of(() -> verifyMetadata(dapr)).code()).isEqualTo(Code.UNAVAILABLE);
            assertThat(target.addresses()).isEmpty();
        }
    }
}
