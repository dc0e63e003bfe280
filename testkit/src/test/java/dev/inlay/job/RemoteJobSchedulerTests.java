package dev.inlay.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.network.GrpcNetwork;
import dev.inlay.internal.peer.ServiceAddresses;
import dev.inlay.internal.schedule.DueJob;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobSpec;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.scheduler.JobSchedulerException;
import dev.inlay.scheduler.JobSchedulerException.Reason;
import dev.inlay.testkit.internal.controlplane.FakeScheduler;
import dev.inlay.testkit.internal.controlplane.FakeScheduler.Result;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.netty.resources.LoopResources;

/** The client of the scheduler protocol with a scheduler in this process. */
class RemoteJobSchedulerTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final JobData DATA = new JobData("type.googleapis.com/test", new byte[] {1, 2});
    private static final JobTarget CART = JobTarget.actor("Cart", "42");

    /** Streams to each scheduler. */
    private static final int STREAMS = 3;

    private final FakeScheduler server = new FakeScheduler();
    private final FakeScheduler other = new FakeScheduler();
    private final LoopResources loops = LoopResources.create("test", 1, true);
    private final Readiness readiness = new Readiness();
    private final JobScheduler client = new GrpcNetwork()
            .withLoops(loops)
            .open()
            .scheduler(
                    new AppIdentity("orders", ""),
                    ServiceAddresses.parse(server.address()),
                    readiness,
                    TimeSource.system())
            .jobs();
    private final List<DueJob> received = new CopyOnWriteArrayList<>();

    @BeforeEach
    void start() {
        client.start();
    }

    @AfterEach
    void close() {
        client.close().block(LIMIT);
        server.close();
        other.close();
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(2)).block(LIMIT);
    }

    private static JobSpec job(JobTarget target, String name) {
        return new JobSpec(
                new JobKey(target, name),
                "@every 5s",
                "1h",
                "2h",
                7,
                DATA,
                new FailurePolicy.Constant(Duration.ofMillis(1500), 4));
    }

    private void awaitStreams(FakeScheduler scheduler, int count) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(scheduler.streams()).hasSize(count));
    }

    private static Result resultOf(CompletableFuture<Result> result) throws Exception {
        return result.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void jobsAndRemindersAreStoredUnderDaprsKeysWithAllTheirFields() {
        JobSpec job = job(JobTarget.APPLICATION, "invoice");
        JobSpec reminder = job(CART, "expire");
        client.schedule(job, false).block(LIMIT);
        client.schedule(reminder, true).block(LIMIT);

        assertThat(server.jobs())
                .containsOnlyKeys("app||default||orders||invoice", "actorreminder||default||Cart||42||expire");
        assertThat(client.get(job.key()).block(LIMIT)).isEqualTo(job);
        assertThat(client.get(reminder.key()).block(LIMIT)).isEqualTo(reminder);
        assertThat(client.list(JobTarget.actor("Cart", "")).collectList().block(LIMIT))
                .containsExactly(reminder);
    }

    @Test
    void aMissingJobIsEmptyAndItsDeletionSucceeds() {
        JobKey unknown = new JobKey(JobTarget.APPLICATION, "unknown");

        assertThat(client.get(unknown).block(LIMIT)).isNull();
        client.delete(unknown).block(LIMIT);
    }

    @Test
    void aSecondJobWithTheSameNameIsRejectedWithDaprsText() {
        client.schedule(job(JobTarget.APPLICATION, "job"), false).block(LIMIT);

        assertThatExceptionOfType(JobSchedulerException.class)
                .isThrownBy(() -> client.schedule(job(JobTarget.APPLICATION, "job"), false)
                        .block(LIMIT))
                .matches(error -> error.reason() == Reason.EXISTS)
                .withMessageStartingWith("rpc error: code = AlreadyExists desc = job already exists");
    }

    @Test
    void jobsAreDeletedByPrefixAndRemindersByType() {
        for (String name : List.of("a1", "a2", "b")) {
            client.schedule(job(JobTarget.APPLICATION, name), false).block(LIMIT);
            client.schedule(job(CART, name), false).block(LIMIT);
        }
        client.schedule(job(JobTarget.actor("CartItem", "42"), "a1"), false).block(LIMIT);

        client.deleteAll(JobTarget.APPLICATION, "a").block(LIMIT);
        client.deleteAll(JobTarget.actor("Cart", ""), "a").block(LIMIT);
        assertThat(server.jobs())
                .containsOnlyKeys(
                        "app||default||orders||b",
                        "actorreminder||default||Cart||42||b",
                        "actorreminder||default||CartItem||42||a1");

        client.deleteAll(JobTarget.actor("Cart", ""), "").block(LIMIT);
        assertThat(server.jobs())
                .containsOnlyKeys("app||default||orders||b", "actorreminder||default||CartItem||42||a1");
    }

    @Test
    void dueJobsAreDeliveredAndTheirResultsReturned() throws Exception {
        client.schedule(job(JobTarget.APPLICATION, "good"), false).block(LIMIT);
        client.schedule(job(JobTarget.APPLICATION, "bad"), false).block(LIMIT);
        client.startJobs(job -> {
            received.add(job);
            return job.key().name().equals("bad") ? Mono.error(new IllegalStateException("no")) : Mono.empty();
        });
        awaitStreams(server, STREAMS);

        assertThat(resultOf(server.trigger("app||default||orders||good"))).isEqualTo(Result.SUCCESS);
        assertThat(resultOf(server.trigger("app||default||orders||bad"))).isEqualTo(Result.FAILED);
        assertThat(received).first().isEqualTo(new DueJob(new JobKey(JobTarget.APPLICATION, "good"), DATA));
    }

    @Test
    void remindersOfTheGivenTypesAreDelivered() throws Exception {
        client.schedule(job(CART, "expire"), false).block(LIMIT);
        client.deliverReminders(Set.of("Order", "Cart"), job -> {
            received.add(job);
            return Mono.empty();
        });
        awaitStreams(server, STREAMS);

        assertThat(server.streams().get(0).getActorTypesList()).containsExactly("Cart", "Order");
        assertThat(resultOf(server.trigger("actorreminder||default||Cart||42||expire")))
                .isEqualTo(Result.SUCCESS);
        assertThat(received).containsExactly(new DueJob(new JobKey(CART, "expire"), DATA));

        client.deliverReminders(Set.of(), job -> Mono.empty());
        awaitStreams(server, 0);
    }

    @Test
    void stoppingWaitsForDeliveriesInProgressWhoseResultsStillArrive() throws Exception {
        Sinks.Empty<Void> end = Sinks.empty();
        client.schedule(job(JobTarget.APPLICATION, "slow"), false).block(LIMIT);
        client.startJobs(job -> {
            received.add(job);
            return end.asMono();
        });
        awaitStreams(server, STREAMS);
        CompletableFuture<Result> result = server.trigger("app||default||orders||slow");
        await().atMost(LIMIT).until(() -> !received.isEmpty());

        CompletableFuture<Void> stopped = client.stopJobs().toFuture();
        awaitStreams(server, 1);
        assertThat(stopped).isNotDone();
        end.tryEmitEmpty();

        assertThat(resultOf(result)).isEqualTo(Result.SUCCESS);
        stopped.get(LIMIT.toSeconds(), TimeUnit.SECONDS);
        awaitStreams(server, 0);
    }

    @Test
    void allSchedulersAreConnectedAndFollowedWhenTheyChange() {
        client.startJobs(job -> Mono.empty());
        awaitStreams(server, STREAMS);

        server.setHosts(List.of(server.address(), other.address()));
        awaitStreams(other, STREAMS);
        assertThat(client.addresses()).containsExactlyInAnyOrder(server.address(), other.address());
        assertThat(server.streams()).hasSize(STREAMS);

        server.setHosts(List.of(other.address()));
        awaitStreams(server, 0);
        client.schedule(job(JobTarget.APPLICATION, "job"), false).block(LIMIT);
        assertThat(other.jobs()).hasSize(1);
    }

    @Test
    void theConnectionIsRestoredAfterARestartOfTheScheduler() throws Exception {
        client.schedule(job(JobTarget.APPLICATION, "job"), false).block(LIMIT);
        client.startJobs(job -> Mono.empty());
        awaitStreams(server, STREAMS);
        server.close();
        CompletableFuture<JobSpec> call =
                client.get(new JobKey(JobTarget.APPLICATION, "job")).toFuture();
        server.start();

        assertThat(call.get(LIMIT.toSeconds(), TimeUnit.SECONDS)).isNotNull();
        awaitStreams(server, STREAMS);
        assertThat(resultOf(server.trigger("app||default||orders||job"))).isEqualTo(Result.SUCCESS);
    }

    @Test
    void theRuntimeIsReadyWhenTheFirstSchedulerHasResponded() {
        await().atMost(LIMIT).until(readiness::isReady);
    }
}
