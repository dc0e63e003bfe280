package dev.inlay.component.http.internal;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.binding.BindingException;
import dev.inlay.binding.BindingRequest;
import dev.inlay.binding.BindingResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.binding.DataOrigin;
import dev.inlay.internal.identity.Pem;
import dev.inlay.testkit.binding.OutputBindingKit;
import dev.inlay.testkit.binding.Restart;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.redis.TestCertificate;
import dev.inlay.testkit.process.FreePorts;
import io.netty.channel.ChannelOption;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;

class HttpBindingTests extends OutputBindingKit {

    private static final String TOKEN = "the token";

    private final List<Received> received = new CopyOnWriteArrayList<>();
    private final List<OutputBinding> others = new ArrayList<>();
    private final int port = FreePorts.find();
    private DisposableServer server = serve(HttpServer.create().port(port));

    private record Received(String line, HttpHeaders headers, byte[] body) {}

    /** Responds as the headers {@code X-Status}, {@code X-Location}, {@code X-Encoding}, {@code X-Latin}, {@code X-Linger} and {@code X-Hang} of a request ask for. */
    private DisposableServer serve(HttpServer base) {
        return base.host("127.0.0.1")
                .handle((request, response) -> request.receive()
                        .aggregate()
                        .asByteArray()
                        .defaultIfEmpty(new byte[0])
                        .flatMap(body -> {
                            HttpHeaders headers = request.requestHeaders();
                            if (!TOKEN.equals(headers.get("X-Token"))) {
                                return response.status(401).send();
                            }
                            received.add(new Received(request.method() + " " + request.uri(), headers, body));
                            if (headers.contains("X-Hang")) {
                                return Mono.never();
                            }
                            if (headers.contains("X-Linger")) {
                                request.withConnection(connection -> {
                                    connection
                                            .channel()
                                            .config()
                                            .setOption(ChannelOption.SO_LINGER, headers.getInt("X-Linger"));
                                    connection.channel().close();
                                });
                                return Mono.never();
                            }
                            if (headers.contains("X-Latin")) {
                                response.header("x-name", "Größe");
                            }
                            if (headers.contains("X-Encoding")) {
                                return response.header("content-encoding", headers.get("X-Encoding"))
                                        .sendByteArray(Mono.just(body))
                                        .then();
                            }
                            if (!request.uri().endsWith("/moved")) {
                                response.status(headers.getInt("X-Status", 200))
                                        .header("location", headers.get("X-Location", "none"));
                            }
                            return response.addHeader("x-two", "a")
                                    .addHeader("X-TWO", "b")
                                    .sendByteArray(Mono.just("the response".getBytes(UTF_8)))
                                    .then();
                        }))
                .bindNow();
    }

    @AfterEach
    void stop() {
        others.forEach(other -> await(other.close()));
        server.disposeNow(Duration.ofMinutes(1));
    }

    private TestManifest manifest() {
        return TestManifest.of("bindings.http")
                .with("url", "http://127.0.0.1:" + port + "/base/")
                .with("securityTokenHeader", "X-Token")
                .with("securityToken", TOKEN + "\n");
    }

    private OutputBinding open(TestManifest manifest) {
        OutputBinding binding = manifest.create(OutputBinding.class);
        others.add(binding);
        await(binding.init());
        return binding;
    }

    @Override
    protected OutputBinding createBinding() {
        return manifest().create(OutputBinding.class);
    }

    @Override
    protected OutputBinding createBindingWithSecret(String wrongSecret) {
        return manifest().with("securityToken", wrongSecret).create(OutputBinding.class);
    }

    @Override
    protected boolean logsInAtInit() {
        return false;
    }

    @Override
    protected BindingRequest write(byte[] payload) {
        return new BindingRequest("create", payload, Map.of());
    }

    @Override
    protected List<byte[]> written() {
        return received.stream().map(Received::body).toList();
    }

