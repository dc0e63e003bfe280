package dev.inlay.services.azure;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.failureOf;
import static dev.inlay.testkit.internal.component.Calls.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.azure.core.credential.AccessToken;
import com.azure.core.credential.TokenRequestContext;
import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpMethod;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.util.BinaryData;
import com.sun.net.httpserver.HttpServer;
import dev.inlay.azure.internal.AzureHttp;
import dev.inlay.azure.internal.EntraId;
import dev.inlay.azure.internal.WholeResponse;
import dev.inlay.binding.OutputBinding;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.component.ComponentCode;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.identity.TestAuthority;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Logins, retries and logs, mostly with mocks, because Azurite neither issues tokens nor throttles. */
class AzureSupportTests {

    private static final Map<String, String> APPLICATION = Map.of(
            "accountName", "shop", "containerName", "orders", "tenantId", "my-tenant", "spnClientId", "my-client");

    private static final String REFUSAL =
            "{\"error\":\"invalid_client\",\"error_description\":\"AADSTS7000222: the secret has expired\"}";

    private final List<String> requests = new CopyOnWriteArrayList<>();

    private static TestManifest manifest() {
        return TestManifest.of("state.azure.blobstorage").with(APPLICATION);
    }

    /** Entra ID in memory: no request leaves the process. */
    private Mono<HttpResponse> entra(HttpRequest request) {
        BinaryData sent = request.getBodyAsBinaryData();
        requests.add(request.getUrl() + " " + sent);
        String body = request.getUrl().getPath().endsWith("/token")
                ? "{\"access_token\":\"the-token\",\"token_type\":\"Bearer\",\"expires_in\":3600}"
                : "{\"tenant_discovery_endpoint\":\"unused\",\"metadata\":[]}";
        return Mono.just(new WholeResponse(request, 200, new HttpHeaders(), body.getBytes(UTF_8)));
    }

    private static Mono<AccessToken> token(TestManifest manifest, HttpClient entra) {
        return new EntraId(manifest.context().metadata())
                .credential(entra)
                .getToken(new TokenRequestContext().addScopes("https://storage.azure.com/.default"));
    }

    private String token(TestManifest manifest) {
        return result(token(manifest, this::entra)).getToken();
    }

    private static String certificate() {
        Svid identity = TestAuthority.create(
                        "shop", KeyAlgorithm.ECDSA, TimeSource.system().now().minusSeconds(60))
                .issue(new SpiffeId("shop", "default", "shop"), KeyAlgorithm.RSA, Duration.ofDays(1), "127.0.0.1");
        return Pem.of(identity.chain()) + Pem.of(identity.key());
    }

    @Test
    void a_client_secret_gets_a_token_from_the_authority_of_its_cloud() {
        assertThat(token(manifest()
                        .with(Map.of("azureClientSecret", "the-secret", "azureEnvironment", "AzureChinaCloud"))))
                .isEqualTo("the-token");

        assertThat(requests)
                .last()
                .asString()
                .startsWith("https://login.partner.microsoftonline.cn/my-tenant/")
                .contains("client_secret=the-secret", "client_id=my-client");
    }

    @Test
    void a_configured_login_that_is_refused_is_the_only_one_tried() {
        HttpClient refusing = request -> entra(request)
                .map(response -> request.getUrl().getPath().endsWith("/token")
                        ? new WholeResponse(request, 401, new HttpHeaders(), REFUSAL.getBytes(UTF_8))
                        : response);
        TestManifest both = manifest().with(Map.of("azureClientSecret", "expired", "azureCertificate", certificate()));

        assertThat(failureOf(token(both, refusing))).hasStackTraceContaining("AADSTS7000222");
        assertThat(requests)
                .allMatch(request -> request.startsWith("https://login.microsoftonline.com"))
                .filteredOn(request -> request.contains("/token "))
                .isNotEmpty()
                .allMatch(request -> request.contains("client_secret=expired"));
    }

