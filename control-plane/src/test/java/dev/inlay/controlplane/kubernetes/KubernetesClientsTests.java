package dev.inlay.controlplane.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The client against an API server that supports no WebSocket and sends lists without metadata. */
@SuppressWarnings("NullAway.Init")
class KubernetesClientsTests {

    private static final String ADDED_EVENT = """
            {"type":"ADDED","object":{"apiVersion":"v1","kind":"ConfigMap","data":{"is":"%s"},\
            "metadata":{"name":"one","namespace":"lab","uid":"1","resourceVersion":"1"}}}""";

    @TempDir
    Path folder;

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private volatile String listed = "null";
    private volatile String listedAfterWatch = "null";
    private HttpServer server;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            String query = exchange.getRequestURI().getQuery();
            if (query != null && query.contains("watch=true")) {
                respond(exchange, Objects.requireNonNullElse(events.poll(), ""));
                listed = listedAfterWatch;
            } else {
                respond(exchange, "{\"kind\":\"ConfigMapList\",\"items\":" + listed + "}");
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aFailureWithoutAMessageHasAReason() {
        assertThat(KubernetesClients.reason(new KubernetesClientException(null, new TimeoutException())))
                .isEqualTo("the API server does not answer (TimeoutException)");
        assertThat(KubernetesClients.reason(new KubernetesClientException("forbidden")))
                .isEqualTo("forbidden");
    }

    @Test
    void eventsOfTheFirstWatchAreNotLost() throws IOException {
        assertThat(informerEvents(ADDED_EVENT.formatted("here") + "\n", 1)).containsExactly("one is here");
    }

    @Test
    void anEventNeedsNoTrailingNewline() throws IOException {
        assertThat(informerEvents(ADDED_EVENT.formatted("}{ \\\" here \\\\"), 1))
                .containsExactly("one is }{ \" here \\");
    }

    @Test
    void changesOfObjectsWithoutKindAndVersionAreReported() throws IOException {
        String event = """
                {"type":"%s","object":{"metadata":{"name":"one","namespace":"lab"},"data":{"is":"%s"}}}""";

        assertThat(informerEvents(
                        event.formatted("ADDED", "here")
                                + event.formatted("MODIFIED", "there")
                                + event.formatted("DELETED", "there"),
                        3))
                .containsExactly("one is here", "one was here and is there", "one was there");
    }

    @Test
    void theObjectsAreListedAgainAfterAWatchWithoutEvents() throws IOException {
        listedAfterWatch = """
                [{"metadata":{"name":"one","namespace":"lab"},"data":{"is":"here"}}]""";

        assertThat(informerEvents("", 1)).containsExactly("one is here");
    }

    /** The first {@code count} events of an informer whose first watch has this response. */
    private List<String> informerEvents(String watch, int count) throws IOException {
        events.add(watch);
        List<String> received = new CopyOnWriteArrayList<>();
        ResourceDefinitionContext configMaps = new ResourceDefinitionContext.Builder()
                .withVersion("v1")
                .withKind("ConfigMap")
                .withPlural("configmaps")
                .withNamespaced(true)
                .build();
        try (KubernetesClient client = KubernetesClients.create(kubeconfig().toString(), "test");
                SharedIndexInformer<GenericKubernetesResource> informer = client.genericKubernetesResources(configMaps)
                        .inNamespace("lab")
                        .runnableInformer(0)) {
            informer.addEventHandler(new ResourceEventHandler<>() {
                @Override
                public void onAdd(GenericKubernetesResource map) {
                    received.add("one is " + map.get("data", "is"));
                }

                @Override
                public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource after) {
                    received.add("one was " + before.get("data", "is") + " and is " + after.get("data", "is"));
                }

                @Override
                public void onDelete(GenericKubernetesResource map, boolean finalStateUnknown) {
                    received.add("one was " + map.get("data", "is"));
                }
            });
            informer.start();
            await().until(() -> received.size() == count);
        }
        return received;
    }

    private Path kubeconfig() throws IOException {
        return Files.writeString(
                folder.resolve("kubeconfig"), """
                apiVersion: v1
                kind: Config
                clusters: [{name: here, cluster: {server: "http://127.0.0.1:%d"}}]
                users: [{name: me, user: {}}]
                contexts: [{name: it, context: {cluster: here, user: me}}]
                current-context: it
                """.formatted(server.getAddress().getPort()));
    }

    private static void respond(HttpExchange exchange, String body) throws IOException {
        byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(200, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }
}
