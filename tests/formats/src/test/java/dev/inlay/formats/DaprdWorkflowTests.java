package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.protobuf.StringValue;
import dev.inlay.RuntimeOptions;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.network.grpc.ReactiveCalls;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.core.Refusal;
import dev.inlay.protocol.internal.workflow.GetInstanceRequest;
import dev.inlay.protocol.internal.workflow.GetInstanceResponse;
import dev.inlay.protocol.internal.workflow.PurgeInstancesRequest;
import dev.inlay.protocol.internal.workflow.RaiseEventRequest;
import dev.inlay.protocol.internal.workflow.RerunWorkflowFromEventRequest;
import dev.inlay.protocol.internal.workflow.TaskHubSidecarServiceGrpc;
import dev.inlay.protocol.internal.workflow.WorkflowState;
import dev.inlay.testkit.internal.daprd.ControlPlaneProgram;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.process.FreePorts;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Workflows pass between daprd and Inlay, which share a store and Inlay's control plane. Requires the environment variable {@code
 * DAPR_BIN}, and a built control plane.
 */
class DaprdWorkflowTests {

    private static final Path PROGRAMS =
            Path.of("../../control-plane/target/bin").toAbsolutePath();

    private static final Deque<AutoCloseable> CONTROL_PLANE = new ArrayDeque<>();
    private static String placement = "";
    private static String scheduler = "";

    private final Deque<AutoCloseable> started = new ArrayDeque<>();
    private final Path folder;

    DaprdWorkflowTests(@TempDir Path folder) {
        this.folder = folder;
    }

    @BeforeAll
    static void startControlPlane(@TempDir Path data) {
        assumeTrue(
                System.getenv("DAPR_BIN") != null,
                "skipped: set DAPR_BIN to the path of a daprd binary to test interoperability with it");
        List<Integer> ports = FreePorts.find(2);
        placement = "127.0.0.1:" + ports.get(0);
        scheduler = "127.0.0.1:" + ports.get(1);
        CONTROL_PLANE.push(ControlPlaneProgram.placement(
                PROGRAMS.resolve("placement"), ports.get(0), data.resolve("placement.log")));
        CONTROL_PLANE.push(ControlPlaneProgram.start(
                PROGRAMS.resolve("scheduler"),
                ports.get(1),
                List.of("--etcd-data-dir=" + data),
                data.resolve("scheduler.log")));
    }

    @AfterAll
    static void stopControlPlane() throws Exception {
        close(CONTROL_PLANE);
    }

    @AfterEach
    void stop() throws Exception {
        close(started);
    }

    private static void close(Deque<AutoCloseable> all) throws Exception {
        while (!all.isEmpty()) {
            all.pop().close();
        }
    }

    @Test
    void whatDaprdHasBegunEndsUnderInlay() throws Exception {
        DaprdCalls daprd = daprd("takeover", new SampleWorker("daprd", "absent", "held"));
        daprd.start("Order", "order", "tea");
        daprd.start("Ship", "ship", "held");
        daprd.start("Counter", "counter", "a");
        daprd.raise("counter", "add", "b");
        daprd.start("Remote", "remote", "tea");
        daprd.start("Nap", "nap", "PT5S");
        daprd.awaitUnpaid("order");
        stop();

        WorkflowCalls inlay = inlay("takeover", new SampleWorker("inlay", "", "none"));
        inlay.raise("order", "pay", "5");
        inlay.raise("counter", "add", "end");

        assertThat(inlay.output("order")).isEqualTo("Pack(tea)@daprd Charge(5)@inlay");
        assertThat(inlay.output("ship")).isEqualTo("Pack(held)@inlay");
        assertThat(inlay.output("counter")).isEqualTo("ab");
        assertThat(inlay.output("remote")).startsWith("Pack(tea)@inlay Pack(tea)@inlay Charge(tea)@");
        assertThat(inlay.output("nap")).startsWith("Wake(PT5S)@");
        assertThat(inlay.client().purge("order", true, false).block(LIMIT)).isEqualTo(2);
    }

