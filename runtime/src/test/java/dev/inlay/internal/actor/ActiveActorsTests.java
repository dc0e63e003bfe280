package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Scheduler;
import reactor.test.scheduler.VirtualTimeScheduler;

class ActiveActorsTests {

    private static final ActorKey ACTOR = new ActorKey("Cart", "42");

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final List<String> events = new ArrayList<>();

    private ActorHost host = new Host();

    private ActiveActors actors(Duration drainTimeout) {
        ActorType type = new ActorType("Cart", Duration.ofHours(1), drainTimeout, 0);
        return new ActiveActors(name -> new HostedType(type, host), ActorListener.NONE, time);
    }

    private class Host implements ActorHost {

        @Override
        public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
            return Mono.empty();
        }

        @Override
        public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
            return Mono.empty();
        }

        @Override
        public Mono<Void> deactivate(ActorKey actor) {
            return Mono.fromRunnable(() -> events.add("deactivated"));
        }
    }

    private void call(ActiveActors actors, String name, Mono<String> work) {
        actors.call(ACTOR, ActiveActors.Call.TRIGGER, () -> true, active -> {
                    events.add(name + " started");
                    return work;
                })
                .subscribe(
                        result -> events.add(name + " done"),
                        error -> events.add(name + " " + error.getClass().getSimpleName()));
    }

    @Test
    void anActorIsDeactivatedAfterItsCallHoweverLongThatMayTake() {
        ActiveActors actors = actors(Duration.ofSeconds(60));
        Sinks.One<String> work = Sinks.one();
        call(actors, "call", work.asMono());
        actors.deactivateMoved(key -> true, actor -> false).subscribe(null, null, () -> events.add("moved"));

        clock.advanceTimeBy(Duration.ofSeconds(59));
        assertThat(events).containsExactly("call started");
        work.tryEmitValue("result");
        assertThat(events).containsExactly("call started", "call done", "deactivated", "moved");
    }

    @Test
    void aCallerThatCallsAgainInARecursionDoesNotFillItsStackWithCalls() {
        ActiveActors actors = actors(Duration.ofSeconds(2));
        callAgain(actors, 5_000);
        assertThat(events).containsExactly("last done");
    }

    private void callAgain(ActiveActors actors, int times) {
        actors.call(ACTOR, ActiveActors.Call.TRIGGER, () -> true, active -> Mono.just(times))
                .subscribe(left -> {
                    if (left == 0) {
                        events.add("last done");
                    } else {
                        callAgain(actors, left - 1);
                    }
                });
    }

    @Test
    void aCallThatIsCancelledIsNotTakenForOneThatWasNotMade() {
        ActiveActors actors = actors(Duration.ofSeconds(2));
        call(actors, "first", Mono.never());
        call(actors, "second", Mono.just("result"));
        actors.deactivateMoved(key -> true, actor -> false).subscribe();
        clock.advanceTimeBy(Duration.ofSeconds(2));
        assertThat(events)
                .containsExactly(
                        "first started", "second ActorMovedException", "first CancelledException", "deactivated");
    }

    @Test
    void aLongCallDoesNotMakeTheCheckForIdleActorsRunAllTheTime() {
        AtomicInteger tasks = new AtomicInteger();
        Scheduler counting = new Scheduler() {
            @Override
            public Disposable schedule(Runnable task) {
                return clock.schedule(task);
            }

            @Override
            public Disposable schedule(Runnable task, long delay, TimeUnit unit) {
                tasks.incrementAndGet();
                return clock.schedule(task, delay, unit);
            }

            @Override
            public long now(TimeUnit unit) {
                return clock.now(unit);
            }

            @Override
            public Worker createWorker() {
                return clock.createWorker();
            }
        };
        ActorType type = new ActorType("Cart", Duration.ofMinutes(1), Duration.ofSeconds(2), 0);
        ActiveActors actors =
                new ActiveActors(name -> new HostedType(type, host), ActorListener.NONE, TimeSource.of(counting));
        Sinks.One<String> work = Sinks.one();
        call(actors, "call", work.asMono());
        clock.advanceTimeBy(Duration.ofMinutes(10));
        assertThat(tasks.get()).isLessThan(20);
        work.tryEmitValue("result");
        clock.advanceTimeBy(Duration.ofMinutes(2));
        assertThat(events).endsWith("deactivated");
    }

    @Test
    void actorsMoveToTheNewConnectionOfTheirApplication() {
        ActiveActors actors = actors(Duration.ofSeconds(2));
        call(actors, "first", Mono.just("result"));
        ActorHost previous = host;
        host = new Host();
        call(actors, "second", Mono.just("result"));
        call(actors, "third", Mono.just("result"));
        assertThat(events)
                .containsExactly(
                        "first started",
                        "first done",
                        "deactivated",
                        "second ActorMovedException",
                        "third started",
                        "third done");
        assertThat(actors.activate(ACTOR).host()).isSameAs(host).isNotSameAs(previous);
    }

    @Test
    void aCancelledCallNamesTheCauseOfItsCancellation() {
        assertThat(cancellationBy(actors -> actors.deactivateMoved(key -> true, actor -> false)))
                .contains("inlay.actors.drain-timeout");
        assertThat(cancellationBy(ActiveActors::cancelAll))
                .contains("lost its lease")
                .doesNotContain("drain");
        assertThat(cancellationBy(actors -> Mono.fromRunnable(() -> actors.deactivateAll(Duration.ofSeconds(1)))))
                .contains("within 1s of a restart of the placement service");
        host = new Host() {
            @Override
            public boolean isInProcess() {
                return true;
            }
        };
        assertThat(cancellationBy(actors -> actors.cancelInProcess(() -> {})))
                .contains("inlay.shutdown-grace")
                .doesNotContain("drain");
    }

    private String cancellationBy(Function<ActiveActors, Mono<Void>> cause) {
        ActiveActors actors = actors(Duration.ofSeconds(2));
        CompletableFuture<String> message = actors.call(
                        ACTOR, ActiveActors.Call.TRIGGER, () -> true, turn -> Mono.<String>never())
                .onErrorResume(error -> Mono.just(error.getMessage()))
                .toFuture();
        cause.apply(actors).subscribe();
        clock.advanceTimeBy(Duration.ofSeconds(2));
        return message.getNow("not cancelled");
    }

    @Test
    void withoutPlacementAllCallsAreCancelledAtOnceAlsoThoseThatAreDraining() {
        ActiveActors actors = actors(Duration.ofSeconds(60));
        call(actors, "first", Mono.never());
        actors.deactivateMoved(key -> true, actor -> false).subscribe();
        call(actors, "second", Mono.just("result"));
        actors.cancelAll().subscribe(null, null, () -> events.add("all ended"));
        assertThat(events)
                .containsExactly(
                        "first started",
                        "first CancelledException",
                        "deactivated",
                        "second ActorMovedException",
                        "all ended");
    }

    @Test
    void aTimerThatIsCreatedWhileTheActorIsDeactivatedIsNeverDue() {
        ActiveActors actors = actors(Duration.ofSeconds(60));
        call(actors, "call", Mono.never());
        ActiveActor active = actors.activate(ACTOR);
        actors.deactivateMoved(key -> true, actor -> false).subscribe();
        AtomicInteger due = new AtomicInteger();
        active.timers(() -> new ActorTimers(
                        (timer, _) -> Mono.fromSupplier(() -> {
                            due.incrementAndGet();
                            return ActorHost.TriggerResult.CONTINUE;
                        }),
                        change -> {},
                        ACTOR,
                        ActorBudget.ofHeap("timers"),
                        time))
                .start(new ActorTimer("tick", "1s", "1s", "", "tick", JobData.NONE));
        clock.advanceTimeBy(Duration.ofSeconds(10));
        assertThat(due).hasValue(0);
    }

    /** Does its own work for each actor that is deactivated, as an application does. */
    private final class WorkingHost extends Host {

        private final Duration work;
        private int working;
        private int maxWorking;

        WorkingHost(Duration work) {
            this.work = work;
        }

        @Override
        public Mono<Void> deactivate(ActorKey actor) {
            return Mono.defer(() -> {
                working++;
                maxWorking = Math.max(working, maxWorking);
                return Mono.delay(work, time.scheduler())
                        .doOnNext(done -> {
                            working--;
                            events.add("deactivated");
                        })
                        .then();
            });
        }
    }

    private ActiveActors manyActors(ActorHost application) {
        host = application;
        ActiveActors actors = actors(Duration.ofSeconds(2));
        for (int i = 0; i < 5000; i++) {
            actors.activate(new ActorKey("Cart", "cart" + i));
        }
        return actors;
    }

    @Test
    void anApplicationDeactivatesManyActorsOneAfterTheOtherSoThatNoneTimesOut() {
        WorkingHost working = new WorkingHost(Duration.ofSeconds(1));
        ActiveActors actors = manyActors(working);
        actors.deactivateMoved(key -> true, actor -> false).subscribe();
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(events).hasSize(5000);
        assertThat(working.maxWorking).isBetween(2, 500);
        assertThat(actors.count("Cart")).isZero();
    }

    @Test
    void idleActorsAreDeactivatedInTheSameWay() {
        WorkingHost working = new WorkingHost(Duration.ofSeconds(1));
        manyActors(working);
        clock.advanceTimeBy(Duration.ofMinutes(62));
        assertThat(events).hasSize(5000);
        assertThat(working.maxWorking).isBetween(2, 500);
    }

    @Test
    void aLongCallDoesNotDelayTheDeactivationOfOtherActors() {
        ActiveActors actors = manyActors(new Host());
        call(actors, "call", Mono.never());
        actors.deactivateMoved(key -> true, actor -> false).subscribe();
        clock.advanceTimeBy(Duration.ofSeconds(1));
        assertThat(actors.ending()).containsExactly(ACTOR);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCallDoesNotWaitForTheDeactivationOfOtherActors(boolean isFirstCallRunning) {
        ActiveActors actors = manyActors(new WorkingHost(Duration.ofSeconds(1)));
        // An actor whose call ends late is the last in the queue.
        call(actors, "first", Mono.delay(Duration.ofMillis(100), clock).thenReturn("result"));
        actors.deactivateMoved(key -> true, actor -> false).subscribe();
        clock.advanceTimeBy(Duration.ofMillis(isFirstCallRunning ? 50 : 150));

        call(actors, "second", Mono.empty());
        clock.advanceTimeBy(Duration.ofMillis(1100));
        assertThat(events).contains("second ActorMovedException");

        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(events).filteredOn("deactivated"::equals).hasSize(5001);
    }

    @Test
    void placementDoesNotWaitForAnApplicationThatTakesLongToDeactivate() {
        host = new WorkingHost(Duration.ofSeconds(9));
        ActiveActors actors = actors(Duration.ofSeconds(2));
        call(actors, "call", Mono.never());
        actors.deactivateMoved(key -> true, actor -> false).subscribe(null, null, () -> events.add("moved"));
        clock.advanceTimeBy(Duration.ofSeconds(7));
        assertThat(events).containsExactly("call started", "call CancelledException", "moved");
        clock.advanceTimeBy(Duration.ofSeconds(9));
        assertThat(events).endsWith("deactivated");
    }

    @Test
    void aSlowDeactivationIsNotAwaitedUntilAShortPlacementTimeoutClosesTheConnection() {
        ActorType type = new ActorType("Cart", Duration.ofHours(1), Duration.ofSeconds(1), 0);
        HostedType hosted = new HostedType(type, new WorkingHost(Duration.ofSeconds(9)));
        ActiveActors actors = new ActiveActors(
                name -> hosted, ActorListener.NONE, Duration.ofSeconds(4), Eviction.defaultBudget(), time);
        call(actors, "call", Mono.never());

        actors.deactivateMoved(key -> true, actor -> false).subscribe(null, null, () -> events.add("moved"));
        clock.advanceTimeBy(Duration.ofSeconds(3));

        assertThat(events).containsExactly("call started", "call CancelledException", "moved");
    }
}
