package dev.inlay.internal.network.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.endpoint.ApiServerFixture;
import dev.inlay.internal.endpoint.CallLog;
import dev.inlay.internal.endpoint.CallLogging;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageFilter;
import dev.inlay.message.MessageHeaders;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.StandardProtocolFamily;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.net.http.HttpClient.Version;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.http.HttpProtocol;
import reactor.test.StepVerifier;

class HttpApiServerTests {

    private final ApiServerFixture api = new ApiServerFixture();

    @AfterEach
    void stop() {
        api.close();
    }

    @Test
    void several_addresses_share_one_port() {
        HttpApiServer server =
                api.start(ApiServerFixture.options(List.of("127.0.0.1", "[::ffff:127.0.0.2]"), null), b -> b);
        List<InetSocketAddress> addresses = server.addresses().stream()
                .map(address -> (InetSocketAddress) address)
                .toList();
        assertThat(addresses).hasSize(2);
        assertThat(addresses.get(1).getPort()).isEqualTo(addresses.get(0).getPort());
        assertThat(addresses)
                .allSatisfy(address -> assertThat(reactor.netty.http.client.HttpClient.create()
                                .remoteAddress(() -> address)
                                .get()
                                .uri("/v1.0/healthz")
                                .response()
                                .block(ApiServerFixture.LIMIT))
                        .satisfies(
                                response -> assertThat(response.status().code()).isEqualTo(204)));
    }

    @Test
    void the_error_names_an_address_that_is_in_use() {
        api.start();
        InetSocketAddress taken = api.address();
        ApiOptions same =
                new ApiOptions(List.of("127.0.0.1"), taken.getPort(), 0, null, "", null, null, "", 1, 4096, false);
        HttpApiServer second = api.make(same, builder -> builder);
        assertThatThrownBy(() -> second.start().block(ApiServerFixture.LIMIT))
                .hasMessageContaining("the HTTP API cannot listen on 127.0.0.1:" + taken.getPort())
                .hasMessageContaining("expected:");
        assertThat(second.addresses()).isEmpty();
    }

    @Test
    void a_unix_domain_socket_replaces_the_ports(@TempDir Path folder) throws IOException {
        Path socket = folder.resolve("dapr-app-http.socket");
        Files.writeString(socket, "left by a process that was killed");
        HttpApiServer server = api.start(ApiServerFixture.options(List.of("127.0.0.1"), folder), builder -> builder);
        assertThat(server.addresses()).hasSize(1).noneMatch(InetSocketAddress.class::isInstance);
        try (SocketChannel channel = SocketChannel.open(StandardProtocolFamily.UNIX)) {
            channel.connect(UnixDomainSocketAddress.of(socket));
            channel.write(ByteBuffer.wrap("GET /v1.0/healthz HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n"
                    .getBytes(StandardCharsets.US_ASCII)));
            ByteBuffer reply = ByteBuffer.allocate(1024);
            while (channel.read(reply) >= 0) {
                assertThat(reply.hasRemaining()).isTrue();
            }
            assertThat(new String(reply.array(), 0, reply.position(), StandardCharsets.US_ASCII))
                    .startsWith("HTTP/1.1 204 ");
        }
        api.close();
        assertThat(socket).doesNotExist();
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP11", "H2C"})
    void http_1_1_and_http_2_are_supported(HttpProtocol protocol) {
        api.start();
        String response = api.client()
                .protocol(protocol)
                .post()
                .uri("/v1.0/invoke/other/method/a%2Fb?c=d")
                .send((request, out) -> out.sendString(Mono.just("body")))
                .responseContent()
                .aggregate()
                .asString()
                .block(ApiServerFixture.LIMIT);
        assertThat(response).isEqualTo("called /a%2Fb?c=d");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/v1.0-alpha1/binarystore/files/a.txt",
                "/v1.0-alpha1/search/store/indexes",
                "/v1.0-alpha1/vector/store/collections"
            })
    void a_route_of_dapr_that_inlay_lacks_says_so(String path) {
        api.start();
        String response = api.client()
                .get()
                .uri(path)
                .responseContent()
                .aggregate()
                .asString()
                .block(ApiServerFixture.LIMIT);
        assertThat(response).contains("ERR_API_UNIMPLEMENTED", "Inlay does not have");
    }

