package dev.inlay.services;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.icegreen.greenmail.util.GreenMail;
import com.icegreen.greenmail.util.ServerSetup;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.inlay.services.mongodb.MongoServer;
import dev.inlay.services.mqtt.Mosquitto;
import dev.inlay.services.s3.SeaweedServer;
import dev.inlay.services.vault.VaultServer;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.process.FreePorts;
import jakarta.mail.MessagingException;
import jakarta.mail.internet.MimeMessage;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Base64;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uses a component of each module in the packaged sidecar. Only there do the modules have a class loader of their own, and the versions of
 * Netty and Reactor that its jar has.
 */
class SidecarModulesTests {

    static final Path SIDECAR = Path.of("../../sidecar/target/bin/daprd").toAbsolutePath();

    private static final String KEYS = "/v1.0-alpha1/crypto/keys/";

    private static final Map<String, String> APP_RESPONSES = Map.of(
            "/dapr/config", "{\"entities\": [\"Cart\"]}",
            "/dapr/subscribe", "[{\"pubsubname\": \"mqtt\", \"topic\": \"orders\", \"route\": \"/orders\"}]");

    @RegisterExtension
    static final Mosquitto MOSQUITTO = new Mosquitto();

    private static final Deque<AutoCloseable> STARTED = new ArrayDeque<>();
    private static final List<String> EVENTS = new CopyOnWriteArrayList<>();

    private static GreenMail mail;
    private static Daprd sidecar;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        VaultServer vault = new VaultServer(Files.createDirectory(folder.resolve("vault")));
        STARTED.push(vault);
        vault.write(
                "dapr/mysql", Map.of("dsn", MySqlServer.dsn(MySqlServer.shared().port())));
        Map<String, Object> inMySql =
                Map.of("connectionString", MySqlServer.dsn(MySqlServer.shared().port()) + "sidecar");
        vault.write("dapr/card", Map.of("pin", "1234"));
        MongoServer mongo = MongoServer.replicaSet(folder.resolve("mongo"));
        STARTED.push(mongo);
        ServerSetup smtp = new ServerSetup(FreePorts.find(), "127.0.0.1", ServerSetup.PROTOCOL_SMTP);
        smtp.setServerStartupTimeout(Calls.TIMEOUT.toMillis());
        mail = new GreenMail(smtp.startTlsEnabled(false));
        mail.setUser("shop@example.com", "shop", "secret");
        mail.start();
        STARTED.push(mail::stop);
        Path keys = Files.createDirectory(folder.resolve("keys"));
        Files.writeString(keys.resolve("cards"), "MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=");

