package dev.inlay.controlplane.dashboard.page;

import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** The API of a runtime all of whose names and values try to be HTML. */
final class HostileRuntime implements AutoCloseable {

    static final String TEXT = "<img src=x onerror=alert(1)>";

    private static final String JOB = """
    {"name":"%s","schedule":"%1$s","state":"PAUSED","pausedMethod":"mail","declared":true,"nextTime":"2020-01-31T08:00:00Z"}\
    """.formatted(TEXT);
    private static final String RUN = """
    {"id":"1","job":"%s","method":"%1$s","state":"FAILED","dueTime":"2020-01-01T00:00:00Z","startTime":"2020-01-01T00:00:00Z",
     "instance":"%1$s","progress":{"done":1,"total":2,"message":"%1$s"},"failure":"%1$s",
     "log":[{"time":"2020-01-01T00:00:00Z","level":"INFO","message":"%1$s"}]}\
    """.formatted(TEXT);

    /** The only value in its state store. */
    final AtomicReference<String> stored = new AtomicReference<>("{\"note\":\"" + TEXT + "\"}");

    volatile boolean isFailing;

    private final AtomicInteger calls = new AtomicInteger();
    /** Methods and addresses of all requests but those that only read. */
    final List<String> changes = new CopyOnWriteArrayList<>();

    private final DisposableServer server =
            HttpServer.create().host("127.0.0.1").port(0).handle(this::answer).bindNow();

    int port() {
        return server.port();
    }

    @Override
    public void close() {
        server.disposeNow(Duration.ofMinutes(1));
    }

    /** A component that the application has loaded, one that it has not, and a manifest of another kind. */
    static Path manifests(Path folder) throws IOException {
        Path manifests = Files.createDirectory(folder.resolve("manifests"));
        Files.writeString(manifests.resolve("all.yaml"), """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: "%s"}
            spec: {type: state.sqlite, version: v1, metadata: [{name: password, value: hunter2}]}
            ---
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata: {name: broken}
            spec: {type: state.redis, version: v1, metadata: [{name: redisHost, value: "%1$s"}]}
            ---
            apiVersion: dapr.io/v1alpha1
            kind: Resiliency
            metadata: {name: policies}
            """.formatted(TEXT));
        return manifests;
    }

