package dev.inlay.internal.network.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.internal.endpoint.ApiServerFixture;
import dev.inlay.internal.network.api.ApiOptions;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

/** The API itself is on a Unix domain socket, because not every system has a second loopback address. */
class IngressAddressTests {

    private static final String METHOD = "/v1.0/invoke/app/method/order";

    private final ApiServerFixture api = new ApiServerFixture();
    private final List<String> called = new CopyOnWriteArrayList<>();
    private int port;

    @TempDir
    private Path folder;

    @AfterEach
    void stop() {
        api.close();
    }

    private static ApiOptions options(String listenAddress, @Nullable Path sockets, @Nullable String token) {
        return new ApiOptions(
                List.of(listenAddress),
                0,
                0,
                null,
                "",
                sockets,
                token,
                "none",
                4 << 20,
                4 << 10,
                false,
                List.of("127.0.0.1"));
    }

    private HttpApiServer start(@Nullable String token) {
        api.application = request -> {
            called.add(request.appId());
            return Mono.just(ApiServerFixture.text("done"));
        };
        HttpApiServer server = api.start(options("127.0.0.1", folder, token), builder -> builder);
        port = ((InetSocketAddress) server.ingressAddresses().get(0)).getPort();
        return server;
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket("127.0.0.1", port);
        socket.setSoTimeout((int) ApiServerFixture.LIMIT.toMillis());
        return socket;
    }

    private static String send(Socket socket, String verb, String path, @Nullable String header) throws IOException {
        ApiServerFixture.write(
                socket,
                verb + " " + path + " HTTP/1.1\r\nHost: orders.example\r\n" + (header == null ? "" : header + "\r\n")
                        + "\r\n");
        return ApiServerFixture.readUntil(socket, "\r\n\r\n");
    }

    private String send(String verb, String path, @Nullable String header) throws IOException {
        try (Socket socket = connect()) {
            return send(socket, verb, path, header);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "POST, /v1.0/invoke/app/method/order,",
        "GET, /v1.0/invoke/app.default/method/order,",
        "GET, /order, dapr-app-id: app",
        "GET, /v1.0/metadata,"
    })
    void servesTheMethodsOfTheApplicationAndMetadataUnderAnyHostName(String verb, String path, @Nullable String header)
            throws IOException {
        start(null);

        assertThat(send(verb, path, header)).startsWith("HTTP/1.1 200");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /v1.0/state/statestore/order,",
        "GET, /v1.0/secrets/kubernetes/bulk,",
        "POST, /v1.0/publish/pubsub/orders,",
        "PUT, /v1.0/actors/Customer/1/method/order,",
        "PUT, /v1.0/metadata/key,",
        "POST, /v1.0/shutdown,",
        "GET, /v1.0-alpha1/components,",
        "GET, /v1.0/invoke/other/method/order,",
        "GET, /v1.0/invoke/app.other/method/order,",
        "GET, /v1.0/invoke/http://127.0.0.1:1/method/v1.0/state/statestore/order,",
        "GET, /v1.0/invoke/app/method/order, dapr-app-id: other",
        "GET, /v1.0/invoke/app/method/order, Authorization: Basic ZGFwci1hcHAtaWQ6b3RoZXI=",
        "POST, /v1.0/invoke/app/method/order, Origin: https://other.example"
    })
    void rejectsEverythingElse(String verb, String path, @Nullable String header) throws IOException {
        start(null);

        assertThat(send(verb, path, header)).startsWith("HTTP/1.1 403");
        assertThat(called).isEmpty();
        assertThat(api.shutdowns).hasValue(0);
    }

    @Test
    void dotSegmentsDoNotChangeTheTarget() throws IOException {
        start(null);

        send("POST", "/v1.0/invoke/app/method/../../../shutdown", null);
        send("GET", "/v1.0/invoke/app/method/../../other/method/order", null);

        assertThat(called).containsExactly("app", "app");
        assertThat(api.shutdowns).hasValue(0);
    }

    @Test
    void aTokenIsRequiredAndOpensNothingMore() throws IOException {
        start("secret");

        assertThat(send("GET", METHOD, null)).startsWith("HTTP/1.1 401");
        assertThat(send("GET", METHOD, "dapr-api-token: secret")).startsWith("HTTP/1.1 200");
        assertThat(send("POST", "/v1.0/shutdown", "dapr-api-token: secret")).startsWith("HTTP/1.1 403");
    }

    @Test
    void drainingAnswersTheNextRequestOfAConnectionAndClosesIt() throws IOException {
        HttpApiServer server = start(null);
        try (Socket persistent = connect()) {
            assertThat(send(persistent, "GET", METHOD, null)).doesNotContainIgnoringCase("connection: close");

            server.drainIngress().block(ApiServerFixture.LIMIT);

            assertThat(send(persistent, "GET", METHOD, null))
                    .contains(" 200")
                    .containsIgnoringCase("connection: close");
        }
        assertThatThrownBy(this::connect).isInstanceOf(ConnectException.class);
    }

    @Test
    void theStartFailsIfTheWholeApiListensOnAllAddresses() {
        assertThatThrownBy(() -> api.start(options("0.0.0.0", null, null), builder -> builder))
                .hasMessageContaining("the whole API listens on [0.0.0.0]");
    }
}
