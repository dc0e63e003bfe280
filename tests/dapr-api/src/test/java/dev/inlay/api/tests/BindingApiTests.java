package dev.inlay.api.tests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import dev.inlay.RuntimeOptions;
import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.Component;
import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataField;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.endpoint.ApiBackend;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.grpc.GrpcApiServer;
import dev.inlay.internal.network.api.http.HttpApiServer;
import io.dapr.v1.DaprBindingsProtos.InvokeBindingRequest;
import io.dapr.v1.DaprBindingsProtos.InvokeBindingResponse;
import io.dapr.v1.DaprGrpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** What both APIs give to an output binding, and what they make of its metadata. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class BindingApiTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String TRACE = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
    private static final Map<String, String> METADATA =
            Map.of("statusCode", "404", "note", "a\r\nb: c", "no name", "1", "city", "Łódź");

    private final LoopResources loops = LoopResources.create("test", 1, true);
    private final AtomicReference<Metadata> headers = new AtomicReference<>();
    private final Echo echo = new Echo();
    private ManagedRuntime runtime;
    private HttpApiServer http;
    private GrpcApiServer grpc;
    private ManagedChannel channel;

    private static final class Echo implements ComponentFactory, OutputBinding {

        volatile Map<String, String> received = Map.of();

        @Override
        public String type() {
            return "bindings.echo";
        }

        @Override
        public List<MetadataField> fields() {
            return List.of();
        }

        @Override
        public Component create(ComponentContext context) {
            return this;
        }

        @Override
        public List<String> operations() {
            return List.of("echo", "utf8", "fail", "ignore");
        }

        @Override
        public Mono<BindingResponse> invoke(BindingRequest request) {
            received = request.metadata();
            return switch (request.operation()) {
                case "echo" -> Mono.just(new BindingResponse(request.data(), METADATA));
                case "utf8" ->
                    DataOrigin.ask(origin -> Mono.just(new BindingResponse(
                            Boolean.toString(origin.isUtf8()).getBytes(UTF_8), Map.of())));
                case "fail" -> Mono.error(BindingException.failed("not found", METADATA));
                default -> Mono.empty();
            };
        }
    }

    @BeforeAll
    void open() {
        runtime = new RuntimeBuilder(RuntimeOptions.of("app").withHostAddress("127.0.0.1"))
                .factories(List.of(echo))
                .component(ComponentManifest.of("b", "bindings.echo", "v1", Map.of(), ResourceSource.of("the test")))
                .build();
        runtime.start().block(LIMIT);
        ApiBackend backend = runtime.api(() -> {});
        ApiOptions options = EmbeddedTarget.options(List.of("127.0.0.1"), null, null);
        http = HttpApiServer.builder(backend, options, loops).build();
        grpc = GrpcApiServer.builder(backend, options, loops).build();
        Mono.when(http.start(), grpc.start()).block(LIMIT);
        channel = NettyChannelBuilder.forAddress(grpc.addresses().get(0))
                .usePlaintext()
                .build();
    }

    @AfterAll
    void close() {
        channel.shutdownNow();
        Mono.when(http.stop(Duration.ZERO), grpc.stop(Duration.ZERO))
                .then(runtime.stop())
                .block(LIMIT);
        loops.disposeLater(Duration.ZERO, LIMIT).block(LIMIT);
    }

    private HttpResponse<String> post(String body) throws IOException, InterruptedException {
        URI uri = URI.create(
                "http://127.0.0.1:" + ((InetSocketAddress) http.addresses().get(0)).getPort() + "/v1.0/bindings/b");
        HttpRequest request = HttpRequest.newBuilder(uri)
                .version(HttpClient.Version.HTTP_1_1)
                .headers("traceparent", TRACE, "baggage", "a=1", "baggage", "b=2")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
    }

    private InvokeBindingResponse invoke(String operation) {
        Metadata sent = new Metadata();
        Map.of("traceparent", TRACE, "dapr-api-token", "secret", "key", "header", "tenant", "north")
                .forEach((name, value) -> sent.put(key(name), value));
        return DaprGrpc.newBlockingStub(channel)
                .withInterceptors(
                        MetadataUtils.newAttachHeadersInterceptor(sent),
                        MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>()))
                .invokeBinding(InvokeBindingRequest.newBuilder()
                        .setName("b")
                        .setOperation(operation)
                        .setData(ByteString.copyFromUtf8("a"))
                        .putMetadata("key", "k")
                        .build());
    }

    private static Metadata.Key<String> key(String name) {
        return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
    }

    @Test
    void overHttpABindingGetsJsonAndTheTraceContext() throws Exception {
        assertThat(post("{\"operation\":\"echo\",\"data\":\"a b\",\"metadata\":{\"key\":\"k\"}}")
                        .body())
                .isEqualTo("\"a b\"");
        assertThat(echo.received).isEqualTo(Map.of("key", "k", "traceparent", TRACE, "baggage", "a=1,b=2"));
        assertThat(post("{\"operation\":\"echo\"}").body()).isEqualTo("null");
    }

    @Test
    void overHttpMetadataBecomeHeadersAlsoOfAFailure() throws Exception {
        HttpResponse<String> failure = post("{\"operation\":\"fail\"}");

        assertThat(failure.statusCode()).isEqualTo(500);
        assertThat(failure.body()).contains("ERR_INVOKE_OUTPUT_BINDING", "error invoking output binding b: not found");
        for (HttpResponse<String> response : List.of(failure, post("{\"operation\":\"echo\"}"))) {
            assertThat(response.headers().allValues("metadata.statusCode")).containsExactly("404");
            assertThat(response.headers().map()).containsKey("metadata.city").doesNotContainKeys("b", "metadata.note");
        }
    }

    @Test
    void overGrpcABindingGetsTheHeadersOfTheCallButNotItsToken() {
        InvokeBindingResponse response = invoke("echo");

        assertThat(response.getData().toStringUtf8()).isEqualTo("a");
        assertThat(response.getMetadataMap()).isEqualTo(METADATA);
        assertThat(echo.received).isEqualTo(Map.of("key", "k", "traceparent", TRACE, "tenant", "north"));
        assertThat(invoke("ignore")).isEqualTo(InvokeBindingResponse.getDefaultInstance());
    }

    @Test
    void aBindingMayChangeTheCharsetOfDataFromHttpButNotOfBytesFromGrpc() throws Exception {
        assertThat(post("{\"operation\":\"utf8\",\"data\":\"Größe\"}").body()).isEqualTo("true");
        assertThat(invoke("utf8").getData().toStringUtf8()).isEqualTo("false");
    }

    @Test
    void overGrpcAFailureHasItsMetadataAsHeaders() {
        assertThatThrownBy(() -> invoke("fail")).hasMessage("INTERNAL: error invoking output binding b: not found");

        assertThat(Objects.requireNonNull(headers.get()).get(key("metadata.statuscode")))
                .isEqualTo("404");
    }
}
