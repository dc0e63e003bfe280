package dev.inlay.services.vault;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.testkit.internal.identity.TestAuthority;
import dev.inlay.testkit.internal.server.ServerPrograms;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** A real Vault with file storage, on one port without TLS and one with it. Methods block. */
public final class VaultServer implements AutoCloseable {

    /** The only name in its certificate. */
    static final String NAME = "vault.test";

    private static final ObjectMapper JSON = new ObjectMapper();

    private final int port = FreePorts.find();
    private final int tlsPort = FreePorts.find();
    private final Path folder;
    private final TestAuthority authority =
            TestAuthority.create("vault", KeyAlgorithm.ECDSA, Instant.now().minusSeconds(60));
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String unsealKey;
    private String rootToken = "none";
    private ChildProcess process;

    public VaultServer(Path folder) throws IOException {
        this.folder = folder;
        Svid svid = authority.issue(
                new SpiffeId("vault", "default", "vault"), KeyAlgorithm.ECDSA, Duration.ofDays(1), NAME);
        Files.writeString(folder.resolve("cert.pem"), Pem.of(svid.chain()));
        Files.writeString(folder.resolve("key.pem"), Pem.of(svid.key()));
        Files.writeString(folder.resolve("vault.hcl"), """
                disable_mlock = true
                api_addr = "%s"
                storage "file" { path = "data" }
                listener "tcp" {
                  address = "127.0.0.1:%d"
                  tls_disable = true
                }
                listener "tcp" {
                  address = "127.0.0.1:%d"
                  tls_cert_file = "cert.pem"
                  tls_key_file = "key.pem"
                }
                """.formatted(url(), port, tlsPort));
        process = start();
        JsonNode keys = post("sys/init", Map.of("secret_shares", 1, "secret_threshold", 1));
        unsealKey = keys.get("keys").get(0).asText();
        rootToken = keys.get("root_token").asText();
        unseal();
        mount("secret");
    }

    private ChildProcess start() {
        ChildProcess started = ChildProcess.start(
                List.of(ServerPrograms.find("vault"), "server", "-config=vault.hcl"),
                // One of its database drivers would start a session bus.
                Map.of("HOME", folder.toString(), "CHECKPOINT_DISABLE", "1", "DBUS_SESSION_BUS_ADDRESS", "/dev/null"),
                folder.resolve("vault.log"));
        started.awaitReady(() -> send("GET", "sys/seal-status", "").statusCode() == 200);
        return started;
    }

    /** Adds a key/value engine of version 2, which refuses requests for a moment. */
    void mount(String engine) {
        post("sys/mounts/" + engine, Map.of("type", "kv", "options", Map.of("version", "2")));
        awaitEngine(engine);
    }

    private void awaitEngine(String engine) {
        process.awaitReady(() -> send("GET", engine + "/config", "").statusCode() == 200);
    }

    void seal() {
        post("sys/seal", Map.of());
    }

    void unseal() {
        post("sys/unseal", Map.of("key", unsealKey));
    }

    void restart() {
        process.handle().destroyForcibly();
        process.close();
        FreePorts.awaitFree(port);
        FreePorts.awaitFree(tlsPort);
        process = start();
        unseal();
        awaitEngine("secret");
    }

    /** @param path encoded, below the engine {@code secret} */
    public void write(String path, Object entries) {
        post("secret/data/" + path, Map.of("data", entries));
    }

    /** A token that has only this policy, without the default one. */
    String token(String policyName, String policy) {
        post("sys/policies/acl/" + policyName, Map.of("policy", policy));
        return post("auth/token/create", Map.of("policies", List.of(policyName), "no_default_policy", true))
                .at("/auth/client_token")
                .asText();
    }

    /** @param body JSON text, or what to write as JSON */
    JsonNode post(String path, Object body) {
        try {
            HttpResponse<String> response =
                    send("POST", path, body instanceof String text ? text : JSON.writeValueAsString(body));
            assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private HttpResponse<String> send(String method, String path, String body) throws IOException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url() + "/v1/" + path))
                .header("X-Vault-Token", rootToken)
                .method(method, BodyPublishers.ofString(body, UTF_8))
                .build();
        try {
            return http.send(request, BodyHandlers.ofString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    public String url() {
        return "http://127.0.0.1:" + port;
    }

    String tlsUrl() {
        return "https://127.0.0.1:" + tlsPort;
    }

    String authority() {
        return authority.anchorsPem();
    }

    public String rootToken() {
        return rootToken;
    }

    @Override
    public void close() {
        process.close();
    }
}