    @Override
    protected Restart restart() {
        return new Restart() {
            @Override
            public void stop() {
                server.disposeNow(Duration.ofMinutes(1));
            }

            @Override
            public void start() {
                FreePorts.awaitFree(port);
                server = serve(HttpServer.create().port(port));
            }
        };
    }

    @Override
    protected List<BindingRequest> invalidRequests() {
        Stream<Map<String, String>> paths = Stream.of(
                        "..", "a/../../b", "%2e%2E/b", "..%2fb", "%252e%252e/b", "..\\b", "..;/b", "..?a", "a\r\nX: y")
                .map(path -> Map.of("path", path));
        Stream<Map<String, String>> headers =
                Stream.of(Map.of("X-A", "a\r\nX-B: b"), Map.of("X-A: a\nX-B", "b"), Map.of("traceparent", "a\nX-B: b"));
        return Stream.concat(paths, headers)
                .map(metadata -> request("get", metadata))
                .toList();
    }

    private static BindingRequest request(String operation, Map<String, String> metadata) {
        return new BindingRequest(operation, "\"data\"".getBytes(UTF_8), metadata);
    }

    private BindingResponse call(String operation, Map<String, String> metadata) {
        return result(binding().invoke(request(operation, metadata)));
    }

    private Received last() {
        return received.get(received.size() - 1);
    }

    @Test
    void the_operation_is_the_method_and_only_three_have_a_body() {
        for (String operation : binding().operations()) {
            BindingResponse response = call(operation, Map.of());

            String method = operation.equals("create") ? "POST" : operation.toUpperCase(Locale.ROOT);
            boolean hasBody = method.startsWith("P");
            assertThat(last().line()).isEqualTo(method + " /base/");
            assertThat(last().body()).asString(UTF_8).isEqualTo(hasBody ? "\"data\"" : "");
            assertThat(last().headers().get("Content-Type"))
                    .isEqualTo(hasBody ? "application/json; charset=utf-8" : null);
            assertThat(last().headers().get("Transfer-Encoding")).as(method).isNull();
            assertThat(response.data()).asString(UTF_8).isEqualTo(method.equals("HEAD") ? "" : "the response");
            assertThat(response.metadata())
                    .containsAllEntriesOf(Map.of("statusCode", "200", "status", "200 OK", "X-Two", "a, b"));
        }
    }

    /** A linger of 0 resets the connection. HTTP clients commonly repeat a request whose pooled connection ends. */
    @ParameterizedTest
    @ValueSource(strings = {"0", "-1"})
    void a_request_whose_connection_ends_without_a_response_is_not_sent_again(String linger) {
        for (String operation : List.of("get", "post")) {
            call(operation, Map.of());
            received.clear();

            assertThat(failureOf(binding().invoke(request(operation, Map.of("X-Linger", linger)))))
                    .hasMessageContaining("Connection");
            assertThat(received).hasSize(1);
        }
    }

    @Test
    void a_path_stays_below_the_url() {
        Map.of(
                        "//localhost/a",
                        "/base/localhost/a",
                        "@localhost",
                        "/base/@localhost",
                        "a b/ü/100%/a%2Fb..c?q=../{x}#f",
                        "/base/a%20b/%C3%BC/100%25/a%2Fb..c?q=../%7Bx%7D%23f",
                        "tags/c#/new",
                        "/base/tags/c%23/new")
                .forEach((path, target) -> {
                    call("get", Map.of("path", path));
                    assertThat(last().line()).isEqualTo("GET " + target);
                });

        OutputBinding withLogin = open(manifest().with("url", "http://me:p%40ss@127.0.0.1:" + port + "?key=1"));
        result(withLogin.invoke(request("get", Map.of("path", "a?b=2"))));
        assertThat(last().line()).isEqualTo("GET /a?key=1&b=2");
        assertThat(last().headers().get("Authorization")).isEqualTo("Basic bWU6cEBzcw==");
    }

