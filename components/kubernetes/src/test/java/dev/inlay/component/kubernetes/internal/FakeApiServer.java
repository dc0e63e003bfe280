package dev.inlay.component.kubernetes.internal;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.testkit.internal.identity.TestAuthority;
import dev.inlay.time.TimeSource;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** A Kubernetes API server that has secrets, and the service account of a pod that may read them. */
final class FakeApiServer implements AutoCloseable {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final String NAMESPACES = "/api/v1/namespaces/";

    /** The paths of all requests. */
    final List<String> requests = new CopyOnWriteArrayList<>();

    private final Path account;
    private final Map<String, Map<String, Map<String, String>>> secrets = new ConcurrentHashMap<>();
    private final DisposableServer server;
    private volatile String token = "first";

    /** @param account the folder of the service account, as it is mounted into a pod */
    FakeApiServer(Path account) throws IOException {
        TestAuthority authority = TestAuthority.create(
                "cluster.local", KeyAlgorithm.ECDSA, TimeSource.system().now());
        Svid own = authority.issue(
                new SpiffeId("cluster.local", "default", "api"), KeyAlgorithm.ECDSA, Duration.ofHours(1), "127.0.0.1");
        var tls = SslContextBuilder.forServer(own.key(), own.chain()).build();
        this.account = account;
        this.server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .secure(connection -> connection.sslContext(tls))
                .handle(this::answer)
                .bindNow(LIMIT);
        Files.writeString(account.resolve("ca.crt"), authority.anchorsPem());
        Files.writeString(account.resolve("token"), token + "\n");
    }

    /** Replaces all secrets of a namespace. */
    void setSecrets(String namespace, Map<String, Map<String, String>> ofNamespace) {
        secrets.put(namespace, new TreeMap<>(ofNamespace));
    }

    /** Replaces the token of the service account; the server rejects the old one. */
    void replaceToken() throws IOException {
        token = "second";
        Files.writeString(account.resolve("token"), token);
    }

    /** A store that is not initialised, in a pod of this namespace. */
    KubernetesSecretStore store(String namespace) {
        Map<String, String> environment = Map.of(
                "KUBERNETES_SERVICE_HOST", "127.0.0.1", "KUBERNETES_SERVICE_PORT", String.valueOf(server.port()));
        return new KubernetesSecretStore(
                () -> PodCredentials.of(environment::get, account),
                access -> new KubernetesApiServer(access, JsonCodec.standard(), TimeSource.system()),
                namespace);
    }

    private Mono<Void> answer(HttpServerRequest request, HttpServerResponse response) {
        requests.add(request.uri());
        if (!("Bearer " + token).equals(request.requestHeaders().get("authorization"))) {
            return send(response.status(401), Map.of("message", "Unauthorized"));
        }
        String[] path = request.uri().substring(NAMESPACES.length()).split("/");
        Map<String, Map<String, String>> found = secrets.getOrDefault(path[0], Map.of());
        if (path.length == 2) {
            return send(
                    response,
                    Map.of(
                            "items",
                            found.entrySet().stream()
                                    .map(secret -> secret(secret.getKey(), secret.getValue()))
                                    .toList()));
        }
        String name = path[2];
        if (name.equals("forbidden")) {
            return send(response.status(403), Map.of("message", "secrets \"forbidden\" is forbidden"));
        }
        return found.containsKey(name)
                ? send(response, secret(name, found.get(name)))
                : send(response.status(404), Map.of("message", "not found"));
    }

    /** Kubernetes leaves {@code data} out where there is none. */
    private static Map<String, Object> secret(String name, Map<String, String> entries) {
        Map<String, Object> secret = new TreeMap<>(Map.of("metadata", Map.of("name", name)));
        if (!entries.isEmpty()) {
            Map<String, String> data = new TreeMap<>();
            entries.forEach((key, value) ->
                    data.put(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
            secret.put("data", data);
        }
        return secret;
    }

    private static Mono<Void> send(HttpServerResponse response, Map<String, ?> json) {
        return response.sendByteArray(Mono.just(JsonCodec.standard().encode(json)))
                .then();
    }

    @Override
    public void close() {
        server.disposeNow(LIMIT);
    }
}
