package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import com.google.protobuf.Duration;
import dev.inlay.component.AppIdentity;
import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.scheduler.TestApp.Answer;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.ServiceConnector;
import dev.inlay.internal.network.scheduler.RemoteJobScheduler;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.process.internal.log.LogOutput;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicy;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicyConstant;
import dev.inlay.protocol.internal.api.CommonProtos.JobFailurePolicyDrop;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.JobMetadata;
import dev.inlay.protocol.internal.scheduler.JobTargetType;
import dev.inlay.protocol.internal.scheduler.SchedulerGrpc;
import dev.inlay.protocol.internal.scheduler.WatchHostsRequest;
import dev.inlay.protocol.internal.scheduler.WatchHostsResponse;
import dev.inlay.protocol.internal.scheduler.WatchJobsRequestInitial;
import dev.inlay.protocol.internal.scheduler.WatchJobsResponse;
import dev.inlay.testkit.internal.job.TestJobs;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.time.TimeSource;
import io.grpc.CallOptions;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** The scheduler with a file, called as by a sidecar. */
@SuppressWarnings("NullAway.Init")
class SchedulerApiTests {

    private static final Job LATER = Job.newBuilder().setDueTime("1h").build();
    private static final Job NOW = Job.newBuilder().setDueTime("0s").build();

    @TempDir
    Path folder;

    private final int port = FreePorts.find();
    private final LoopResources loops = LoopResources.create("test", 1, 2, true);
    private ProgramMetrics metrics;
    private SchedulerServer scheduler;
    private TestApp shop;

    @BeforeEach
    void start() {
        TimeSource time = TimeSource.system();
        metrics = new ProgramMetrics();
        scheduler = new SchedulerServer(
                new SchedulerOptions(
                        "scheduler-0",
                        new InetSocketAddress("127.0.0.1", port),
                        "127.0.0.1:" + port,
                        false,
                        false,
                        "jdbc:sqlite:" + folder.resolve("jobs.db"),
                        new Properties()),
                null,
                null,
                new ProcessReadiness(time),
                new ProcessExit(LogOutput.to(OutputStream.nullOutputStream(), time), code -> {}),
                new SchedulerMetrics(metrics),
                loops,
                time);
        scheduler.start();
        shop = new TestApp("shop", port);
        await().ignoreExceptions().until(() -> shop.names() != null);
    }

    @AfterEach
    void stop() {
        shop.close();
        scheduler.stop();
        loops.dispose();
    }

    private static void assertStatus(Status.Code code, String message, ThrowingCallable call) {
        assertThatExceptionOfType(StatusRuntimeException.class)
                .isThrownBy(call)
                .satisfies(error -> assertThat(error.getStatus().getCode()).isEqualTo(code))
                .withMessageContaining(message);
    }

    private static JobFailurePolicy retries(int max) {
        return JobFailurePolicy.newBuilder()
                .setConstant(JobFailurePolicyConstant.newBuilder()
                        .setInterval(Duration.newBuilder().setNanos(10_000_000))
                        .setMaxRetries(max))
                .build();
    }

    @Test
    void aTriggerInProgressCanScheduleAJobDuringTheShutdownAndIsNotRepeated() {
        TestApp.Stream stream = shop.watch(TestApp.Answer.NONE);
        shop.schedule("running", NOW);
        await().until(() -> !shop.received().isEmpty());

        Thread shutdown = new Thread(scheduler::stop);
        shutdown.start();
        await().pollDelay(java.time.Duration.ZERO).until(() -> shutdown.getState() == Thread.State.WAITING);
        shop.schedule("next", NOW);
        stream.finish(shop.received().get(0).getId(), true);
        await().atMost(java.time.Duration.ofSeconds(30)).until(() -> !shutdown.isAlive());

        assertThat(shop.receivedNames()).containsExactly("running");
        shop.close();
        start();
        assertThat(shop.names()).containsExactly("next");
    }

    @Test
    void returnsAJobAsItWasWritten() {
        Job job = Job.newBuilder()
                .setSchedule("@every 20s")
                .setDueTime("1h")
                .setTtl("30h")
                .setRepeats(4)
                .setFailurePolicy(retries(7))
                .setData(Any.newBuilder().setValue(ByteString.copyFromUtf8("tea")))
                .build();

        shop.schedule("order", job);

        assertThat(shop.get("order")).isEqualTo(job);
        assertStatus(Status.Code.NOT_FOUND, "job not found: missing", () -> shop.get("missing"));
    }