    @Test
    void whatInlayHasBegunEndsUnderDaprd() throws Exception {
        WorkflowCalls inlay = inlay("rollback", new SampleWorker("inlay", "absent", "held"));
        inlay.start("Order", "order", "tea");
        inlay.start("Ship", "ship", "held");
        inlay.start("Counter", "counter", "a");
        inlay.raise("counter", "add", "b");
        inlay.start("Remote", "remote", "tea");
        inlay.start("Nap", "nap", "PT5S");
        inlay.await("order", status -> status.getCustomStatus().getValue().equals("unpaid"));
        stop();

        DaprdCalls daprd = daprd("rollback", new SampleWorker("daprd", "", "none"));
        daprd.raise("order", "pay", "5");
        daprd.raise("counter", "add", "end");

        assertThat(daprd.output("order")).isEqualTo("Pack(tea)@inlay Charge(5)@daprd");
        assertThat(daprd.output("ship")).isEqualTo("Pack(held)@daprd");
        assertThat(daprd.output("counter")).isEqualTo("ab");
        assertThat(daprd.output("remote")).startsWith("Pack(tea)@daprd Pack(tea)@daprd Charge(tea)@");
        assertThat(daprd.output("nap")).startsWith("Wake(PT5S)@");
    }

    @Test
    void bothServeOneApplicationAndEachClientReachesAllWorkflows() throws Exception {
        DaprdCalls daprd = daprd("mixed", new SampleWorker("daprd"));
        WorkflowCalls inlay = inlay("mixed", new SampleWorker("inlay"));
        StringBuilder outputs = new StringBuilder();
        for (int i = 0; i < 8; i++) {
            String own = "own" + i;
            String other = "other" + i;
            daprd.start("Order", other, "tea");
            inlay.start("Order", own, "tea");
            assertThatThrownBy(() -> daprd.start("Order", own, "")).hasMessageContaining("already exists");
            assertThatThrownBy(() -> inlay.start("Order", other, ""))
                    .matches(error -> Refusal.of(error) == Refusal.EXISTS);
            assertThatThrownBy(() -> daprd.rerun(own, "early"))
                    .matches(error -> Status.fromThrowable(error).getCode() == Status.Code.INVALID_ARGUMENT);
            daprd.awaitUnpaid(own);
            daprd.awaitUnpaid(other);
            daprd.raise(own, "pay", "1");
            inlay.raise(other, "pay", "2");

            assertThat(daprd.output(own)).contains("Charge(1)");
            outputs.append(inlay.output(other));
            daprd.rerun(own, "again" + i);
            assertThat(inlay.output("again" + i)).contains("Charge(1)");
            assertThatThrownBy(() -> inlay.client().rerun(rerunOf(other, own)).block(LIMIT))
                    .matches(error -> Refusal.of(error) == Refusal.EXISTS);
            assertThat(inlay.client().purge(other, true, false).block(LIMIT)).isEqualTo(2);
            inlay.start("Counter", own, "");
            assertThat(inlay.client().purge(own, false, true).block(LIMIT)).isEqualTo(1);
        }
        assertThat(outputs).contains("@daprd", "@inlay");
    }

    @Test
    void eachRunsActivitiesAndChildrenForAnApplicationOfTheOther() throws Exception {
        DaprdCalls daprd = daprd("north", new SampleWorker("daprd", "south", "none"));
        WorkflowCalls inlay = inlay("south", new SampleWorker("inlay", "north", "none"));

        daprd.start("Remote", "first", "tea");
        inlay.start("Remote", "second", "tea");

        assertThat(daprd.output("first")).isEqualTo("Pack(tea)@inlay Pack(tea)@inlay Charge(tea)@daprd");
        assertThat(inlay.output("second")).isEqualTo("Pack(tea)@daprd Pack(tea)@daprd Charge(tea)@inlay");
        assertThat(daprd.purge("first")).isEqualTo(2);
        assertThat(inlay.client().purge("second", true, false).block(LIMIT)).isEqualTo(2);
    }

    private static RerunWorkflowFromEventRequest rerunOf(String source, String id) {
        return RerunWorkflowFromEventRequest.newBuilder()
                .setSourceInstanceID(source)
                .setNewInstanceID(id)
                .setEventID(2)
                .build();
    }

