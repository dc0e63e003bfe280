package dev.inlay.sdk;

import static dev.inlay.sdk.SampleWorkflows.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprMetadataProtos.GetMetadataRequest;
import io.dapr.v1.DaprWorkflowProtos.GetWorkflowRequest;
import io.dapr.v1.DaprWorkflowProtos.GetWorkflowResponse;
import io.dapr.v1.DaprWorkflowProtos.PauseWorkflowRequest;
import io.dapr.v1.DaprWorkflowProtos.PurgeWorkflowRequest;
import io.dapr.v1.DaprWorkflowProtos.RaiseEventWorkflowRequest;
import io.dapr.v1.DaprWorkflowProtos.ResumeWorkflowRequest;
import io.dapr.v1.DaprWorkflowProtos.StartWorkflowRequest;
import io.dapr.v1.DaprWorkflowProtos.TerminateWorkflowRequest;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dapr's HTTP routes and gRPC methods for workflows, on the API port of the starter, with a worker of Dapr's Java SDK. */
@Timeout(180)
class WorkflowApiTests {

    private static final String WORKFLOWS = "/v1.0/workflows/dapr/";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private static TestRuntimes runtimes;
    private static EmbeddedApplication application;
    private static DaprGrpc.DaprBlockingStub dapr;

    @BeforeAll
    static void open(@TempDir Path folder) throws IOException {
        runtimes = new TestRuntimes(folder);
        application = runtimes.embedded(HelloApplication.class, "shop");
        runtimes.closeLater(new SampleWorkflows(application.grpcPort()));
        ManagedChannel channel = NettyChannelBuilder.forAddress("127.0.0.1", application.grpcPort())
                .usePlaintext()
                .build();
        runtimes.closeLater(channel::shutdownNow);
        dapr = DaprGrpc.newBlockingStub(channel);
    }

    @AfterAll
    static void close() throws Exception {
        runtimes.close();
    }

    @Test
    void metadataCountsTheWorkers() throws Exception {
        await().atMost(LIMIT).untilAsserted(() -> assertThat(dapr.getMetadata(GetMetadataRequest.getDefaultInstance())
                        .getWorkflows()
                        .getConnectedWorkers())
                .isEqualTo(1));
        assertThat(send("GET", "/v1.0/metadata", "").body()).contains("\"workflows\":{\"connectedWorkers\":1}");
    }

    @Test
    void httpControlsAWorkflow() throws Exception {
        assertThat(post("Approval/start?instanceID=order-1", "{\"n\":1}")).isEqualTo("{\"instanceID\":\"order-1\"}");
        awaitStatus("order-1", "RUNNING");
        assertThat(post("order-1/pause", "")).isEqualTo("{}");
        awaitStatus("order-1", "SUSPENDED");
        post("order-1/raiseEvent/approve", "\"grün\"");
        post("order-1/resume", "");

        JsonNode status = awaitStatus("order-1", "COMPLETED");
        assertThat(status.path("instanceID").asText()).isEqualTo("order-1");
        assertThat(status.path("workflowName").asText()).isEqualTo("Approval");
        assertThat(Instant.parse(status.path("createdAt").asText()))
                .isBefore(Instant.parse(status.path("lastUpdatedAt").asText()));
        assertThat(status.path("properties"))
                .isEqualTo(JSON.createObjectNode()
                        .put("dapr.workflow.custom_status", "\"waiting\"")
                        .put("dapr.workflow.input", "{\"n\":1}")
                        .put("dapr.workflow.output", "\"grün\""));
    }

    @Test
    void aResultThatGrpcRefusesFailsItsActivityOrStallsItsWorkflow() throws Exception {
        post("Huge/start?instanceID=huge-activity", "\"activity\"");
        post("Huge/start?instanceID=huge-output", "\"workflow\"");

        assertThat(awaitStatus("huge-activity", "FAILED").path("properties").toString())
                .contains("does not fit the max body size of 4194304 bytes");
        awaitStatus("huge-output", "STALLED");
        post("huge-output/terminate", "");
        awaitStatus("huge-output", "TERMINATED");
    }

    @Test
    void httpTerminatesAndPurgesChildrenToo() throws Exception {
        String id =
                JSON.readTree(post("Supervisor/start", "")).path("instanceID").asText();
        awaitStatus(id + "-child", "RUNNING");
        assertThat(send("POST", WORKFLOWS + id + "/purge", "").body())
                .contains("ERR_PURGE_WORKFLOW", "not yet completed");

        post(id + "/terminate", "");
        awaitStatus(id, "TERMINATED");
        awaitStatus(id + "-child", "TERMINATED");
        post(id + "/purge", "");

        assertThat(send("GET", WORKFLOWS + id, "").statusCode()).isEqualTo(404);
        assertThat(send("GET", WORKFLOWS + id + "-child", "").statusCode()).isEqualTo(404);
    }