    @Test
    void namesTheFailurePolicyThatIsApplied() {
        shop.schedule("order", LATER);

        assertThat(shop.get("order").getFailurePolicy().getConstant())
                .isEqualTo(JobFailurePolicyConstant.newBuilder()
                        .setInterval(Duration.newBuilder().setSeconds(1))
                        .setMaxRetries(3)
                        .build());
    }

    @Test
    void rejectsAListThatWouldNotFitIntoItsMemory() {
        Any data = Any.newBuilder()
                .setValue(ByteString.copyFrom(new byte[2 << 20]))
                .build();
        for (int i = 0; i < 9; i++) {
            shop.schedule("order" + i, LATER.toBuilder().setData(data).build());
        }

        assertStatus(Status.Code.RESOURCE_EXHAUSTED, "expected: at most 16 MiB for a list", shop::names);
    }

    @Test
    void replacesAJobOnlyOnRequest() {
        shop.schedule("order", LATER);

        assertStatus(Status.Code.ALREADY_EXISTS, "job already exists", () -> shop.schedule("order", NOW));
        var unused = shop.api()
                .scheduleJob(
                        shop.request("order", LATER.toBuilder().setDueTime("2h").build()).toBuilder()
                                .setOverwrite(true)
                                .build());

        assertThat(shop.get("order").getDueTime()).isEqualTo("2h");
    }

    @Test
    void rejectsInvalidJobs() {
        assertStatus(
                Status.Code.INVALID_ARGUMENT,
                "schedule or a due time",
                () -> shop.schedule("order", Job.getDefaultInstance()));
        assertStatus(
                Status.Code.INVALID_ARGUMENT,
                "@every never",
                () -> shop.schedule(
                        "order", Job.newBuilder().setSchedule("@every never").build()));
        assertStatus(Status.Code.INVALID_ARGUMENT, "expected: no slash", () -> shop.schedule("a/b", LATER));
        assertStatus(
                Status.Code.INVALID_ARGUMENT, "longer than 512 bytes", () -> shop.schedule("n".repeat(512), LATER));
        assertStatus(Status.Code.INVALID_ARGUMENT, "name of a job is empty", () -> shop.schedule("", LATER));
        try (TestApp nameless =
                new TestApp(shop.metadata().toBuilder().clearAppId().build(), port)) {
            assertStatus(
                    Status.Code.INVALID_ARGUMENT,
                    "missing namespace or appID",
                    () -> nameless.schedule("order", LATER));
        }
    }

    @Test
    void rejectsAJobThatIsLargeWithoutItsData() {
        JobMetadata large = shop.metadata().toBuilder()
                .setConcurrencyKey("k".repeat(10_000))
                .build();

        assertStatus(
                Status.Code.INVALID_ARGUMENT,
                "apart from its data",
                () -> shop.api()
                        .scheduleJob(shop.request("order", LATER).toBuilder()
                                .setMetadata(large)
                                .build()));
    }

    @Test
    void deletesByNameByPrefixAndByTarget() {
        TestApp neighbour = new TestApp("shop2", port);
        neighbour.schedule("order-1", LATER);
        List.of("order-1", "order-2", "order-3", "invoice", "reminder").forEach(name -> shop.schedule(name, LATER));

        shop.delete("order-3");
        assertThat(shop.names()).containsExactly("invoice", "order-1", "order-2", "reminder");
        shop.deleteByNamePrefix("order-");
        assertThat(shop.names()).containsExactly("invoice", "reminder");
        shop.deleteByMetadataPrefix(shop.metadata());

        assertThat(shop.names()).isEmpty();
        assertThat(neighbour.names())
                .as("an application whose id starts with the same text")
                .hasSize(1);
        neighbour.close();
    }

    @Test
    void deletesTheRemindersOfActorsWhoseIdsStartWithAPrefix() {
        TestApp first = new TestApp(TestJobs.ofActor("Cart", "user-1"), port);
        TestApp second = new TestApp(TestJobs.ofActor("Cart", "guest-1"), port);
        TestApp otherType = new TestApp(TestJobs.ofActor("Cartoon", "user-1"), port);
        List.of(first, second, otherType).forEach(actor -> actor.schedule("expire", LATER));

        first.deleteByMetadataPrefix(TestJobs.ofActor("Cart", "user-"));

        assertThat(first.names()).isEmpty();
        assertThat(second.names()).hasSize(1);
        assertThat(otherType.names()).hasSize(1);
        List.of(first, second, otherType).forEach(TestApp::close);
    }