    private String store(String appId) {
        return """
                apiVersion: dapr.io/v1alpha1
                kind: Component
                metadata: {name: store}
                spec:
                  type: state.sqlite
                  version: v1
                  metadata:
                  - {name: connectionString, value: '%s'}
                  - {name: busyTimeout, value: 20s}
                  - {name: actorStateStore, value: 'true'}
                """.formatted(folder.resolve(appId + ".db"));
    }

    private WorkflowCalls inlay(String appId, SampleWorker worker) throws IOException {
        Path resources = Files.createTempDirectory(folder, "inlay");
        Files.writeString(resources.resolve("store.yaml"), store(appId));
        ManagedRuntime runtime = new RuntimeBuilder(RuntimeOptions.of(appId)
                        .withHostAddress("127.0.0.1")
                        .withInternalListenAddress("127.0.0.1")
                        .withResourcesPaths(List.of(resources))
                        .withGracePeriod(Duration.ofSeconds(2)))
                .placement(ServiceAddresses.parse(placement))
                .scheduler(ServiceAddresses.parse(scheduler))
                .build();
        started.push(() -> runtime.stop().block(LIMIT));
        runtime.client(LazyWorkflows.class).writeDaprReminders(true);
        runtime.start().then(runtime.serve(null)).block(LIMIT);
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
        started.push(worker.connect(runtime)::dispose);
        return new WorkflowCalls(runtime);
    }

    private DaprdCalls daprd(String appId, SampleWorker worker) throws IOException {
        Daprd daprd = Daprd.withAppId(appId)
                .resource(store(appId))
                .flag("--placement-host-address=" + placement)
                .flag("--scheduler-host-address=" + scheduler)
                .start(Files.createTempDirectory(folder, "daprd"));
        started.push(daprd);
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", daprd.grpcPort(), InsecureChannelCredentials.create())
                .build();
        started.push(channel::shutdownNow);
        started.push(worker.connect(channel)::dispose);
        return new DaprdCalls(channel);
    }

    /** Blocking calls of daprd's API for workflows. */
    private record DaprdCalls(ManagedChannel channel) {

        private <Q, A> A call(MethodDescriptor<Q, A> method, Q request) {
            return requireNonNull(ReactiveCalls.unary(channel, method, request).block(LIMIT));
        }

        void start(String name, String id, String input) {
            call(TaskHubSidecarServiceGrpc.getStartInstanceMethod(), WorkflowCalls.request(name, id, input));
        }

        void raise(String id, String name, String input) {
            call(
                    TaskHubSidecarServiceGrpc.getRaiseEventMethod(),
                    RaiseEventRequest.newBuilder()
                            .setInstanceId(id)
                            .setName(name)
                            .setInput(StringValue.of(input))
                            .build());
        }

        void rerun(String source, String id) {
            call(TaskHubSidecarServiceGrpc.getRerunWorkflowFromEventMethod(), rerunOf(source, id));
        }

        int purge(String id) {
            return call(
                            TaskHubSidecarServiceGrpc.getPurgeInstancesMethod(),
                            PurgeInstancesRequest.newBuilder()
                                    .setInstanceId(id)
                                    .setRecursive(true)
                                    .build())
                    .getDeletedInstanceCount();
        }

        void awaitUnpaid(String id) {
            await().atMost(LIMIT)
                    .until(() -> state(TaskHubSidecarServiceGrpc.getGetInstanceMethod(), id)
                            .getCustomStatus()
                            .getValue()
                            .equals("unpaid"));
        }

        String output(String id) {
            return state(TaskHubSidecarServiceGrpc.getWaitForInstanceCompletionMethod(), id)
                    .getOutput()
                    .getValue();
        }

        private WorkflowState state(MethodDescriptor<GetInstanceRequest, GetInstanceResponse> method, String id) {
            return call(
                            method,
                            GetInstanceRequest.newBuilder()
                                    .setInstanceId(id)
                                    .setGetInputsAndOutputs(true)
                                    .build())
                    .getWorkflowState();
        }
    }
}