    @Test
    void aFailureIsInTheProperties() throws Exception {
        post("Failing/start?instanceID=failing", "");

        JsonNode properties = awaitStatus("failing", "FAILED").path("properties");
        assertThat(properties.path("dapr.workflow.failure.error_type").asText()).contains("TaskFailedException");
        assertThat(properties.path("dapr.workflow.failure.error_message").asText())
                .contains("out of stock");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            GET  | none                       | 404 | ERR_INSTANCE_ID_NOT_FOUND | unable to find workflow with the provided instance ID: none
            POST | none/terminate             | 404 | ERR_INSTANCE_ID_NOT_FOUND | unable to find workflow with the provided instance ID: none
            POST | none/purge                 | 404 | ERR_INSTANCE_ID_NOT_FOUND | unable to find workflow with the provided instance ID: none
            POST | none/pause                 | 500 | ERR_PAUSE_WORKFLOW        | error pausing workflow none: no such instance exists
            POST | none/resume                | 500 | ERR_RESUME_WORKFLOW       | error resuming workflow none: no such instance exists
            POST | none/raiseEvent/e          | 500 | ERR_RAISE_EVENT_WORKFLOW  | error raising event on workflow 'none': no such instance exists
            POST | Chain/start?instanceID=a.b | 400 | ERR_INSTANCE_ID_INVALID   | workflow instance ID 'a.b' is invalid: only alphanumeric and underscore characters are allowed
            """)
    void httpHasDaprsErrors(String method, String path, int status, String code, String message) throws Exception {
        HttpResponse<String> response = send(method, WORKFLOWS + path, "");

        assertThat(response.statusCode()).isEqualTo(status);
        assertThat(JSON.readTree(response.body()))
                .isEqualTo(JSON.createObjectNode().put("errorCode", code).put("message", message));
    }

    @Test
    void grpcControlsAWorkflow() throws Exception {
        String id = dapr.startWorkflowBeta1(start("Approval").build()).getInstanceId();
        dapr.pauseWorkflowBeta1(
                PauseWorkflowRequest.newBuilder().setInstanceId(id).build());
        awaitStatus(id, "SUSPENDED");
        dapr.resumeWorkflowBeta1(
                ResumeWorkflowRequest.newBuilder().setInstanceId(id).build());
        dapr.raiseEventWorkflowBeta1(RaiseEventWorkflowRequest.newBuilder()
                .setInstanceId(id)
                .setEventName("approve")
                .setEventData(ByteString.copyFromUtf8("\"yes\""))
                .build());
        awaitStatus(id, "COMPLETED");
        assertThat(get(id).getPropertiesMap()).containsEntry("dapr.workflow.output", "\"yes\"");

        dapr.purgeWorkflowBeta1(
                PurgeWorkflowRequest.newBuilder().setInstanceId(id).build());
        assertThat(get(id))
                .isEqualTo(GetWorkflowResponse.newBuilder().setInstanceId(id).build());
    }

    @Test
    void aWorkflowIsPendingUntilItsStartTimeAndCanBeTerminated() throws Exception {
        String id = dapr.startWorkflowBeta1(start("Approval")
                        .putOptions("dapr.workflow.start_time", "2999-01-01T00:00:00+01:00")
                        .build())
                .getInstanceId();
        assertThat(get(id).getRuntimeStatus()).isEqualTo("PENDING");

        dapr.terminateWorkflowBeta1(
                TerminateWorkflowRequest.newBuilder().setInstanceId(id).build());
        awaitStatus(id, "TERMINATED");
    }

    @Test
    void grpcRejectsInvalidRequests() {
        assertRejected(start(""), "INVALID_ARGUMENT: workflow name is not configured");
        assertRejected(
                start("Chain").setInstanceId("ä".repeat(33)),
                "INVALID_ARGUMENT: workflow instance ID exceeds the max length of 64 characters");
        assertRejected(start("Chain").setInput(ByteString.copyFrom(new byte[] {-1})), "is not UTF-8");
        assertRejected(start("Chain").putOptions("dapr.workflow.start_time", "soon"), "must be in RFC3339 format");
        assertThatThrownBy(() -> get("")).hasMessage("INVALID_ARGUMENT: no instance ID was provided");
        assertThatThrownBy(() -> dapr.raiseEventWorkflowBeta1(RaiseEventWorkflowRequest.newBuilder()
                        .setInstanceId("any")
                        .build()))
                .hasMessage("INVALID_ARGUMENT: missing workflow event name");
    }

    private static void assertRejected(StartWorkflowRequest.Builder request, String message) {
        assertThatThrownBy(() -> dapr.startWorkflowBeta1(request.build())).hasMessageContaining(message);
    }

    private static StartWorkflowRequest.Builder start(String name) {
        return StartWorkflowRequest.newBuilder().setWorkflowName(name);
    }

    private static GetWorkflowResponse get(String id) {
        return dapr.getWorkflowBeta1(
                GetWorkflowRequest.newBuilder().setInstanceId(id).build());
    }

    private static JsonNode awaitStatus(String id, String status) {
        return await().atMost(LIMIT)
                .until(
                        () -> JSON.readTree(send("GET", WORKFLOWS + id, "").body()),
                        found -> found.path("runtimeStatus").asText().equals(status));
    }

    private static String post(String path, String body) throws Exception {
        HttpResponse<String> response = send("POST", WORKFLOWS + path, body);
        assertThat(response.statusCode()).as(response::body).isEqualTo(202);
        return response.body();
    }

    private static HttpResponse<String> send(String method, String path, String body) throws Exception {
        return HTTP.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + application.httpPort() + path))
                        .method(method, BodyPublishers.ofString(body))
                        .build(),
                BodyHandlers.ofString());
    }
}