    @Test
    void triggersADueJobWithItsData() {
        Any data = Any.newBuilder().setValue(ByteString.copyFromUtf8("tea")).build();
        shop.watch(Answer.SUCCESS);

        shop.schedule("order", NOW.toBuilder().setData(data).build());

        await().until(() -> shop.received().size() == 1);
        WatchJobsResponse trigger = shop.received().get(0);
        assertThat(trigger.getName()).isEqualTo("order");
        assertThat(trigger.getData()).isEqualTo(data);
        assertThat(trigger.getMetadata()).isEqualTo(shop.metadata());
        await().until(() -> shop.names().isEmpty());
        assertThat(metrics.scrape())
                .contains("dapr_scheduler_jobs_created_total{type=\"job\"} 1")
                .contains("dapr_scheduler_jobs_triggered_total{type=\"job\"} 1");
    }

    @Test
    void aTriggerOfAJobWithoutDataHasNone() {
        shop.schedule("order", NOW);
        shop.watch(Answer.SUCCESS);

        await().until(() -> shop.received().size() == 1);
        assertThat(shop.received().get(0).hasData()).isFalse();
    }

    @Test
    void handlesTheFirstAndTheLastYearAndRejectsANegativePeriod() {
        shop.schedule("far", Job.newBuilder().setDueTime("9999-12-31T23:59:59Z").build());
        shop.schedule(
                "ancient", Job.newBuilder().setDueTime("0001-01-01T00:00:00Z").build());
        shop.watch(Answer.SUCCESS);

        await().until(() -> shop.names().equals(List.of("far")));
        assertThat(shop.receivedNames()).containsExactly("ancient");
        assertStatus(
                Status.Code.INVALID_ARGUMENT,
                "at least 1ms",
                () -> shop.schedule(
                        "backwards", Job.newBuilder().setSchedule("@every -1h").build()));
    }

    @Test
    void triggersAReminderOnceThatAnEarlierSidecarSendsWithAPeriodOfZero() {
        try (TestApp cart = new TestApp(TestJobs.ofActor("Cart", "1"), port)) {
            cart.schedule(
                    "expire",
                    Job.newBuilder().setDueTime("0s").setSchedule("@every 0s").build());
            cart.watch(
                    WatchJobsRequestInitial.newBuilder()
                            .setAppId("shop")
                            .setNamespace("default")
                            .addActorTypes("Cart")
                            .build(),
                    Answer.SUCCESS);

            await().until(() -> cart.names().isEmpty());
            assertThat(cart.receivedNames()).containsExactly("expire");
        }
    }

    @Test
    void triggersAsOftenAsRequested() {
        shop.watch(Answer.SUCCESS);

        shop.schedule(
                "order",
                Job.newBuilder().setSchedule("@every 50ms").setRepeats(3).build());

        await().until(() -> shop.names().isEmpty());
        assertThat(shop.receivedNames()).containsExactly("order", "order", "order");
    }

    @Test
    void repeatsFailedTriggersAsThePolicySays() {
        shop.watch(Answer.FAILURE);

        shop.schedule("twice", NOW.toBuilder().setFailurePolicy(retries(2)).build());
        shop.schedule(
                "never",
                NOW.toBuilder()
                        .setFailurePolicy(JobFailurePolicy.newBuilder().setDrop(JobFailurePolicyDrop.newBuilder()))
                        .build());

        await().until(() -> shop.names().isEmpty());
        assertThat(shop.receivedNames()).containsExactlyInAnyOrder("twice", "twice", "twice", "never");
    }

    @Test
    void keepsADueJobUntilItsApplicationConnects() {
        shop.schedule("order", NOW);
        TestApp.Stream closed = shop.watch(Answer.NONE);
        await().until(() -> shop.received().size() == 1);
        closed.close();

        shop.watch(Answer.SUCCESS);

        await().until(() -> shop.names().isEmpty());
        assertThat(shop.receivedNames()).containsExactly("order", "order");
    }

    @Test
    void aJobCanReplaceOrDeleteItselfWhileItRuns() {
        TestApp.Stream stream = shop.watch(Answer.NONE);
        shop.schedule("order", NOW);
        await().until(() -> shop.received().size() == 1);

        var unused = shop.api()
                .scheduleJob(shop.request("order", LATER).toBuilder()
                        .setOverwrite(true)
                        .build());
        stream.finish(1, true);
        shop.schedule("next", NOW);
        await().until(() -> shop.received().size() == 2);

        assertThat(shop.get("order").getDueTime()).isEqualTo("1h");
    }

