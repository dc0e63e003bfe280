package dev.inlay.controlplane.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.controlplane.scheduler.TestApp.Answer;
import dev.inlay.controlplane.scheduler.store.TestDatabase;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.ScheduleJobResponse;
import io.grpc.stub.StreamObserver;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Schedulers in processes of their own, which are killed. */
@SuppressWarnings("NullAway.Init")
@Tag("slow")
class SchedulerCrashTests {

    private static final int JOBS = Integer.getInteger("inlay.scheduler.jobs", 2_000);
    private static final int CONCURRENT_CALLS = 256;
    private static final Duration LIMIT = Duration.ofMinutes(1);

    @TempDir
    Path folder;

    /** Schedules jobs on one connection, and waits until all are stored. */
    private static void schedule(TestApp app, int count, Instant due) throws InterruptedException {
        Job job = Job.newBuilder().setDueTime(due.toString()).build();
        Semaphore calls = new Semaphore(CONCURRENT_CALLS);
        CountDownLatch answered = new CountDownLatch(count);
        AtomicReference<Throwable> failure = new AtomicReference<>();
        for (int i = 0; i < count; i++) {
            calls.acquire();
            app.asynchronousApi().scheduleJob(app.request("job-" + i, job), new StreamObserver<>() {
                @Override
                public void onNext(ScheduleJobResponse response) {}

                @Override
                public void onError(Throwable error) {
                    failure.compareAndSet(null, error);
                    onCompleted();
                }

                @Override
                public void onCompleted() {
                    calls.release();
                    answered.countDown();
                }
            });
        }
        assertThat(answered.await(LIMIT.toSeconds(), TimeUnit.SECONDS))
                .as("all calls are answered")
                .isTrue();
        assertThat(failure.get()).as("the first failed call").isNull();
    }

    @Test
    void aKilledSchedulerLosesNoJobAndRepeatsNoneAfterItsAcknowledgement() throws Exception {
        String database = "jdbc:sqlite:" + folder.resolve("jobs.db");
        int acknowledged = JOBS / 2;
        Set<String> done = new HashSet<>();
        try (SchedulerProcess killed = new SchedulerProcess("scheduler-0", database, folder);
                TestApp app = new TestApp("shop", killed.port())) {
            schedule(app, JOBS, Instant.now());
            AtomicInteger answers = new AtomicInteger();
            app.watch(Answer.successIf(trigger -> {
                boolean isAcknowledged = answers.getAndIncrement() < acknowledged;
                if (isAcknowledged) {
                    done.add(trigger.getName());
                }
                return isAcknowledged;
            }));
            await().atMost(LIMIT).until(() -> app.names().size() == JOBS - acknowledged);
            killed.kill();
        }

        try (SchedulerProcess restarted = new SchedulerProcess("scheduler-0", database, folder);
                TestApp app = new TestApp("shop", restarted.port())) {
            assertThat(app.names()).hasSize(JOBS - acknowledged);
            app.watch(Answer.SUCCESS);
            await().atMost(LIMIT).until(() -> app.names().isEmpty());

            assertThat(app.receivedNames())
                    .hasSize(JOBS - acknowledged)
                    .doesNotHaveDuplicates()
                    .doesNotContainAnyElementsOf(done);
        }
    }

    @Test
    void replicasShareTheWorkAndOneGoesOnWithinSecondsWhenTheOtherIsKilled() throws Exception {
        String database = TestDatabase.create();
        try (SchedulerProcess first = new SchedulerProcess("scheduler-0", database, folder);
                SchedulerProcess second = new SchedulerProcess("scheduler-1", database, folder);
                TestApp toFirst = new TestApp("shop", first.port());
                TestApp toSecond = new TestApp("shop", second.port())) {
            AtomicInteger toKilled = new AtomicInteger();
            Set<String> done = ConcurrentHashMap.newKeySet();
            toFirst.watch(Answer.successIf(
                    trigger -> toKilled.incrementAndGet() <= JOBS / 10 && done.add(trigger.getName())));
            toSecond.watch(Answer.SUCCESS);
            schedule(toFirst, JOBS, Instant.now().plusSeconds(3));
            await().atMost(LIMIT).until(() -> toKilled.get() > JOBS / 5);
            // Acknowledgements that a scheduler has not stored are lost with it.
            await().atMost(LIMIT).until(() -> Collections.disjoint(toSecond.names(), done));

            first.kill();
            Instant killed = Instant.now();
            await().atMost(LIMIT).until(() -> toSecond.names().isEmpty());

            assertThat(Duration.between(killed, Instant.now())).isLessThan(Duration.ofSeconds(20));
            List<String> bySecond = toSecond.receivedNames();
            assertThat(bySecond)
                    .hasSize(JOBS - JOBS / 10)
                    .doesNotHaveDuplicates()
                    .doesNotContainAnyElementsOf(done);
        }
    }
}