    private Mono<Void> answer(HttpServerRequest request, HttpServerResponse response) {
        if (isFailing) {
            return response.status(500).send();
        }
        String path = request.fullPath();
        if (!request.method().equals(HttpMethod.GET)) {
            changes.add(request.method() + " " + request.uri());
            return request.receive()
                    .aggregate()
                    .asString()
                    .doOnNext(stored::set)
                    .then(response.status(204).send());
        }
        String body =
                switch (path) {
                    case "/v1.0/metadata" -> """
                        {"id":"x","runtimeVersion":"0.1","components":[
                        {"name":"%s","type":"state.sqlite","version":"v1","capabilities":["ACTOR"]},
                        {"name":"queue","type":"bindings.kafka","version":"v1","capabilities":["INPUT_BINDING","OUTPUT_BINDING"]}],
                        "actorRuntime":{"activeActors":[{"type":"%1$s","count":3,"stuck":1}]},
                        "resiliencies":[{"name":"policies"}],
                        "subscriptions":[{"pubsubname":"p","topic":"%1$s","rules":[{"path":"/"}]}]}\
                        """.formatted(TEXT);
                    case "/v1.0-alpha1/actors/stuck" -> """
                        {"count":1,"turns":[{"actorType":"%s","actorID":"%1$s","method":"%1$s","seconds":45}]}\
                        """.formatted(TEXT);
                    case "/metrics" -> """
                        dapr_runtime_service_invocation_req_sent_total{dst_app_id="%s"} %d
                        dapr_component_state_count{component="%1$s",success="false"} %2$d
                        dapr_component_input_binding_count{component="queue",success="false"} %2$d
                        dapr_component_output_binding_count{component="queue",operation="%1$s",success="true"} %2$d
                        dapr_component_pubsub_egress_count{component="p",success="true",topic="%1$s"} %2$d
                        dapr_component_pubsub_ingress_count{component="p",process_status="drop",topic="%1$s"} %2$d
                        dapr_resiliency_activations_total{policy="retry",target="app_%1$s"} %2$d
                        dapr_resiliency_cb_state{policy="circuitbreaker",status="open",target="app_%1$s"} 1
                        """.formatted(TEXT, calls.addAndGet(5));
                    case "/v1.0/healthz" -> "";
                    case "/v1.0-alpha1/subscriptions" -> """
                        {"subscriptions":[{"pubsubname":"p","topic":"%s","waiting":7,"deadLetters":2}]}\
                        """.formatted(TEXT);
                    case "/v1.0-alpha1/components" -> """
                        {"components":[{"name":"broken","state":"FAILED","problem":"%s refuses"}]}\
                        """.formatted(TEXT);
                    case "/v1.0-alpha1/jobs" -> """
                        {"jobs":[{"name":"%s","schedule":"@every 1m","nextTime":"2030-01-31T08:00:00Z"},
                        {"name":"yearly","schedule":"0 0 0 1 1 *"}]}\
                        """.formatted(TEXT);
                    case "/v1.0-alpha1/failed-triggers" -> """
                        {"total":2,"triggers":[{"id":"5f0c","name":"%s","actorType":"%1$s","actorId":"%1$s",
                        "failedTime":"2030-01-31T08:00:03Z","attempts":4,"reason":"%1$s"}]}\
                        """.formatted(TEXT);
                    case "/v1.0-alpha1/jobs/-/summary" -> """
    {"methods":[{"name":"%s","backlog":10000,"waitingSinceTime":"2020-01-01T00:00:00Z","jobs":[%s],"runs":[%s]}]}\
    """.formatted(TEXT, JOB, RUN);
                    case "/v1.0-alpha1/jobs/-/search" -> "{\"jobs\":[" + JOB + "],\"nextPageToken\":\"a&b\"}";
                    case "/v1.0-alpha1/jobs/-/tasks" -> """
    {"tasks":[{"name":"%s","method":"%1$s","state":"FAILED","time":"2030-01-31T08:00:03Z","key":"%1$s","label":"%1$s",
     "arguments":["%1$s",12345678901234567.10],"failedId":"7a","reason":"%1$s","stackTrace":"%1$s"}],"complete":false}\
    """.formatted(TEXT);
                    case "/v1.0-alpha1/jobs/-/tasks/count" -> "{\"total\":1,\"methods\":{\"" + TEXT + "\":1}}";
                    case "/v1.0-alpha1/workflows/queues" -> """
    {"queues":[{"name":"%s","concurrency":2,"intervalMicros":1000,"waiting":3,"running":["%1$s"]},{"name":"keyed","perKey":1}]}\
    """.formatted(TEXT);
                    default -> document(path, request.uri());
                };
        return response.header("ETag", "7")
                .sendString(Mono.just(body), StandardCharsets.UTF_8)
                .then();
    }

    private String document(String path, String uri) {
        if (path.endsWith("runs") || path.endsWith("/running")) {
            return "{\"runs\":[" + RUN + "]}";
        } else if (path.contains("/jobs/")) {
            return "{\"data\":[\"" + TEXT + "\",12345678901234567.10]}";
        } else if (path.endsWith("/reminders")) {
            return "{\"reminders\":[{\"name\":\"" + TEXT + "\",\"period\":\"1h\"}]}";
        } else if (path.contains("/dead-letters/")) {
            return """
                {"messages":[{"event":{"id":"1","type":"%s","data":{"a":"%1$s"}},"metadata":{}},
                {"data_base64":"AQI=","metadata":{}}]}\
                """.formatted(TEXT);
        } else if (path.endsWith("/keys")) {
            String prefix = new QueryStringDecoder(uri)
                    .parameters()
                    .getOrDefault("prefix", List.of(""))
                    .get(0);
            String key = prefix.endsWith("||") ? prefix + (prefix.equals(TEXT + "||") ? TEXT + "||" : "") : "";
            return "{\"keys\":[\"" + key + TEXT + "\"]}";
        }
        return String.valueOf(stored.get());
    }
}
