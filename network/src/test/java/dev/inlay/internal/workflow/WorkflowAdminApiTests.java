package dev.inlay.internal.workflow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.util.JsonFormat;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.actor.SharedStateStore;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.grpc.GrpcApiServer;
import dev.inlay.internal.network.api.http.HttpApiServer;
import dev.inlay.internal.network.api.http.ServedRoutes;
import dev.inlay.internal.workflow.core.Events;
import dev.inlay.protocol.internal.api.DaprGrpc;
import dev.inlay.protocol.internal.workflow.ActivityRequest;
import dev.inlay.protocol.internal.workflow.ActivityResponse;
import dev.inlay.protocol.internal.workflow.GetInstanceHistoryResponse;
import dev.inlay.protocol.internal.workflow.OrchestrationStatus;
import dev.inlay.protocol.internal.workflow.TaskHubSidecarServiceGrpc;
import dev.inlay.protocol.internal.workflow.WorkItem;
import dev.inlay.protocol.internal.workflow.WorkflowResponse;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.ClientCalls;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.LoopResources;

/** The HTTP routes that {@code inlay workflow} uses, and the target of every call for workflows, on a whole runtime with a worker. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WorkflowAdminApiTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final ApiOptions OPTIONS =
            new ApiOptions(List.of("127.0.0.1"), 0, 0, null, "", null, null, "", 4 << 20, 4 << 10, false);
    private static final Map<String, Flow.Code> CODE = Map.of(
            "Echo",
            flow -> flow.call("echo", flow.input()),
            "Fail",
            flow -> {
                throw new Flow.TaskFailure(Events.failure("Declined", "no money"));
            },
            "Wait",
            flow -> flow.event("go"),
            "Cancellable",
            flow -> flow.event("inlay.cancel"));

    private final ManagedRuntime runtime = new RuntimeBuilder(
                    RuntimeOptions.of("shop").withHostAddress("127.0.0.1"))
            .withoutSecondInstanceProbe()
            .factories(List.of(new SharedStateStore()))
            .component(ComponentManifest.of(
                    "store", "state.shared", "v1", Map.of("actorStateStore", "true"), ResourceSource.of("the test")))
            .build();
    private final LoopResources loops = LoopResources.create("api", 1, true);
    private final HttpApiServer api =
            HttpApiServer.builder(runtime.api(() -> {}), OPTIONS, loops).build();

    @BeforeAll
    void start() {
        runtime.start()
                .then(runtime.startInbound(AppHealth.alwaysHealthy()))
                .then(api.start())
                .block(LIMIT);
        engine().workers().connect().publishOn(Schedulers.single()).subscribe(this::work);
    }

    @AfterAll
    void stop() {
        api.stop(Duration.ZERO).then(runtime.stop()).block(LIMIT);
        loops.dispose();
    }

    private WorkflowEngine engine() {
        return runtime.client(LazyWorkflows.class).engine();
    }

    private void work(WorkItem item) {
        if (item.hasActivityRequest()) {
            ActivityRequest request = item.getActivityRequest();
            engine().workers()
                    .reply(ActivityResponse.newBuilder()
                            .setInstanceId(request.getWorkflowInstance().getInstanceId())
                            .setTaskId(request.getTaskId())
                            .setResult(request.getInput())
                            .setCompletionToken(item.getCompletionToken())
                            .build());
            return;
        }
        WorkflowResponse.Builder response = Flow.run(item.getWorkflowRequest(), CODE::get).toBuilder();
        if (response.getInstanceId().equals("stalled")) {
            response.addActionsBuilder().getWorkflowVersionNotAvailableBuilder();
        }
        engine().workers()
                .reply(response.setCompletionToken(item.getCompletionToken()).build());
    }

    /** The status and the body. Single quotes stand for double ones. */
    private String send(HttpMethod verb, String path, String body) {
        return sendTo(verb, "/v1.0-alpha1/workflows/inlay/instances" + path, body);
    }

    private String sendTo(HttpMethod verb, String uri, String body) {
        byte[] json = body.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        return Objects.requireNonNull(HttpClient.newConnection()
                .remoteAddress(() -> api.addresses().get(0))
                .request(verb)
                .uri(uri)
                .send(Mono.fromSupplier(() -> Unpooled.wrappedBuffer(json)))
                .responseSingle((response, content) -> content.asString(StandardCharsets.UTF_8)
                        .defaultIfEmpty("")
                        .map(text -> response.status().code() + " " + text.replace('"', '\'')))
                .block(LIMIT));
    }

    private String get(String path) {
        return send(HttpMethod.GET, path, "");
    }

    private String post(String path, String body) {
        return send(HttpMethod.POST, path, body);
    }

    private void await(String id, String status) {
        OrchestrationStatus wanted = OrchestrationStatus.valueOf("ORCHESTRATION_STATUS_" + status);
        engine().client()
                .await(id, current -> current.getRuntimeStatus() == wanted)
                .block(LIMIT);
    }

    @Test
    void theHistoryInJsonHasAllOfItsEvents() throws InvalidProtocolBufferException {
        assertThat(post("", "{'name':'Echo','instanceId':'zü 1','input':'7','tags':{'shop':'a'}}"))
                .isEqualTo("200 {'instanceId':'zü 1'}");
        await("zü 1", "COMPLETED");

        assertThat(get("/z%C3%BC%201"))
                .startsWith("200 {'instanceId':'zü 1','name':'Echo','status':'COMPLETED','createdAt':'")
                .endsWith("'input':'7','output':'7','tags':{'shop':'a'}}");
        String history = get("/z%C3%BC%201/history");
        assertThat(history).startsWith("200 {'instanceId':'zü 1','name':'Echo','events':[{");
        GetInstanceHistoryResponse.Builder parsed = GetInstanceHistoryResponse.newBuilder();
        JsonFormat.parser().ignoringUnknownFields().merge(history.substring(4).replace('\'', '"'), parsed);
        assertThat(parsed.getEventsList())
                .isEqualTo(engine().client().history("zü 1").block(LIMIT));
    }

    @Test
    void aRetryKeepsTheId() {
        post("", "{'name':'Fail','instanceId':'failed'}");
        await("failed", "FAILED");
        assertThat(get("/failed")).contains("'retryFrom':'start'");

        assertThat(post("/failed/retry", "{'eventId':1}")).startsWith("400 ");
        assertThat(post("/absent/retry", "")).startsWith("404 ");
        assertThat(post("/failed/retry", "")).startsWith("204");

        assertThat(engine().client().read("failed").block(LIMIT).generation()).isEqualTo(2);
    }

    @Test
    void aRerunHasAnotherInput() {
        post("", "{'name':'Echo','instanceId':'first','input':'1'}");
        await("first", "COMPLETED");

        assertThat(post("/first/rerun", "{'eventId':0,'newInstanceId':'second','input':'2'}"))
                .isEqualTo("200 {'instanceId':'second'}");

        await("second", "COMPLETED");
        assertThat(get("/second")).contains("'output':'2'");
    }

    @Test
    void aChangeIsAnsweredWhenTheStatusShowsIt() {
        post("", "{'name':'Wait','instanceId':'open'}");
        await("open", "RUNNING");

        assertThat(post("", "{'name':'Wait','instanceId':'open'}"))
                .startsWith("409")
                .contains("already exists");
        assertThat(post("/open/suspend", "{'reason':'audit'}")).isEqualTo("204 ");
        assertThat(get("/open")).contains("'SUSPENDED'");
        assertThat(get("/open/history")).contains("'executionSuspended':{'input':'audit'}");
        assertThat(post("/open/resume", "")).isEqualTo("204 ");
        assertThat(get("/open")).contains("'RUNNING'");
        assertThat(post("/open/purge", "")).startsWith("409");
        assertThat(post("/open/terminate", "{'output':'0'}")).isEqualTo("204 ");
        assertThat(get("/open")).contains("'TERMINATED'", "'output':'0'");
        assertThat(post("/open/purge", "")).isEqualTo("200 {'purged':1}");
        assertThat(List.of(get("/open"), get("/open/history"), post("/open/terminate", "")))
                .allSatisfy(
                        response -> assertThat(response).startsWith("404 {'errorCode':'ERR_INSTANCE_ID_NOT_FOUND'"));
    }

    @Test
    void aCancellationReachesTheCodeAsAnEventUnlessTheWorkflowHasEnded() {
        post("", "{'name':'Cancellable','instanceId':'unwanted'}");

        assertThat(post("/unwanted/cancel", "")).isEqualTo("204 ");

        await("unwanted", "COMPLETED");
        assertThat(post("/unwanted/cancel", "{}")).startsWith("409").contains("the workflow has ended");
        assertThat(post("/unknown/cancel", "")).startsWith("404 {'errorCode':'ERR_INSTANCE_ID_NOT_FOUND'");
    }

    @Test
    void aScheduledWorkflowIsPendingUntilItIsPurgedByForce() {
        post("", "{'name':'Echo','instanceId':'later','startTime':'2999-01-01T00:00:00Z'}");

        assertThat(get("/later")).contains("'PENDING'");
        assertThat(get("/later/history")).endsWith("'events':[]}");
        assertThat(get("/later/history?inbox=true")).contains("'events':[],'inbox':[{", "'executionStarted'");
        assertThat(post("/later/suspend", "")).isEqualTo("204 ");
        assertThat(post("/later/purge", "{'force':true}")).isEqualTo("200 {'purged':1}");
    }

    @Test
    void theStatusHasTheReasonOfAStall() {
        post("", "{'name':'Wait','instanceId':'stalled'}");
        await("stalled", "STALLED");

        assertThat(get("/stalled?explain=true"))
                .contains("'stall':{'reason':'VERSION_NOT_AVAILABLE','description':'Version not");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "`` | {} | name is missing",
                "`` | [] | the body is a list",
                "`` | {'name':'Echo','input':{}} | input is an object",
                "`` | {'name':'Echo','startTime':'soon'} | RFC 3339",
                "`` | {'name':'Echo','startTime':'+10000-01-01T00:00:00Z'} | RFC 3339",
                "`` | {'name':'Echo','instanceId':'a/b'} | the instance id is not allowed",
                "/a/cancel | {'reason':'x'} | expected: none",
                "/a/purge | {'forced':true} | expected: force, recursive",
                "/a/purge | {'force':'yes'} | true or false",
                "/a/purge | {'force':true | end-of-input",
                "/a/rerun | {'eventId':-1} | the id of an event"
            })
    void anInvalidRequestIsRefusedWithTheCause(String path, String body, String cause) {
        assertThat(post(path, body)).startsWith("400").contains(cause);
    }

    @Nested
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    class CallsThatNameAnApplication {

        /** Every call refuses it at once, so none acts on the own workflow instead. */
        private static final String OTHER = "billing.production";

        private static final String REFUSAL = "'" + OTHER + "'";

        /** The number of the field with the target in Dapr 1.19, by the type of the request. */
        private static final Map<String, Integer> TARGETS = Map.ofEntries(
                Map.entry("CreateInstanceRequest", 11),
                Map.entry("GetInstanceRequest", 3),
                Map.entry("RaiseEventRequest", 4),
                Map.entry("TerminateRequest", 4),
                Map.entry("SuspendRequest", 3),
                Map.entry("ResumeRequest", 3),
                Map.entry("PurgeInstancesRequest", 5),
                Map.entry("RerunWorkflowFromEventRequest", 7),
                Map.entry("StartWorkflowRequest", 6),
                Map.entry("GetWorkflowRequest", 3),
                Map.entry("RaiseEventWorkflowRequest", 5),
                Map.entry("TerminateWorkflowRequest", 3),
                Map.entry("PauseWorkflowRequest", 3),
                Map.entry("ResumeWorkflowRequest", 3),
                Map.entry("PurgeWorkflowRequest", 3));

        private static final Set<String> WITHOUT_TARGET = Set.of(
                "Hello",
                "GetWorkItems",
                "CompleteActivityTask",
                "CompleteOrchestratorTask",
                "CompleteWorkflowTask",
                "ListInstanceIDs",
                "GetInstanceHistory");

        private final GrpcApiServer grpc =
                GrpcApiServer.builder(runtime.api(() -> {}), OPTIONS, loops).build();
        private ManagedChannel channel;
        private String untouched;

        @BeforeAll
        void connect() {
            grpc.start().block(LIMIT);
            channel = NettyChannelBuilder.forAddress(grpc.addresses().get(0))
                    .usePlaintext()
                    .build();
            post("", "{'name':'Wait','instanceId':'own'}");
            await("own", "RUNNING");
            untouched = get("/own/history");
        }

        @AfterEach
        void theOwnWorkflowIsUntouched() {
            assertThat(get("/own/history")).isEqualTo(untouched);
        }

        @AfterAll
        void disconnect() {
            channel.shutdownNow();
            grpc.stop(Duration.ZERO).block(LIMIT);
        }

        Stream<Arguments> routes() {
            return ServedRoutes.named(runtime.api(() -> {}), "Workflow");
        }

        @ParameterizedTest
        @MethodSource("routes")
        void everyRouteRefusesAnotherOneAndAcceptsTheOwn(String verb, String pattern) {
            HttpMethod method = HttpMethod.valueOf(verb);
            String path = pattern.replace("{workflowName}", "Wait").replaceAll("\\{\\w+}", "own");
            assertThat(sendTo(method, path + "?appID=" + OTHER, ""))
                    .startsWith("400")
                    .contains("ERR_WORKFLOW_APP_ID_INVALID", REFUSAL);

            String unknown = path.replace("own", "unknown");
            String status = sendTo(method, unknown, "").substring(0, 3);
            assertThat(sendTo(method, unknown + "?appID=shop&appID=", ""))
                    .startsWith(status)
                    .doesNotContain("APP_ID");
        }

        @ParameterizedTest
        @CsvSource({"terminate, appID", "purge, app_id", "pause, appID", "resume, app_id"})
        void theBodyOfAChangeCannotNameAnotherOne(String change, String field) {
            String body = "{'other':{'appID':'nested'},'" + field + "':'" + OTHER + "'}";

            assertThat(sendTo(HttpMethod.POST, "/v1.0/workflows/dapr/own/" + change, body))
                    .contains(REFUSAL);
            assertThat(sendTo(HttpMethod.POST, "/v1.0/workflows/dapr/unknown/" + change, body.replace(OTHER, "shop")))
                    .containsAnyOf("no such instance", "NOT_FOUND");
        }

        @Test
        void aCallNamesOneApplicationThatHasAWorkerAndASearchOnlyTheOwn() {
            String terminate = "/v1.0/workflows/dapr/own/terminate?appID=billing";

            assertThat(sendTo(HttpMethod.POST, terminate, "{'appID':'shop'}")).contains("'billing' and 'shop'");
            assertThat(sendTo(HttpMethod.POST, terminate, ""))
                    .contains("no workflow worker is connected for app 'billing'");
            assertThat(sendTo(HttpMethod.GET, "/v1.0-alpha1/workflows?appID=billing", ""))
                    .contains("manages only workflows of 'shop'");
        }

        Stream<MethodDescriptor<?, ?>> methods() {
            return Stream.concat(
                    TaskHubSidecarServiceGrpc.getServiceDescriptor().getMethods().stream()
                            .filter(method -> !WITHOUT_TARGET.contains(method.getBareMethodName())),
                    DaprGrpc.getServiceDescriptor().getMethods().stream()
                            .filter(method -> method.getFullMethodName().contains("Workflow")));
        }

        @ParameterizedTest
        @MethodSource("methods")
        void everyMethodRefusesAnotherOne(MethodDescriptor<Message, ?> method) {
            assertThatThrownBy(() -> call(method, OTHER, ""))
                    .hasMessageStartingWith("INVALID_ARGUMENT: the app id " + REFUSAL);
            if (hasRouter(method)) {
                assertThatThrownBy(() -> call(method, "shop", "other"))
                        .hasMessageStartingWith("INVALID_ARGUMENT: the call is for the namespace 'other'");
            }
        }

        @ParameterizedTest
        @CsvSource({"shop, default", "shop, ''", "'', ''"})
        void bothServicesAcceptTheOwnOne(String appId, String namespace) {
            assertThat(call(TaskHubSidecarServiceGrpc.getGetInstanceMethod(), appId, namespace)
                            .getExists())
                    .isTrue();
            assertThat(call(DaprGrpc.getGetWorkflowBeta1Method(), appId, namespace)
                            .getRuntimeStatus())
                    .isEqualTo("RUNNING");
        }

        @Test
        void aLongNameIsCutToFitIntoTheTrailers() {
            assertThatThrownBy(() -> call(DaprGrpc.getPurgeWorkflowBeta1Method(), "x".repeat(20_000), ""))
                    .hasMessageContainingAll("INVALID_ARGUMENT", "x...'");
        }

        private static boolean hasRouter(MethodDescriptor<?, ?> method) {
            return TaskHubSidecarServiceGrpc.SERVICE_NAME.equals(method.getServiceName());
        }

        /** Writes the fields by their numbers, so that a wrong number in Inlay's messages fails. */
        private <Q extends Message, A> A call(MethodDescriptor<Q, A> method, String appId, String namespace) {
            String type = method.parseRequest(ByteString.EMPTY.newInput())
                    .getDescriptorForType()
                    .getName();
            assertThat(TARGETS).containsKey(type);
            ByteString name = ByteString.copyFromUtf8(appId);
            ByteString target =
                    hasRouter(method) ? field(2, name).concat(field(3, ByteString.copyFromUtf8(namespace))) : name;
            ByteString request = field(1, ByteString.copyFromUtf8("own")).concat(field(TARGETS.get(type), target));
            return ClientCalls.blockingUnaryCall(
                    channel,
                    method,
                    CallOptions.DEFAULT.withDeadlineAfter(LIMIT),
                    method.parseRequest(request.newInput()));
        }

        private static ByteString field(int number, ByteString value) {
            return UnknownFieldSet.newBuilder()
                    .addField(
                            number,
                            UnknownFieldSet.Field.newBuilder()
                                    .addLengthDelimited(value)
                                    .build())
                    .build()
                    .toByteString();
        }
    }
}
