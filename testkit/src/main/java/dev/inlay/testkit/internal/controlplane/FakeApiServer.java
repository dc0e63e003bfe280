package dev.inlay.testkit.internal.controlplane;

import dev.inlay.internal.network.http.HttpServers;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.reactivestreams.Publisher;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/**
 * A Kubernetes API server that is enough to start the control plane: it keeps objects by their paths, answers the lists of other
 * kinds with an empty one, sends no events to watchers, and accepts every token as one of the service account {@code test}.
 */
public final class FakeApiServer implements AutoCloseable {

    private static final int NOT_FOUND = 404;

    /** The path of a list, as {@code api/v1/namespaces/default/pods}. */
    private static final Pattern COLLECTION =
            Pattern.compile("(api/v1|apis/[^/]+/[^/]+)(/namespaces/[^/]+)?/(?!namespaces/)[a-z]+");

    private static final String LIST =
            "{\"apiVersion\":\"v1\",\"kind\":\"List\",\"metadata\":{\"resourceVersion\":\"1\"},\"items\":[]}";
    private static final String NAMED =
            "{\"apiVersion\":\"%s\",\"kind\":\"%s\",\"metadata\":{\"name\":\"%s\",\"namespace\":\"default\","
                    + "\"resourceVersion\":\"1\"}}";
    private static final String REVIEWED =
            "{\"apiVersion\":\"authentication.k8s.io/v1\",\"kind\":\"TokenReview\",\"spec\":{},\"status\":{"
                    + "\"authenticated\":true,\"user\":{\"username\":\"system:serviceaccount:default:test\"}}}";

    private final Map<String, String> objects = new ConcurrentHashMap<>(Map.of(
            "api/v1/namespaces/default/secrets/dapr-trust-bundle",
            NAMED.formatted("v1", "Secret", "dapr-trust-bundle"),
            "api/v1/namespaces/default/configmaps/dapr-trust-bundle",
            NAMED.formatted("v1", "ConfigMap", "dapr-trust-bundle"),
            "apis/apiextensions.k8s.io/v1/customresourcedefinitions/subscriptions.dapr.io",
            NAMED.formatted("apiextensions.k8s.io/v1", "CustomResourceDefinition", "subscriptions.dapr.io"),
            "apis/admissionregistration.k8s.io/v1/mutatingwebhookconfigurations/dapr-sidecar-injector",
            NAMED.formatted(
                    "admissionregistration.k8s.io/v1", "MutatingWebhookConfiguration", "dapr-sidecar-injector")));
    private final DisposableServer server = HttpServers.create()
            .bindAddress(() -> new InetSocketAddress("127.0.0.1", 0))
            .handle(this::answer)
            .bindNow();

    /** A Configuration of the control plane that names the address of sentry. */
    public static String configuration(String sentryAddress) {
        return "{\"apiVersion\":\"dapr.io/v1alpha1\",\"kind\":\"Configuration\",\"metadata\":{\"name\":\"daprsystem\"},"
                + "\"spec\":{\"mtls\":{\"sentryAddress\":\"" + sentryAddress + "\"}}}";
    }

    /** Stores an object under its path, or a list under the path of its kind. */
    public void put(String path, String object) {
        objects.put(path, object);
    }

    /** Creates a pod with an annotation, and returns the token of its service account. */
    public String pod(String name, String annotation, String value) {
        put(
                "api/v1/namespaces/default/pods/" + name,
                "{\"apiVersion\":\"v1\",\"kind\":\"Pod\",\"metadata\":{\"name\":\"" + name
                        + "\",\"namespace\":\"default\",\"annotations\":{\"" + annotation + "\":\"" + value + "\"}},"
                        + "\"spec\":{\"serviceAccountName\":\"test\",\"containers\":[]}}");
        return "{\"kubernetes.io\":{\"pod\":{\"name\":\"" + name + "\"}}}";
    }

    /** A kubeconfig to reach this server. */
    public String kubeconfig() {
        return """
                apiVersion: v1
                kind: Config
                clusters: [{name: test, cluster: {server: "http://127.0.0.1:%d"}}]
                contexts: [{name: test, context: {cluster: test, user: test}}]
                users: [{name: test, user: {}}]
                current-context: test
                """.formatted(server.port());
    }

    private Publisher<Void> answer(HttpServerRequest request, HttpServerResponse response) {
        String path = request.path();
        Mono<String> body = request.receive().aggregate().asString(StandardCharsets.UTF_8);
        return switch (request.method().name()) {
            case "PUT" -> json(response, body.doOnNext(object -> objects.put(path, object)));
            case "POST" -> json(response, path.endsWith("/tokenreviews") ? body.thenReturn(REVIEWED) : body);
            case "GET" -> get(request, response);
            default -> json(response, body.thenReturn(objects.getOrDefault(path, "{}")));
        };
    }

    private Publisher<Void> get(HttpServerRequest request, HttpServerResponse response) {
        if (request.uri().contains("watch=true")) {
            return response.header("Content-Type", "application/json")
                    .sendHeaders()
                    .then(Mono.never());
        }
        String object = objects.get(request.path());
        if (object == null && !COLLECTION.matcher(request.path()).matches()) {
            return response.status(NOT_FOUND)
                    .sendString(
                            Mono.just("{\"kind\":\"Status\",\"apiVersion\":\"v1\",\"code\":404}"),
                            StandardCharsets.UTF_8);
        }
        return json(response, Mono.just(object == null ? LIST : object));
    }

    private static Publisher<Void> json(HttpServerResponse response, Mono<String> object) {
        return response.header("Content-Type", "application/json").sendString(object, StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        server.disposeNow(Duration.ofMinutes(1));
    }
}
