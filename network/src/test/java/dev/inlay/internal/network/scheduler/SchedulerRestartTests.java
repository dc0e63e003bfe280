package dev.inlay.internal.network.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.protocol.internal.scheduler.ScheduleJobRequest;
import dev.inlay.protocol.internal.scheduler.ScheduleJobResponse;
import dev.inlay.protocol.internal.scheduler.SchedulerGrpc;
import dev.inlay.time.TimeSource;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SchedulerRestartTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    @ParameterizedTest
    @CsvSource({"the scheduler is shutting down, true", "the connection to the database broke, false"})
    void aNewJobIsSentAgainOnlyIfItWasCertainlyNotStored(String reason, boolean isRetried) throws IOException {
        AtomicInteger calls = new AtomicInteger();
        Server server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new SchedulerGrpc.SchedulerImplBase() {
                    @Override
                    public void scheduleJob(ScheduleJobRequest request, StreamObserver<ScheduleJobResponse> caller) {
                        if (calls.getAndIncrement() == 0) {
                            caller.onError(
                                    Status.UNAVAILABLE.withDescription(reason).asRuntimeException());
                        } else {
                            caller.onNext(ScheduleJobResponse.getDefaultInstance());
                            caller.onCompleted();
                        }
                    }
                })
                .build()
                .start();
        RemoteJobScheduler scheduler = new RemoteJobScheduler(
                new AppIdentity("shop", ""),
                List.of("scheduler"),
                address -> NettyChannelBuilder.forAddress("127.0.0.1", server.getPort())
                        .usePlaintext()
                        .build(),
                new Readiness(),
                TimeSource.system());
        try {
            scheduler.start();
            JobSpec job = new JobSpec(
                    new JobKey(JobTarget.APPLICATION, "report"), null, "1h", null, null, JobData.NONE, null);

            assertThat(scheduler
                            .schedule(job, false)
                            .thenReturn(true)
                            .onErrorReturn(false)
                            .block(LIMIT))
                    .isEqualTo(isRetried);
            assertThat(calls).hasValue(isRetried ? 2 : 1);
        } finally {
            scheduler.close().block(LIMIT);
            server.shutdownNow();
        }
    }
}