    @Test
    void a_certificate_gets_a_token() {
        assertThat(token(manifest().with("azureCertificate", certificate()))).isEqualTo("the-token");
        assertThat(requests).last().asString().contains("client_assertion=");
    }

    /** Only builds them: asking for a token would call the metadata service or start a program. */
    @Test
    void a_managed_identity_and_the_cli_need_none_of_the_excluded_libraries_to_be_set_up() {
        assertThat(new EntraId(manifest()
                                .with("azureAuthMethods", "mi, cli")
                                .context()
                                .metadata())
                        .credential(this::entra))
                .isNotNull();
        assertThat(requests).isEmpty();
    }

    @Test
    void the_address_follows_from_the_account_and_its_cloud() {
        TestManifest keyed = manifest().with("storageAccessKey", Azurite.KEY);

        assertThat(keyed.create(StateStore.class).address()).isEqualTo("shop.blob.core.windows.net/orders");
        assertThat(keyed.with("azureCloud", "AzureUSGovernment")
                        .create(StateStore.class)
                        .address())
                .isEqualTo("shop.blob.core.usgovcloudapi.net/orders");
        assertThat(Stores.table(Map.of(
                                "accountName",
                                "shop",
                                "accountKey",
                                Azurite.KEY,
                                "table",
                                "orders",
                                "cosmosDbMode",
                                "true"))
                        .address())
                .isEqualTo("shop.table.cosmos.azure.com/orders");
    }

    @Test
    void fields_that_cannot_work_are_refused_without_showing_a_secret() {
        for (Map<String, String> fields : List.of(
                Map.of("accountKey", "s3cret!"),
                Map.of("connectionString", "s3cret"),
                Map.of("connectionString", "AccountName=shop;Key=s3cret"),
                Map.of("endpoint", "https://host/?sig=s3cret"),
                Map.of("endpoint", "http://127.0.0.1:1", "clientSecret", "s3cret"),
                Map.of("accountName", "other.example/"),
                Map.of("azureAuthMethods", "none"),
                Map.of("azureAuthMethods", "spiffe"),
                Map.of("azureAuthMethods", "creds"),
                Map.of("azureEnvironment", "Moon"),
                Map.of("containerName", "Orders"))) {
            assertThatThrownBy(() -> manifest().with(fields).create(StateStore.class), "%s", fields)
                    .isInstanceOf(InvalidComponentException.class)
                    .hasMessageMatching(".*\\((expected|cure): .*")
                    .hasMessageNotContaining("s3cret");
        }
    }