        sidecar = Daprd.withAppId("shop")
                .program(SIDECAR)
                .environment("JAVA_HOME", System.getProperty("java.home"))
                .environment("HOME", folder.toString())
                .appPort(startApplication())
                .flag("--placement-host-address=local")
                .resource(component(
                        "vault",
                        "secretstores.hashicorp.vault",
                        Map.of("vaultAddr", vault.url(), "vaultToken", vault.rootToken())))
                .resource(
                        component("mongodb", "state.mongodb", Map.of("host", mongo.host(), "actorStateStore", "true")))
                .resource("""
                        apiVersion: dapr.io/v1alpha1
                        kind: Component
                        metadata: {name: mysql}
                        auth: {secretStore: vault}
                        spec:
                          type: state.mysql
                          version: v1
                          initTimeout: 1m
                          metadata:
                            - {name: connectionString, secretKeyRef: {name: mysql, key: dsn}}
                            - {name: schemaName, value: sidecar}
                        """)
                .resource(component("locks", "lock.mysql", inMySql))
                .resource(component("tables", "pubsub.mysql", inMySql))
                .resource(component("mqtt", "pubsub.mqtt3", Map.of("url", MOSQUITTO.url())))
                // With an endpoint, a region and keys, the SDK looks for none of them.
                .resource(component(
                        "s3",
                        "bindings.aws.s3",
                        Map.of(
                                "bucket",
                                "kit",
                                "region",
                                "us-east-1",
                                "endpoint",
                                "http://" + SeaweedServer.shared().address(),
                                "forcePathStyle",
                                "true",
                                "accessKey",
                                SeaweedServer.ACCESS_KEY,
                                "secretKey",
                                SeaweedServer.SECRET_KEY)))
                .resource(component(
                        "mail",
                        "bindings.smtp",
                        Map.of("host", "127.0.0.1", "port", smtp.getPort(), "user", "shop", "password", "secret")))
                .resource(component("keys", "crypto.dapr.localstorage", Map.of("path", keys)))
                .start(folder);
        STARTED.push(sidecar);
        sidecar.awaitApplication();
    }

    @AfterAll
    static void stop() throws Exception {
        while (!STARTED.isEmpty()) {
            STARTED.pop().close();
        }
    }

    /** All modules load their classes at once, which takes longer than the default timeout on a busy machine. */
    static String component(String name, String type, Map<String, Object> fields) {
        StringBuilder manifest = new StringBuilder("""
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: %s}
                spec:
                  type: %s
                  version: v1
                  initTimeout: 1m
                  metadata:
                """.formatted(name, type));
        fields.forEach((field, value) -> manifest.append("    - {name: %s, value: '%s'}\n".formatted(field, value)));
        return manifest.toString();
    }

    private static int startApplication() throws IOException {
        HttpServer app = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        app.createContext("/", SidecarModulesTests::respond);
        app.start();
        STARTED.push(() -> app.stop(0));
        return app.getAddress().getPort();
    }

    private static void respond(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            String request = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            if (path.equals("/orders")) {
                EVENTS.add(request);
            }
            byte[] response = APP_RESPONSES.getOrDefault(path, "{}").getBytes(UTF_8);
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(200, response.length);
            exchange.getResponseBody().write(response);
        }
    }

    private static String call(String method, String path, String body) {
        return new String(
                bodyOf(sidecar.send(method, "/v1.0/" + path, body, "Content-Type", "application/json")), UTF_8);
    }

    private static byte[] bodyOf(HttpResponse<byte[]> response) {
        assertThat(response.statusCode())
                .as(() -> new String(response.body(), UTF_8) + "\n" + String.join("\n", sidecar.log()))
                .isBetween(200, 204);
        return response.body();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mongodb", "mysql"})
    void state_is_saved_and_read(String store) {
        call("POST", "state/" + store, "[{\"key\": \"order\", \"value\": {\"item\":\"tea\"}}]");

        assertThat(call("GET", "state/" + store + "/order", "")).isEqualToIgnoringWhitespace("{\"item\":\"tea\"}");
    }

    @Test
    void an_actor_keeps_its_state_in_mongodb() {
        call("PUT", "actors/Cart/ann/method/open", "");

        call(
                "POST",
                "actors/Cart/ann/state",
                "[{\"operation\": \"upsert\", \"request\": {\"key\": \"item\", \"value\": \"tea\"}}]");

        assertThat(call("GET", "actors/Cart/ann/state/item", "")).isEqualTo("\"tea\"");
    }

    @Test
    void locks_and_events_are_in_mysql() {
        MySqlServer.shared()
                .execute("INSERT INTO sidecar.inlay_pubsub_groups (topic, name) VALUES ('parcels', 'depot')");

        call("POST", "publish/tables/parcels", "{\"item\":\"tea\"}");

        assertThat(MySqlServer.shared().execute("SELECT data FROM sidecar.inlay_pubsub_messages"))
                .singleElement()
                .asString()
                .contains("{\"item\":\"tea\"}");
        assertThat(MySqlServer.shared().execute("SELECT step FROM sidecar.inlay_locks_version"))
                .containsExactly("1");
    }

    @Test
    void a_secret_comes_from_vault() {
        assertThat(call("GET", "secrets/vault/card", "")).isEqualTo("{\"pin\":\"1234\"}");
    }

    @Test
    void an_event_is_delivered_through_mqtt() {
        // The broker drops what is published before the subscription, which may begin after the sidecar is healthy.
        await().atMost(Calls.TIMEOUT).until(() -> {
            call("POST", "publish/mqtt/orders", "{\"item\":\"tea\"}");
            return !EVENTS.isEmpty();
        });

        assertThat(EVENTS.get(0)).contains("\"data\":{\"item\":\"tea\"}");
    }

    @Test
    void an_object_is_written_to_s3_read_and_listed() {
        call("POST", "bindings/s3", """
                {"operation": "create", "data": "an invoice", "metadata": {"key": "sidecar/1"}}""");

        assertThat(call("POST", "bindings/s3", """
                {"operation": "get", "metadata": {"key": "sidecar/1"}}""")).isEqualTo("an invoice");
        assertThat(call("POST", "bindings/s3", """
                {"operation": "list", "data": {"prefix": "sidecar/"}}""")).contains("\"sidecar/1\"");
    }

    @Test
    void a_mail_is_sent() throws IOException, MessagingException {
        call("POST", "bindings/mail", """
                {"operation": "create", "data": "<p>Grüße</p>",
                 "metadata": {"emailFrom": "shop@example.com", "emailTo": "ann@example.com", "subject": "Tea"}}""");

        assertThat(mail.waitForIncomingEmail(Calls.TIMEOUT.toMillis(), 1)).isTrue();
        MimeMessage received = mail.getReceivedMessages()[0];
        assertThat(received.getSubject()).isEqualTo("Tea");
        assertThat(received.getContent()).asString().contains("<p>Grüße</p>");
    }

    /** The sizes are around those of a segment. */
    @ParameterizedTest
    @ValueSource(ints = {0, 6, 65_536, 65_537, 150_000})
    void a_key_in_a_folder_encrypts_and_decrypts(int size) throws IOException, InterruptedException {
        String text = "a card".repeat(size).substring(0, size);
        byte[] message = bodyOf(sidecar.send(
                "PUT", KEYS + "encrypt", text, "dapr-key-name", "cards", "dapr-key-wrap-algorithm", "A256KW"));

        assertThat(message).asString(UTF_8).startsWith("dapr.io/enc/v1").doesNotContain("a card");
        assertThat(bodyOf(decrypt(message))).asString(UTF_8).isEqualTo(text);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void the_native_library_decrypts_a_message_of_the_jdk_unless_it_was_changed()
            throws IOException, InterruptedException {
        byte[] message = Base64.getMimeDecoder().decode("""
                ZGFwci5pby9lbmMvdjEKeyJrIjoiY2FyZHMiLCJrdyI6MSwid2ZrIjoiN0ZjTXJsTTdMYVByWkY1NllCWG4yMEpwL25XaTk1RVh6
                c0hxck9YZ1VzbFRYakI1NFNnNjhBPT0iLCJjcGgiOjEsIm5wIjoiak55UUtyQU8rdz09In0KUENJUjJIVzhJVE5BZWZtQVFHNkI3
                Mk5WZHVhem1YVGFiTFdsdFJkS1c4az0KdV0Kco3gxxjiAo0TRzCyDcfg/fDw8A==
                """);

        assertThat(sidecar.log()).anyMatch(line -> line.contains("AES-GCM uses AmazonCorrettoCryptoProvider"));
        assertThat(bodyOf(decrypt(message))).asString(UTF_8).isEqualTo("a card");
        message[message.length - 1]++;
        assertThat(decrypt(message).body()).asString(UTF_8).contains("segment").doesNotContain("a card");
    }

    private static HttpResponse<byte[]> decrypt(byte[] message) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(sidecar.uri(KEYS + "decrypt"))
                .timeout(Calls.TIMEOUT)
                .PUT(BodyPublishers.ofByteArray(message))
                .build();
        return HttpClient.newHttpClient().send(request, BodyHandlers.ofByteArray());
    }
}
