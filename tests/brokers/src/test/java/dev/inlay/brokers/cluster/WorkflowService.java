package dev.inlay.brokers.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.protocol.internal.workflow.TaskHubSidecarServiceGrpc;
import dev.inlay.protocol.internal.workflow.TaskHubSidecarServiceGrpc.TaskHubSidecarServiceBlockingStub;
import dev.inlay.testkit.process.FreePorts;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** An {@link OrderService} with Dapr's API, and the client and worker that use it. */
final class WorkflowService implements AutoCloseable {

    /** Longer than an instance tries to reach a workflow. */
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(40);

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    final OrderService process;

    private final int httpPort = FreePorts.find();
    private final ManagedChannel channel;
    private LoadWorker worker;

    WorkflowService(Path application, Path folder, int databasePort, List<String> properties) throws IOException {
        int grpcPort = FreePorts.find();
        List<String> all = new ArrayList<>(properties);
        all.addAll(List.of(
                "--inlay.api.enabled=true",
                "--inlay.api.http-port=" + httpPort,
                "--inlay.api.grpc-port=" + grpcPort,
                "--inlay.api.metrics-port=" + FreePorts.find(),
                "--inlay.internal-grpc-port=" + FreePorts.find()));
        process = new OrderService(application, folder, databasePort, proxy -> all);
        channel = ManagedChannelBuilder.forAddress("127.0.0.1", grpcPort)
                .usePlaintext()
                .build();
    }

    void connectWorker(ActivityLog log) {
        process.awaitReady();
        worker = new LoadWorker(channel, process.port, log);
    }

    LoadWorker worker() {
        return worker;
    }

    /** For one call. */
    TaskHubSidecarServiceBlockingStub client() {
        return TaskHubSidecarServiceGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CALL_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** The status of each workflow in the search index, by its id. */
    Map<String, String> search() throws IOException, InterruptedException {
        Map<String, String> statuses = new HashMap<>();
        String token = "";
        do {
            HttpResponse<String> response =
                    get("?limit=1000&pageToken=" + URLEncoder.encode(token, StandardCharsets.UTF_8));
            if (response.statusCode() != 200) {
                throw new IOException(response.body());
            }
            JsonNode page = new ObjectMapper().readTree(response.body());
            for (JsonNode row : page.path("instances")) {
                statuses.merge(row.get("instanceId").asText(), row.get("status").asText(), (a, b) -> a + " and " + b);
            }
            token = page.path("nextPageToken").asText();
        } while (!token.isEmpty());
        return statuses;
    }

    /** The status of a workflow, with the reason why it is stuck, and its history. */
    String describe(String instanceId) throws IOException, InterruptedException {
        String path = "/inlay/instances/" + instanceId;
        return get(path).body() + "\n" + get(path + "/history").body();
    }

    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + httpPort + "/v1.0-alpha1/workflows" + path);
        return HTTP.send(HttpRequest.newBuilder(uri).timeout(CALL_TIMEOUT).build(), BodyHandlers.ofString());
    }

    @Override
    public void close() throws IOException {
        if (worker != null) {
            worker.close();
        }
        channel.shutdownNow();
        process.close();
    }
}