    @Test
    void text_is_sent_in_the_charset_of_the_content_type_and_bytes_as_they_are() {
        OutputBinding binding = open(manifest());

        result(DataOrigin.TEXT.mark(binding.invoke(text("Größe", "ISO-8859-1"))));
        assertThat(last().body()).isEqualTo("Größe".getBytes(ISO_8859_1));

        result(binding.invoke(text("Größe", "ISO-8859-1")));
        assertThat(last().body()).isEqualTo("Größe".getBytes(UTF_8));

        result(DataOrigin.TEXT.mark(binding.invoke(text("Größe", "binary"))));
        assertThat(last().body()).isEqualTo("Größe".getBytes(UTF_8));

        assertThat(failureOf(DataOrigin.TEXT.mark(binding.invoke(text("東京", "ISO-8859-1")))))
                .isInstanceOf(BindingException.class)
                .hasMessageContaining("cannot be written in ISO-8859-1");
        assertThat(received).hasSize(3);
    }

    private static BindingRequest text(String text, String charset) {
        return new BindingRequest(
                "post", text.getBytes(UTF_8), Map.of("Content-Type", "text/plain; charset=" + charset));
    }

    @Test
    void metadata_with_a_capital_letter_and_the_trace_context_are_headers() {
        call(
                "post",
                Map.of(
                        "Content-Type", "text/plain",
                        "X-Name", "\u010d\u010aX: y",
                        "lower", "no",
                        "Traceparent", "of the caller",
                        "traceparent", "of the runtime",
                        "Host", "localhost",
                        "Content-Length", "1"));

        HttpHeaders headers = last().headers();
        assertThat(headers.getAll("Content-Type")).containsExactly("text/plain");
        assertThat(headers.get("X-Name").getBytes(ISO_8859_1)).asString(UTF_8).isEqualTo("\u010d\u010aX: y");
        assertThat(headers.get("lower")).isNull();
        assertThat(headers.getAll("traceparent")).containsExactly("of the runtime");
        assertThat(headers.get("Host")).isEqualTo("127.0.0.1:" + port);
        assertThat(last().body()).hasSize(6);
    }

    @Test
    void a_status_other_than_2xx_fails_unless_manifest_or_request_say_otherwise() {
        BindingRequest missing = request("get", Map.of("X-Status", "404"));

        assertThat(failureOf(binding().invoke(missing)))
                .hasMessage("received status code 404")
                .isInstanceOfSatisfying(
                        BindingException.class,
                        failure -> assertThat(failure.metadata()).containsEntry("statusCode", "404"));
        assertThat(call("get", Map.of("X-Status", "404", "errorIfNot2XX", "false"))
                        .metadata())
                .containsEntry("status", "404 Not Found");
        assertThat(result(open(manifest().with("errorIfNot2XX", "false")).invoke(missing))
                        .data())
                .isNotEmpty();
    }

    @Test
    void a_redirect_is_followed_on_the_same_server_only() {
        call("post", Map.of("X-Status", "307", "X-Location", "moved"));
        assertThat(last().line()).isEqualTo("POST /base/moved");
        assertThat(last().body()).isNotEmpty();
        call("post", Map.of("X-Status", "303", "X-Location", "/moved"));
        assertThat(last().line()).isEqualTo("GET /moved");
        assertThat(failureOf(binding().invoke(request("get", Map.of("X-Status", "302", "X-Location", "again")))))
                .hasMessage("stopped after 10 redirects");

        DisposableServer other = serve(HttpServer.create().port(0));
        try {
            received.clear();
            String location = "//127.0.0.1:" + other.port() + "/moved";
            assertThat(failureOf(binding().invoke(request("get", Map.of("X-Status", "307", "X-Location", location)))))
                    .hasMessageContaining("another server");
            assertThat(received).hasSize(1);
        } finally {
            other.disposeNow(Duration.ofMinutes(1));
        }
    }

