package dev.inlay.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.concurrent.Limiter;
import dev.inlay.internal.concurrent.QueueLimit;
import dev.inlay.pubsub.BrokerMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

class TimeDriverTests {

    private final VirtualScheduler scheduler = new VirtualScheduler(Instant.EPOCH);

    @AfterEach
    void close() {
        scheduler.dispose();
    }

    @Test
    void tasksHaveTheContextClassLoaderOfWhoeverHasCreatedTheScheduler() {
        ClassLoader own = Thread.currentThread().getContextClassLoader();
        ClassLoader ofLauncher = new ClassLoader(own) {};
        VirtualScheduler launched;
        Thread.currentThread().setContextClassLoader(ofLauncher);
        try {
            launched = new VirtualScheduler(Instant.EPOCH);
        } finally {
            Thread.currentThread().setContextClassLoader(own);
        }

        try {
            Mono<ClassLoader> ofTask =
                    Mono.fromCallable(() -> Thread.currentThread().getContextClassLoader());
            assertThat(ofTask.subscribeOn(launched).block(Duration.ofSeconds(20)))
                    .isSameAs(ofLauncher);
        } finally {
            launched.dispose();
        }
    }

    @Test
    void aCallThatWaitsForNothingFailsAfterTheTimeout() {
        scheduler.setTimeout(Duration.ofMillis(10));
        Mono<Object> call = scheduler.work(() -> "the call of A", scheduler.waitFor(Mono.never()));

        assertThatIllegalStateException()
                .isThrownBy(call::block)
                .withMessageContainingAll("10ms of real time", "the call of A");
        assertThat(scheduler.instant()).isEqualTo(Instant.EPOCH);
    }

    @Test
    void aCallFailsAfterTheTimeoutWhileItsWorkCausesWorkWithoutEnd() {
        scheduler.setTimeout(Duration.ofMillis(10));
        Mono<Object> call = scheduler.work(
                () -> "the call of A",
                scheduler.unattended(Mono.empty()).repeat().next());

        assertThatIllegalStateException()
                .isThrownBy(() -> call.block(Duration.ofSeconds(20)))
                .withMessageContainingAll("10ms of real time", "the call of A");
    }

    @Test
    void aCallFailsAfterTheTimeoutWhileTheThreadOfTheSchedulerIsHeldUp() {
        AtomicBoolean hasStarted = new AtomicBoolean();
        scheduler.schedule(() -> {
            hasStarted.set(true);
            while (!scheduler.isDisposed()) {
                // Empty, because BlockHound rejects every way to wait, even Thread.onSpinWait.
            }
        });
        await().untilTrue(hasStarted);
        scheduler.setTimeout(Duration.ofMillis(10));
        Mono<Object> call = scheduler.work(() -> "the call of A", Mono.empty().subscribeOn(scheduler));

        assertThatIllegalStateException()
                .isThrownBy(() -> call.block(Duration.ofSeconds(20)))
                .withMessageContainingAll("10ms of real time", "the call of A")
                .satisfies(error -> assertThat(error.getSuppressed())
                        .anySatisfy(thread -> assertThat(thread).hasMessageContaining("'inlay-virtual-time'")));
    }

    @Test
    void workThatCausesWorkWithoutEndFailsAfterTheTimeout() {
        scheduler.setTimeout(Duration.ofMillis(10));
        scheduler.unattended(Mono.empty()).repeat().subscribe();

        assertThatIllegalStateException()
                .isThrownBy(() -> scheduler.advance(Duration.ofDays(1)))
                .withMessageContaining("still busy");
    }

    @Test
    void tooManyTriggersFailInsteadOfTakingHours() {
        Timeline timeline = new Timeline(Instant.EPOCH);
        RunningWork activity = new RunningWork(scheduler, () -> {});
        TimeDriver driver = new TimeDriver(timeline, activity, 100);
        Mono<Object> work = activity.track(RunningWork.Kind.WORK, () -> "", Mono.empty());
        for (int i = 1; i <= 1000; i++) {
            timeline.add(i % 5 == 0 ? work::subscribe : () -> {}, i * 1_000_000L);
        }
        try {
            driver.advance(Duration.ofMillis(400));
            assertThatIllegalStateException()
                    .isThrownBy(() -> driver.advance(Duration.ofDays(1)))
                    .withMessageContaining("more than 100 triggers");
        } finally {
            driver.close();
        }
    }

    @Test
    void eventsThatWaitForTheirRedeliveryHaveALimit() {
        TestRedelivery redelivery =
                new TestRedelivery(message -> Mono.error(new IllegalStateException("rejected")), scheduler);
        BrokerMessage megabyte = new BrokerMessage("orders", new byte[1 << 20], Map.of());
        Flux.range(0, 63).concatMap(each -> redelivery.handle(megabyte)).blockLast();

        assertThatIllegalStateException()
                .isThrownBy(redelivery.handle(megabyte)::block)
                .withMessageContaining("64 MiB");
    }

    @Test
    void workThatIsHandedOverByASharedSchedulerIsAwaited() {
        Limiter oneAtATime = new Limiter("calls", 1, new QueueLimit(1000, 1000));
        List<Instant> times = new CopyOnWriteArrayList<>();
        Mono<Boolean> work = scheduler.work(
                () -> "",
                Mono.fromSupplier(() -> times.add(scheduler.instant())).subscribeOn(Schedulers.boundedElastic()));
        Flux.interval(Duration.ofSeconds(1), scheduler)
                .take(1)
                .flatMap(tick -> Flux.range(0, 200).flatMap(each -> oneAtATime.run(1, work)))
                .subscribe();

        scheduler.advance(Duration.ofDays(1));

        assertThat(times).hasSize(200).containsOnly(Instant.ofEpochSecond(1));
    }
}