    private void withServer(int status, String code, Consumer<Map<String, String>> test) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.add(exchange.getRequestMethod() + " "
                    + new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.getResponseHeaders().add("x-ms-error-code", code);
            exchange.sendResponseHeaders(status, -1);
            exchange.close();
        });
        server.start();
        try {
            test.accept(Map.of(
                    "accountName",
                    "shop",
                    "accountKey",
                    Azurite.KEY,
                    "endpoint",
                    "http://127.0.0.1:" + server.getAddress().getPort()));
        } finally {
            server.stop(0);
        }
    }

    @Test
    void a_conditional_write_that_may_have_been_executed_is_not_repeated() throws IOException {
        withServer(500, "OperationTimedOut", fields -> {
            StateStore store = manifest().with(fields).with("retryCount", "1").create(StateStore.class);

            assertThat(failureOf(store.set(Stores.text("k", "conditional", "\"0x1\""))))
                    .hasMessageContaining("500 OperationTimedOut")
                    .hasCauseInstanceOf(IOException.class);
            assertThat(failureOf(store.set(Stores.text("k", "plain", null)))).hasMessageContaining("500");
            assertThat(failureOf(store.delete(new StoreDelete("k")))).hasMessageContaining("500");
            assertThat(requests).containsExactly("PUT conditional", "PUT plain", "PUT plain", "DELETE ", "DELETE ");
        });
    }

    @Test
    void a_class_that_is_missing_when_a_response_is_decoded_fails_the_call() throws IOException {
        withServer(403, "AuthenticationFailed", fields -> {
            Mono<Object> call = AzureHttp.client()
                    .send(new HttpRequest(HttpMethod.GET, fields.get("endpoint")))
                    .flatMap(response -> {
                        throw new NoClassDefFoundError("XmlMapper");
                    });

            assertThat(failureOf(ComponentCode.guard(call))).hasMessageContainingAll("cannot be loaded", "XmlMapper");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nx"})
    void a_request_fails_if_the_service_falls_silent_before_or_within_its_response(String sent) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var call = new AzureHttp(Duration.ofSeconds(2))
                    .send(new HttpRequest(HttpMethod.GET, "http://127.0.0.1:" + server.getLocalPort()))
                    .toFuture();
            server.setSoTimeout(30_000);
            try (Socket connection = server.accept()) {
                assertThat(connection.getInputStream().read()).isPositive();
                connection.getOutputStream().write(sent.getBytes(UTF_8));

                assertThat(failureOf(Mono.fromFuture(call)))
                        .cause()
                        .isInstanceOfAny(HttpTimeoutException.class, TimeoutException.class);
            }
        }
    }

    @Test
    void a_throttled_write_is_repeated() throws IOException {
        withServer(503, "ServerBusy", fields -> {
            StateStore store =
                    manifest().with(fields).with("getBlobRetryCount", "1").create(StateStore.class);

            assertThat(failureOf(store.set(Stores.text("k", "1", "\"0x1\"")))).hasMessageContaining("ServerBusy");
            assertThat(requests).hasSize(2);
        });
    }

    @Test
    void a_carriage_return_is_sent_so_that_an_xml_parser_keeps_it() throws IOException {
        withServer(404, "QueueNotFound", fields -> {
            OutputBinding queue = TestManifest.of("bindings.azure.storagequeues")
                    .with(fields)
                    .with("queue", "orders")
                    .create(OutputBinding.class);

            assertThat(failureOf(queue.invoke(BlobBindingTests.request("create", "a\r\nb"))))
                    .hasMessageContaining("QueueNotFound");
            assertThat(requests).singleElement().asString().containsPattern("a&#(13|x[dD]);\nb");
        });
    }

    @Test
    void a_connection_string_logs_in_and_expected_responses_are_not_logged() {
        Azurite server = Azurite.shared();
        String name = server.newName();
        var log = new ListAppender<ILoggingEvent>();
        var sdk = (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("com.azure");
        sdk.setLevel(Level.INFO);
        sdk.addAppender(log);
        log.start();
        try {
            for (StateStore store : List.of(
                    Stores.blobs("v2", Map.of("connectionString", server.connectionString(), "container", name)),
                    Stores.table(Map.of("connectionString", server.connectionString(), "table", name)))) {
                await(store.init());
                await(store.init());
                assertThat(await(store.get(new StoreGet("a||k")))).isNull();
                await(store.delete(new StoreDelete("a||k")));
                Stores.set(store, "a||k", "1");
                String stale = result(store.get(new StoreGet("a||k"))).etag();
                Stores.set(store, "a||k", "2");
                assertThat(failureOf(store.set(Stores.text("a||k", "3", stale))))
                        .isInstanceOf(EtagMismatchException.class);
                await(store.close());
                assertThat(log.list).isEmpty();
            }
        } finally {
            sdk.detachAppender(log);
            sdk.setLevel(null);
        }
    }

    @Test
    void a_signature_that_has_expired_is_unhealthy_and_one_for_blobs_alone_is_not() throws IOException {
        withServer(
                403,
                "AuthenticationFailed",
                fields -> assertThat(failureOf(signed(fields).ping())).hasMessageContaining("AuthenticationFailed"));
        withServer(403, "AuthorizationFailure", fields -> await(signed(fields).ping()));
    }

    private static StateStore signed(Map<String, String> fields) {
        String connection =
                "BlobEndpoint=" + fields.get("endpoint") + "/shop;SharedAccessSignature=sv=2025-01-05&sig=a";
        return Stores.blobs("v2", Map.of("connectionString", connection, "containerName", "orders"));
    }
}