    @Test
    void a_response_that_is_too_large_or_too_late_fails() {
        assertThat(failureOf(open(manifest().with("maxResponseBodySize", "11")).invoke(request("get", Map.of()))))
                .hasMessageContaining("maxResponseBodySize");
        result(open(manifest().with("maxResponseBodySize", "12")).invoke(request("get", Map.of())));
        assertThat(failureOf(
                        open(manifest().with("responseTimeout", "20ms")).invoke(request("get", Map.of("X-Hang", "")))))
                .hasMessageContaining("responseTimeout");
    }

    @Test
    void both_sides_are_verified_with_certificates_from_text_or_files(@TempDir Path folder) throws Exception {
        TestCertificate own = TestCertificate.create();
        SslContext context = SslContextBuilder.forServer(Pem.privateKey(own.key()), Pem.certificates(own.certificate()))
                .trustManager(Pem.certificates(own.authority()))
                .clientAuth(ClientAuth.REQUIRE)
                .build();
        server.disposeNow(Duration.ofMinutes(1));
        server = serve(HttpServer.create().port(0).secure(tls -> tls.sslContext(context)));
        TestManifest anonymous =
                manifest().with("url", "https://127.0.0.1:" + server.port()).with("MTLSRootCA", own.authority());
        TestManifest known = anonymous
                .with("mtlsClientCert", own.certificate())
                .with(
                        "MTLSClientKey",
                        Files.writeString(folder.resolve("key"), own.key()).toString());
        BindingRequest get = request("get", Map.of());

        result(open(known).invoke(get));

        failureOf(open(anonymous).invoke(get));
        failureOf(open(known.with("MTLSRootCA", TestCertificate.create().authority()))
                .invoke(get));
        failureOf(open(known.with("url", "https://localhost:" + server.port())).invoke(get));
        assertThat(received).hasSize(1);
        assertThatThrownBy(() -> open(known.with("MTLSClientKey", "half-a-key")))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageNotContaining("half-a-key");
    }

    @ParameterizedTest
    @ValueSource(strings = {"127.0.0.1/s3cret", "file:///s3cret", "http:///s3cret", "http://127.0.0.1:99999/s3cret"})
    void an_invalid_url_is_refused_without_being_shown(String url) {
        assertThatThrownBy(() -> manifest().with("url", url).create(OutputBinding.class))
                .isInstanceOf(InvalidComponentException.class)
                .hasMessageNotContaining("s3cret");
    }

    @Test
    void gzip_is_decoded_up_to_the_limit_unless_the_caller_names_encodings() throws IOException {
        OutputBinding binding = open(manifest().with("maxResponseBodySize", "100000"));
        Map<String, String> echo = Map.of("X-Encoding", "gzip");
        byte[] compressed = gzip(new byte[100_000]);

        BindingResponse response = result(binding.invoke(new BindingRequest("post", compressed, echo)));

        assertThat(response.data()).isEqualTo(new byte[100_000]);
        assertThat(response.metadata()).doesNotContainKeys("Content-Encoding", "Content-Length");
        assertThat(failureOf(binding.invoke(new BindingRequest("post", gzip(new byte[100_001]), echo))))
                .hasMessageContaining("maxResponseBodySize");
        assertThat(failureOf(binding.invoke(new BindingRequest("post", new byte[] {1}, echo))))
                .hasMessageContaining("not valid gzip");
        Map<String, String> accepting = Map.of("X-Encoding", "gzip", "Accept-Encoding", "gzip");
        assertThat(result(binding.invoke(new BindingRequest("post", compressed, accepting)))
                        .data())
                .isEqualTo(compressed);
    }

    @Test
    void a_header_of_a_response_that_is_not_utf8_is_read_as_latin1() {
        OutputBinding binding = open(manifest());

        BindingResponse response =
                result(binding.invoke(new BindingRequest("get", new byte[0], Map.of("X-Latin", "yes"))));

        assertThat(response.metadata()).containsEntry("X-Name", "Größe");
    }

    private static byte[] gzip(byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(bytes)) {
            gzip.write(content);
        }
        return bytes.toByteArray();
    }
}
