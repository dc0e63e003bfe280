package dev.inlay.testkit.internal.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.job.client.JobChanges;
import dev.inlay.internal.job.run.JobMethodRunner;
import dev.inlay.internal.job.run.JobPolicy;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.job.run.TaskRecorder;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.ServiceConnector;
import dev.inlay.internal.network.scheduler.RemoteJobScheduler;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.OnDuplicate;
import dev.inlay.job.TaskCall;
import dev.inlay.job.TaskOptions;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.testkit.internal.controlplane.FakeScheduler;
import dev.inlay.testkit.internal.controlplane.FakeScheduler.Result;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;

/** Background tasks with a scheduler that has only Dapr's protocol. */
class DaprSchedulerTaskTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final AppIdentity SHOP = new AppIdentity("shop", "");
    private static final String OF_SHOP = "app||default||shop||";
    private static final byte[] ARGUMENTS = "[7]".getBytes(StandardCharsets.UTF_8);

    private final FakeScheduler server = new FakeScheduler();
    private final LoopResources loops = LoopResources.create("test", 1, true);
    private final JobScheduler scheduler = new RemoteJobScheduler(
            SHOP,
            List.of(server.address()),
            address -> new ServiceConnector(loops, PeerCredentials.plaintext()).connect(address, "dapr-scheduler"),
            new Readiness(),
            TimeSource.system());
    private final TestApplication app = new TestApplication(SHOP, scheduler, TimeSource.system());
    private final BlockingJobClient jobs = app.client(JobClient.class).blocking();
    private final List<String> started = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() {
        app.add(
                "Mails.send",
                Duration.ZERO,
                new JobPolicy(4, JobPolicy.DEFAULT_BACKOFF, List.of(), null, 0, null, 0),
                job -> {
                    started.add(job.name());
                    job.progress(1, 2);
                    return started.size() == 1 ? Mono.error(new IllegalStateException("not yet")) : Mono.empty();
                });
        JobRegistry registry = app.client(JobRegistry.class);
        JobMethodRunner method = Objects.requireNonNull(
                Objects.requireNonNull(registry.handlerOf("Mails.send-1")).method());
        registry.setContext(caller -> Map.of("tenant", "north"));
        registry.tasks().setRecorder(new TaskRecorder() {
            @Override
            public <T> Recorded record(Class<T> type, TaskCall<T> call) {
                return new Recorded(method.definition(), ARGUMENTS);
            }
        });
        scheduler.start();
        app.start().block(LIMIT);
    }

    @AfterEach
    void stop() {
        app.stop().then(scheduler.close()).block(LIMIT);
        server.close();
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(2)).block(LIMIT);
    }

    private String enqueue(TaskOptions options) {
        return jobs.enqueue(Runnable.class, Runnable::run, options);
    }

    private JobSpec stored(String name) {
        return Objects.requireNonNull(
                scheduler.get(new JobKey(JobTarget.APPLICATION, name)).block(LIMIT));
    }

    @Test
    void aTaskIsStoredWithItsContextAndItsAttemptsAndRuns() {
        String name = enqueue(TaskOptions.now());

        assertThat(stored(name).data()).isEqualTo(new JobData("inlay.dev/context;{\"tenant\":\"north\"}", ARGUMENTS));
        assertThat(stored(name).failurePolicy()).isEqualTo(new FailurePolicy.Constant(Duration.ofSeconds(10), 3));
        assertThat(jobs.list()).isEmpty();
        await().atMost(LIMIT).until(() -> !server.streams().isEmpty());
        assertThat(server.trigger(OF_SHOP + name)).succeedsWithin(LIMIT).isEqualTo(Result.FAILED);
        assertThat(server.trigger(OF_SHOP + name)).succeedsWithin(LIMIT).isEqualTo(Result.SUCCESS);
        assertThat(started).containsExactly(name, name);
    }

    @Test
    void aKeyKeepsTheFirstTask() {
        String name = enqueue(TaskOptions.after(Duration.ofDays(1)).withKey("user-7"));
        JobSpec first = stored(name);

        assertThat(enqueue(TaskOptions.now().withKey("user-7"))).isEqualTo(name);
        String other = enqueue(TaskOptions.now().withKey("user-8"));

        assertThat(stored(name)).isEqualTo(first);
        assertThat(server.jobs()).containsOnlyKeys(OF_SHOP + name, OF_SHOP + other);
    }

    @Test
    void aTaskWithOptionsThatTheSchedulerWouldIgnoreIsRefusedAlsoInATransaction() {
        BlockingJobClient inTransaction = app.client(JobChanges.class)
                .client((topic, change) -> Mono.just(true))
                .blocking();

        for (BlockingJobClient client : List.of(jobs, inTransaction)) {
            assertThat(List.of(
                            TaskOptions.now().withConcurrencyKey("north"),
                            TaskOptions.now().withKey("a").onDuplicate(OnDuplicate.REPLACE)))
                    .allSatisfy(
                            options -> assertThatThrownBy(() -> client.enqueue(Runnable.class, Runnable::run, options))
                                    .hasMessageContainingAll("knows no concurrency keys", "cure: Inlay's scheduler"));
        }
        assertThat(server.jobs()).isEmpty();
    }

    @Test
    void whatNeedsInlaysSchedulerFailsWithItsCause() {
        String name = enqueue(TaskOptions.now());
        List<ThrowingCallable> calls = List.of(
                () -> jobs.pause(name),
                () -> jobs.resume(name),
                jobs::paused,
                () -> jobs.runNow(name),
                () -> jobs.cancel(name),
                () -> jobs.status(name),
                () -> jobs.runs(name, 1),
                () -> jobs.failedRuns(name, 1),
                jobs::methods);

        assertThat(calls)
                .allSatisfy(call -> assertThatThrownBy(call)
                        .hasMessageContainingAll("the scheduler keeps no runs", "cure: Inlay's scheduler"));
        assertThat(server.jobs()).containsOnlyKeys(OF_SHOP + name);
    }
}
