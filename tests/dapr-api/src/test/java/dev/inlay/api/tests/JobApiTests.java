package dev.inlay.api.tests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.RuntimeOptions;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.ResourceSource;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.AppHealth;
import dev.inlay.internal.app.GrpcCallbacks;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.boot.RuntimeBuilder;
import dev.inlay.internal.network.api.ApiOptions;
import dev.inlay.internal.network.api.grpc.GrpcApiServer;
import dev.inlay.internal.network.app.GrpcServices;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import io.dapr.client.DaprClient;
import io.dapr.client.DaprClientBuilder;
import io.dapr.client.domain.GetJobResponse;
import io.dapr.client.domain.JobSchedule;
import io.dapr.client.domain.ScheduleJobRequest;
import io.dapr.config.Properties;
import io.dapr.v1.AppCallbackAlphaGrpc;
import io.dapr.v1.CommonProtos.JobFailurePolicy;
import io.dapr.v1.CommonProtos.JobFailurePolicyDrop;
import io.dapr.v1.DaprAppCallbackProtos.JobEventRequest;
import io.dapr.v1.DaprAppCallbackProtos.JobEventResponse;
import io.dapr.v1.DaprGrpc;
import io.dapr.v1.DaprJobsProtos;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** Jobs by gRPC, with Dapr's Java SDK and an application that speaks gRPC. The runtime keeps them itself. */
class JobApiTests extends AppCallbackAlphaGrpc.AppCallbackAlphaImplBase implements AppChannel {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final LoopResources loops = LoopResources.create("jobs", 1, true);
    private final ManagedRuntime runtime = new RuntimeBuilder(
                    RuntimeOptions.of("orders").withHostAddress("127.0.0.1"))
            .component(ComponentManifest.of("store", "state.in-memory", "v1", Map.of(), ResourceSource.of("the test")))
            .defaultActorStore("store")
            .build();
    private final GrpcApiServer api =
            GrpcApiServer.builder(runtime.api(() -> {}), options(), loops).build();
    private final BlockingQueue<JobEventRequest> events = new LinkedBlockingQueue<>();
    private Server application;
    private ManagedChannel toApplication;
    private ManagedChannel channel;
    private DaprGrpc.DaprBlockingStub dapr;

    @BeforeEach
    void open() throws IOException {
        application = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(this)
                .build()
                .start();
        toApplication = connect(application.getPort());
        runtime.start().block(LIMIT);
        runtime.serve(this).block(LIMIT);
        runtime.startInbound(AppHealth.alwaysHealthy()).block(LIMIT);
        api.start().block(LIMIT);
        channel = connect(port());
        dapr = DaprGrpc.newBlockingStub(channel);
    }

    private static ApiOptions options() {
        ApiOptions defaults = ApiOptions.defaults();
        return new ApiOptions(
                defaults.listenAddresses(),
                0,
                0,
                null,
                "",
                null,
                null,
                "",
                defaults.maxBodySize(),
                defaults.readBufferSize(),
                false);
    }

    private int port() {
        return ((InetSocketAddress) api.addresses().get(0)).getPort();
    }

    private static ManagedChannel connect(int port) {
        return NettyChannelBuilder.forAddress("127.0.0.1", port).usePlaintext().build();
    }