    @Test
    void anActorTypeIsTriggeredWhereItIsHosted() {
        TestApp cart = new TestApp(TestJobs.ofActor("Cart", "1"), port);
        TestApp other = new TestApp("other", port);
        shop.watch(
                WatchJobsRequestInitial.newBuilder()
                        .setAppId("shop")
                        .setNamespace("default")
                        .addActorTypes("Cart")
                        .addAcceptJobTypes(JobTargetType.JOB_TARGET_TYPE_ACTOR_REMINDER)
                        .build(),
                Answer.SUCCESS);
        other.watch(Answer.SUCCESS);

        cart.schedule("expire", NOW);
        shop.schedule("order", NOW);

        await().until(() -> cart.names().isEmpty());
        assertThat(shop.receivedNames()).containsExactly("expire");
        assertThat(other.received()).isEmpty();
        assertThat(shop.names()).as("the application accepts only reminders").containsExactly("order");
        cart.close();
        other.close();
    }

    @Test
    void rejectsStreamsThatAcceptNothing() {
        WatchJobsRequestInitial onlyReminders = WatchJobsRequestInitial.newBuilder()
                .setAppId("shop")
                .setNamespace("default")
                .addAcceptJobTypes(JobTargetType.JOB_TARGET_TYPE_ACTOR_REMINDER)
                .build();
        TestApp.Stream nothing = shop.watch(onlyReminders, Answer.NONE);
        TestApp.Stream twice = shop.watch(
                onlyReminders.toBuilder()
                        .addAcceptJobTypes(JobTargetType.JOB_TARGET_TYPE_ACTOR_REMINDER)
                        .build(),
                Answer.NONE);

        await().untilAsserted(() -> assertThat(nothing.failure()).hasMessageContaining("accepts no jobs"));
        await().untilAsserted(() -> assertThat(twice.failure()).hasMessageContaining("duplicate target type"));
    }

    @Test
    void namesItselfAsTheOnlyReplica() {
        var hosts = shop.api().watchHosts(WatchHostsRequest.getDefaultInstance());

        assertThat(hosts.next().getHostsList())
                .singleElement()
                .satisfies(host -> assertThat(host.getAddress()).isEqualTo("127.0.0.1:" + port));
    }

    @Test
    void leavesPlacementToThePlacementService() {
        MethodDescriptor<WatchHostsRequest, WatchHostsResponse> placement =
                SchedulerGrpc.getWatchHostsMethod().toBuilder()
                        .setFullMethodName("dapr.proto.scheduler.v1.Scheduler/ReportActorTypes")
                        .setType(MethodDescriptor.MethodType.UNARY)
                        .build();

        assertStatus(
                Status.Code.UNIMPLEMENTED,
                "ReportActorTypes",
                () -> ClientCalls.blockingUnaryCall(
                        shop.api().getChannel(),
                        placement,
                        CallOptions.DEFAULT,
                        WatchHostsRequest.getDefaultInstance()));
    }

    @Test
    void servesTheClientOfTheRuntime() {
        AppIdentity app = new AppIdentity("cafe", "");
        ServiceConnector connector = new ServiceConnector(loops, PeerCredentials.plaintext());
        RemoteJobScheduler client = new RemoteJobScheduler(
                app,
                List.of("127.0.0.1:" + port),
                address -> connector.connect(address, "dapr-scheduler"),
                new dev.inlay.internal.health.Readiness(),
                TimeSource.system());
        client.start();
        List<DueJob> due = new CopyOnWriteArrayList<>();
        client.startJobs(job -> Mono.fromRunnable(() -> due.add(job)));
        client.deliverReminders(Set.of("Cart"), job -> Mono.fromRunnable(() -> due.add(job)));
        JobKey job = new JobKey(JobTarget.APPLICATION, "order");
        JobKey reminder = new JobKey(JobTarget.actor("Cart", "1"), "expire");
        JobData data = new JobData("text", new byte[] {1});

        for (JobKey key : List.of(job, reminder)) {
            client.schedule(new dev.inlay.internal.schedule.JobSpec(key, null, "0s", null, null, data, null), false)
                    .block();
        }

        await().until(() -> due.size() == 2);
        assertThat(due).containsExactlyInAnyOrder(new DueJob(job, data), new DueJob(reminder, data));
        await().until(() -> client.get(job).blockOptional().isEmpty());
        client.close().block();
    }

    @Test
    void continuesAfterARestart() {
        shop.schedule(
                "order", Job.newBuilder().setDueTime(Instant.now().toString()).build());
        shop.schedule("later", LATER);

        shop.close();
        scheduler.stop();
        start();

        assertThat(shop.names()).containsExactly("later", "order");
        shop.watch(Answer.SUCCESS);
        await().until(() -> shop.names().equals(List.of("later")));
    }
}
