package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.actor.ActorKey;
import dev.inlay.error.InlayException;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.internal.telemetry.ActorListener;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.state.StateValue;
import dev.inlay.time.TimeSource;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class EvictionTests {

    private static final int STATE = 100_000;

    /** Holds three actors with state, but not four. */
    private static final long BUDGET = 3L * Footprint.STATE_FACTOR * STATE + 200_000;

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final Host host = new Host();
    private final ActiveActors actors = new ActiveActors(
            name -> new HostedType(ActorType.of(name), host), ActorListener.NONE, Duration.ofSeconds(8), BUDGET, time);

    private static final class Host implements ActorHost {

        final List<String> deactivated = new CopyOnWriteArrayList<>();
        volatile BiFunction<ActorKey, String, Mono<?>> method = (actor, name) -> Mono.empty();
        Mono<Void> deactivation = Mono.empty();
        boolean isInProcess = true;

        @Override
        public Mono<InvokeResponse> invoke(ActorKey actor, InvokeRequest request) {
            return method.apply(actor, request.method())
                    .thenReturn(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()));
        }

        @Override
        public Mono<TriggerResult> trigger(ActorKey actor, ActorTrigger trigger) {
            return Mono.just(TriggerResult.CONTINUE);
        }

        @Override
        public Mono<Void> deactivate(ActorKey actor) {
            return deactivation.doOnSuccess(done -> deactivated.add(actor.id()));
        }

        @Override
        public boolean isInProcess() {
            return isInProcess;
        }
    }

    private static ActorKey blob(String id) {
        return new ActorKey("Blob", id);
    }

    private void call(String id, int stateLength, Mono<Void> work) {
        actors.checkRoomFor(blob(id));
        actors.call(blob(id), ActiveActors.Call.TRIGGER, () -> true, turn -> {
                    turn.actor().footprint().valueHas("items", stateLength);
                    return work;
                })
                .subscribe();
        clock.advanceTimeBy(Duration.ofMillis(1));
    }

    private void call(String... ids) {
        for (String id : ids) {
            call(id, STATE, Mono.empty());
        }
    }

    @Test
    void theLeastRecentlyUsedActorIsEvicted() {
        call("a", "b", "c", "a");
        assertThat(host.deactivated).isEmpty();

        call("d", "e");

        assertThat(host.deactivated).containsExactly("b", "c");
    }

    @Test
    void deletedStateNoLongerCounts() {
        call("a", "b", "c");
        call("a", 0, Mono.empty());

        call("d");

        assertThat(host.deactivated).isEmpty();
    }

    @Test
    void theStateOfAnActorInAnotherProcessDoesNotCount() {
        host.isInProcess = false;
        call("a", "b", "c", "d");
        assertThat(host.deactivated).isEmpty();

        for (int i = 0; i < 2 * BUDGET / Footprint.OUT_OF_PROCESS; i++) {
            call("cart" + i);
        }

        assertThat(host.deactivated).startsWith("a", "b", "c", "d");
        assertThat((long) actors.count("Blob")).isLessThan(BUDGET / Footprint.OUT_OF_PROCESS);
    }

    @Test
    void anActorWithATimerIsEvictedLast() {
        call("a", "b", "c");
        actors.activate(blob("a"))
                .timers(() -> new ActorTimers(
                        (timer, _) -> Mono.never(), change -> {}, blob("a"), ActorBudget.ofHeap("timers"), time))
                .start(new ActorTimer("tick", "10m", "", "", "tick", JobData.NONE));

        call("d", "e", "f");

        assertThat(host.deactivated).containsExactly("b", "c", "d");
    }

    @Test
    void busyActorsStayAndAtTwiceTheBudgetNewOnesAreRefused() {
        Sinks.Empty<Void> work = Sinks.empty();
        for (int i = 0; i < 8; i++) {
            call("busy" + i, STATE, work.asMono());
        }

        assertThat(host.deactivated).isEmpty();
        assertThatThrownBy(() -> call("new"))
                .isInstanceOf(InlayException.class)
                .hasMessageContaining("the active actors would hold more than " + 2 * BUDGET + " bytes");
        actors.checkRoomFor(blob("busy0"));

        work.tryEmitEmpty();
        call("new");
        assertThat(actors.count("Blob")).isEqualTo(3);
    }

    @Test
    void anActorCountsUntilItsDeactivationIsOver() {
        Sinks.Empty<Void> deactivation = Sinks.empty();
        host.deactivation = deactivation.asMono();
        call("a", "b", "c", "d", "e", "f", "g", "h");

        assertThatThrownBy(() -> call("i")).isInstanceOf(InlayException.class);

        deactivation.tryEmitEmpty();
        assertThat(host.deactivated).containsExactly("a", "b", "c", "d", "e");
        call("i");
    }

    @Test
    void whatActorsSaveAndReadCountsAgainstAQuarterOfTheHeap(@TempDir Path resources) {
        StateValue value = StateValue.raw(new byte[1 << 20]);
        long tooMany = Eviction.defaultBudget() / Footprint.STATE_FACTOR / value.bytes().length + 1;
        try (ScriptedApplication app = new ScriptedApplication(resources, "")) {
            host.method = (actor, name) -> name.equals("read")
                    ? app.actors.getState(actor, "items")
                    : app.actors.changeState(actor, List.of(new RawActorClient.StateChange("items", value, Map.of())));
            app.runtime.client(ActorRegistry.class).register(List.of(ActorType.of("Blob")), host);

            for (String method : List.of("save", "read")) {
                host.deactivated.clear();
                for (long i = 0; i < tooMany; i++) {
                    assertThat(ScriptedApplication.get(app.call(blob("" + i), method)))
                            .isEqualTo("ok");
                }
                await().pollDelay(Duration.ZERO)
                        .atMost(ScriptedApplication.LIMIT)
                        .until(() -> !host.deactivated.isEmpty());
            }
        }
    }
}