    @Test
    void a_connection_can_be_upgraded_to_http_2_unless_it_is_disabled() throws Exception {
        api.start();
        assertThat(versionAfterUpgrade()).isEqualTo(Version.HTTP_2);
        api.close();
        try (ApiServerFixture other = new ApiServerFixture()) {
            other.start(ApiServerFixture.options(), builder -> builder.http2(false));
            assertThat(versionAfterUpgrade(other)).isEqualTo(Version.HTTP_1_1);
        }
    }

    @Test
    void the_upgrade_response_is_spelled_as_in_go() throws IOException {
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(
                    socket,
                    "GET /v1.0/healthz HTTP/1.1\r\nHost: x\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\n"
                            + "HTTP2-Settings: AAMAAABkAAQAoAAAAAIAAAAA\r\n\r\n");
            ApiServerFixture.readUntil(socket, "onnection: Upgrade\r\n");
        }
    }

    @Test
    void a_request_with_an_upgrade_to_http_2_may_have_a_body() throws Exception {
        api.application =
                request -> request.body().toBytes(100).map(body -> ApiServerFixture.text("got " + body.length));
        api.start();
        URI uri = URI.create("http://127.0.0.1:" + api.address().getPort() + "/v1.0/invoke/x/method/y");
        java.net.http.HttpResponse<String> response = java.net.http.HttpClient.newBuilder()
                .version(Version.HTTP_2)
                .build()
                .send(
                        java.net.http.HttpRequest.newBuilder(uri)
                                .POST(java.net.http.HttpRequest.BodyPublishers.ofString("body"))
                                .build(),
                        java.net.http.HttpResponse.BodyHandlers.ofString());
        assertThat(response.body()).isEqualTo("got 4");
        assertThat(response.version()).isEqualTo(Version.HTTP_2);
    }

    @Test
    void an_invalid_upgrade_request_is_answered_over_http_1_1() throws IOException {
        api.application =
                request -> request.body().toBytes(100).map(body -> ApiServerFixture.text("got " + body.length));
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(
                    socket,
                    "POST /v1.0/invoke/x/method/y HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: h2c\r\n"
                            + "Content-Length: 4\r\n\r\nbodyGET /v1.0/healthz HTTP/1.1\r\nHost: x\r\n\r\n");
            ApiServerFixture.readUntil(socket, "got 4");
            ApiServerFixture.readUntil(socket, "HTTP/1.1 204");
        }
    }

    @Test
    void a_websocket_is_refused_with_the_reason() throws IOException {
        api.start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(
                    socket,
                    "GET /v1.0/invoke/x/method/y HTTP/1.1\r\nHost: x\r\nConnection: Upgrade\r\nUpgrade: WebSocket\r\nSec-WebSocket-Key: a2V5\r\n\r\n");
            ApiServerFixture.readUntil(socket, "cannot pass a WebSocket");
        }
    }

    @Test
    void a_query_with_unescaped_utf_8_keeps_its_text() throws IOException {
        api.start();
        try (Socket socket = api.connect()) {
            socket.getOutputStream()
                    .write("GET /v1.0/invoke/x/method/y?city=Zürich&a=%20 HTTP/1.1\r\nHost: x\r\n\r\n"
                            .getBytes(StandardCharsets.UTF_8));
            ApiServerFixture.readUntil(socket, "called /y?city=Z%C3%BCrich&a=%20");
        }
    }

    private Version versionAfterUpgrade() throws Exception {
        return versionAfterUpgrade(api);
    }

    private static Version versionAfterUpgrade(ApiServerFixture api) throws Exception {
        return java.net.http.HttpClient.newBuilder()
                .version(Version.HTTP_2)
                .build()
                .send(
                        java.net.http.HttpRequest.newBuilder(URI.create(
                                        "http://127.0.0.1:" + api.address().getPort() + "/v1.0/healthz"))
                                .build(),
                        java.net.http.HttpResponse.BodyHandlers.discarding())
                .version();
    }

    @Test
    void an_application_receives_the_same_request_over_http_1_1_and_http_2() {
        Sinks.One<InvokeRequest> got = Sinks.one();
        api.application = request -> request.body()
                .toBytes(100)
                .defaultIfEmpty(new byte[0])
                .map(body -> {
                    got.tryEmitValue(request.withBody(MessageBody.of(body))).orThrow();
                    return ApiServerFixture.text("ok");
                });
        api.start();
        api.client()
                .protocol(HttpProtocol.H2C)
                .headers(headers -> headers.set("x-custom", "1"))
                .post()
                .uri("/v1.0/invoke/other/method/m")
                .send((request, out) -> out.sendString(Mono.just("body")))
                .response()
                .block(ApiServerFixture.LIMIT);
        StepVerifier.create(got.asMono())
                .assertNext(request -> {
                    List<String> names = new ArrayList<>();
                    request.headers().forEach((name, values) -> names.add(name));
                    assertThat(names)
                            .contains("x-custom")
                            .noneMatch(name -> name.startsWith("x-http2") || name.equals("host"));
                    assertThat(request.body().bufferedBytes()).isEqualTo("body".getBytes(StandardCharsets.UTF_8));
                })
                .verifyComplete();
    }

    @Test
    void filters_are_applied_in_order_and_the_pipeline_can_change() {
        List<String> seen = new CopyOnWriteArrayList<>();
        AtomicReference<List<MessageFilter>> pipeline = new AtomicReference<>(List.of(recording(seen, "a")));
        ApiOptions options =
                new ApiOptions(List.of("127.0.0.1"), 0, 0, null, "", null, "token", "*", 1024, 4096, false);
        api.start(
                options,
                builder -> builder.filters(List.of(recording(seen, "before"))).httpPipeline(pipeline::get));

        assertThat(api.get("/v1.0//invoke/./x/method/y")).isEqualTo("invalid api token\n");
        assertThat(seen).containsExactly("before v1.0/invoke/x/method/y");
        seen.clear();
        getWithToken("/v1.0/invoke/x/method/y");
        assertThat(seen).containsExactly("before v1.0/invoke/x/method/y", "a v1.0/invoke/x/method/y");
        seen.clear();
        pipeline.set(List.of(recording(seen, "b"), recording(seen, "c")));
        getWithToken("/v1.0/healthz");
        assertThat(seen).containsExactly("before v1.0/healthz", "b v1.0/healthz", "c v1.0/healthz");
    }

    private static MessageFilter recording(List<String> seen, String name) {
        return (request, next) -> {
            seen.add(name + " " + request.method());
            return next.apply(request);
        };
    }

    private void getWithToken(String path) {
        api.client()
                .headers(headers -> headers.set("dapr-api-token", "token"))
                .get()
                .uri(path)
                .response()
                .block(ApiServerFixture.LIMIT);
    }

    @Test
    void failing_and_empty_filters_result_in_an_internal_error() {
        api.start(
                ApiServerFixture.options(),
                builder -> builder.httpPipeline(() -> List.of((request, next) -> {
                    if (request.method().endsWith("throws")) {
                        throw new IllegalStateException("a filter threw");
                    }
                    return Mono.empty();
                })));
        assertThat(api.get("/throws"))
                .contains("\"errorCode\":\"ERR_INTERNAL\"")
                .contains("a filter threw");
        assertThat(api.get("/silent"))
                .contains("\"errorCode\":\"ERR_INTERNAL\"")
                .contains("returned no response");
    }

    @Test
    void an_invalid_response_header_results_in_an_internal_error() {
        api.application = request -> Mono.just(
                new InvokeResponse(200, MessageHeaders.of("x-bad", "two\r\nlines"), MessageBody.of(new byte[] {1})));
        api.start();
        assertThat(api.get("/v1.0/invoke/x/method/y")).contains("\"errorCode\":\"ERR_INTERNAL\"");
    }

    @Test
    void the_health_check_lists_the_parts_that_are_not_ready() {
        api.readiness.part("grpc-api-server");
        api.readiness.part("runtime");
        api.start();
        assertThat(api.get("/v1.0/healthz"))
                .isEqualTo("{\"errorCode\":\"ERR_HEALTH_NOT_READY\","
                        + "\"message\":\"dapr is not ready: [grpc-api-server runtime]\"}");
        assertThat(api.get("/v1.0/healthz/outbound"))
                .isEqualTo("{\"errorCode\":\"ERR_OUTBOUND_HEALTH_NOT_READY\","
                        + "\"message\":\"dapr outbound is not ready\"}");
        api.readiness.setOutboundReady(true);
        assertThat(api.get("/v1.0/healthz/outbound")).isNull();
    }

    @Test
    void a_shutdown_request_is_answered() {
        api.start();
        assertThat(api.client().post().uri("/v1.0/shutdown").response().block(ApiServerFixture.LIMIT))
                .satisfies(response -> assertThat(response.status().code()).isEqualTo(204));
        assertThat(api.shutdowns).hasValue(1);
    }

    @Test
    void calls_are_logged_with_the_same_fields_as_in_dapr() throws InterruptedException {
        try (CallLog log = new CallLog()) {
            api.application = request -> Mono.just(new InvokeResponse(
                    201, MessageHeaders.empty(), MessageBody.stream(Flux.just(ByteBuffer.wrap(new byte[7])))));
            api.start(ApiServerFixture.options(), builder -> builder.logging(new CallLogging(true, false, false)));
            api.client()
                    .headers(headers -> headers.set("user-agent", "tester/1"))
                    .get()
                    .uri("/v1.0/invoke/x/method/y?secret=1")
                    .responseContent()
                    .aggregate()
                    .asByteArray()
                    .block(ApiServerFixture.LIMIT);
            assertThat(log.take())
                    .startsWith("method=GET /v1.0/invoke/x/method/y useragent=tester/1 code=201 size=7 duration=");
            api.client()
                    .headers(headers -> headers.set("user-agent", ""))
                    .get()
                    .uri("/v1.0/healthz")
                    .response()
                    .block(ApiServerFixture.LIMIT);
            assertThat(log.take()).startsWith("method=GET /v1.0/healthz code=204 size=0 duration=");
        }
    }

    @Test
    void the_log_can_hide_paths_and_omit_health_checks() throws InterruptedException {
        try (CallLog log = new CallLog()) {
            api.start(ApiServerFixture.options(), builder -> builder.logging(new CallLogging(true, true, true)));
            api.get("/v1.0/healthz");
            api.get("/v1.0/secrets/store/of-the-king");
            api.get("/v1.0/invoke/x/method/y");
            api.get("/v1.0/invoke/http://secret.example/method/y");
            assertThat(log.take()).startsWith("method=GetSecret ");
            assertThat(log.take()).startsWith("method=InvokeService/x ");
            assertThat(log.take()).startsWith("method=InvokeService ");
        }
    }

    @Test
    void pipelined_requests_are_answered_in_order() throws IOException {
        api.start();
        try (Socket socket = api.connect()) {
            StringBuilder requests = new StringBuilder();
            for (int i = 0; i < 20; i++) {
                requests.append("GET /v1.0/invoke/x/method/").append(i).append(" HTTP/1.1\r\nHost: x\r\n\r\n");
            }
            ApiServerFixture.write(socket, requests.toString());
            for (int i = 0; i < 20; i++) {
                ApiServerFixture.readUntil(socket, "called /" + i);
            }
        }
    }

    @Test
    void there_are_no_addresses_after_stopping() {
        HttpApiServer server = api.start();
        SocketAddress address = server.addresses().get(0);
        assertThat(address).isNotNull();
        api.close();
        assertThat(server.addresses()).isEmpty();
    }
}