    @AfterEach
    void close() {
        channel.shutdownNow();
        api.stop(Duration.ZERO).block(LIMIT);
        runtime.stop().block(LIMIT);
        toApplication.shutdownNow();
        application.shutdownNow();
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(2)).block(LIMIT);
    }

    @Override
    public Mono<InvokeResponse> invoke(InvokeRequest request) {
        return Mono.error(new AssertionError("the application speaks gRPC"));
    }

    @Override
    public GrpcCallbacks grpc() {
        return toApplication == null ? null : new GrpcServices(toApplication);
    }

    @Override
    public void onJobEventAlpha1(JobEventRequest event, StreamObserver<JobEventResponse> caller) {
        events.add(event);
        caller.onNext(JobEventResponse.getDefaultInstance());
        caller.onCompleted();
    }

    private JobEventRequest nextEvent() throws InterruptedException {
        JobEventRequest event = events.poll(LIMIT.toSeconds(), TimeUnit.SECONDS);
        if (event == null) {
            throw new AssertionError("no job was delivered");
        }
        return event;
    }

    private static DaprJobsProtos.Job.Builder job(String name) {
        return DaprJobsProtos.Job.newBuilder().setName(name).setSchedule("@daily");
    }

    private void schedule(DaprJobsProtos.Job.Builder job) {
        dapr.scheduleJobAlpha1(
                DaprJobsProtos.ScheduleJobRequest.newBuilder().setJob(job).build());
    }

    @Test
    void aJobOfTheJavaSdkIsKeptAndDelivered() throws Exception {
        try (DaprClient sdk = new DaprClientBuilder()
                .withPropertyOverride(Properties.GRPC_PORT, String.valueOf(port()))
                .build()) {
            byte[] data = "{\"id\":1}".getBytes(StandardCharsets.UTF_8);
            sdk.scheduleJob(new ScheduleJobRequest("invoice", JobSchedule.fromPeriod(Duration.ofMillis(300)))
                            .setData(data)
                            .setRepeat(1_000_000))
                    .block(LIMIT);

            GetJobResponse job = sdk.getJob(new io.dapr.client.domain.GetJobRequest("invoice"))
                    .block(LIMIT);
            assertThat(job).isNotNull();
            assertThat(job.getName()).isEqualTo("invoice");
            assertThat(job.getData()).isEqualTo(data);
            assertThat(nextEvent())
                    .returns("invoice", JobEventRequest::getName)
                    .returns("job/invoice", JobEventRequest::getMethod)
                    .returns(ByteString.copyFrom(data), event -> event.getData().getValue());
            sdk.deleteJob(new io.dapr.client.domain.DeleteJobRequest("invoice")).block(LIMIT);
        }
    }

    @Test
    void jobsKeepAllTheirFieldsAndAreListedAndDeletedByPrefix() {
        DaprJobsProtos.Job complete = job("order-1")
                .setDueTime("1h")
                .setTtl("2h")
                .setRepeats(3)
                .setData(Any.newBuilder().setTypeUrl("any").setValue(ByteString.copyFromUtf8("x")))
                .setFailurePolicy(JobFailurePolicy.newBuilder().setDrop(JobFailurePolicyDrop.getDefaultInstance()))
                .build();
        schedule(complete.toBuilder());
        schedule(job("order-2"));
        schedule(job("other"));

        assertThat(dapr.listJobsAlpha1(DaprJobsProtos.ListJobsRequestAlpha1.getDefaultInstance())
                        .getJobsList())
                .hasSize(3)
                .contains(complete);
        dapr.deleteJobsByPrefixAlpha1(DaprJobsProtos.DeleteJobsByPrefixRequestAlpha1.newBuilder()
                .setNamePrefix("order-")
                .build());
        assertThat(dapr.listJobsAlpha1(DaprJobsProtos.ListJobsRequestAlpha1.getDefaultInstance())
                        .getJobsList())
                .extracting(DaprJobsProtos.Job::getName)
                .containsExactly("other");
    }

    @Test
    void errorsHaveTheStatusOfTheirReason() {
        schedule(job("job"));

        assertFails(() -> schedule(job("job")), Status.Code.ALREADY_EXISTS, "job already exists: job");
        assertFails(() -> schedule(job("a/b")), Status.Code.INVALID_ARGUMENT, "expected: no slash");
        assertFails(() -> schedule(job("")), Status.Code.INVALID_ARGUMENT, "Name is empty");
        assertFails(
                () -> dapr.getJobAlpha1(DaprJobsProtos.GetJobRequest.newBuilder()
                        .setName("unknown")
                        .build()),
                Status.Code.INTERNAL,
                "failed to get job due to: rpc error: code = NotFound desc = job not found: unknown");
    }

    private static void assertFails(Runnable call, Status.Code code, String reason) {
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(call::run)
                .matches(error -> error.getStatus().getCode() == code)
                .withMessageContaining(reason);
    }
}
