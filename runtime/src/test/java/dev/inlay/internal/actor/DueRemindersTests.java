package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.actor.ActorHost.TriggerResult;
import dev.inlay.internal.schedule.UndeliveredException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class DueRemindersTests {

    private static final ActorKey CART = new ActorKey("Cart", "1");

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final DueReminders reminders = new DueReminders(time);
    private final List<String> outcomes = new ArrayList<>();
    private final Sinks.Empty<Void> turn = Sinks.empty();

    private void arrive(String name, Mono<Void> wait) {
        Mono<TriggerResult> method = Mono.fromSupplier(() -> {
            outcomes.add(name + " ran");
            return TriggerResult.CONTINUE;
        });
        reminders
                .deliver(CART, name, arrival -> wait.then(Mono.defer(() -> arrival.unlessChanged(method))))
                .doOnError(UndeliveredException.class, _ -> outcomes.add(name + " went back"))
                .onErrorComplete()
                .subscribe();
    }

    private void change(String name, Instant due, Mono<Void> write) {
        reminders.change(CART, name, due, write).onErrorComplete().subscribe();
    }

    @Test
    void only_a_successful_change_of_its_own_reminder_withdraws_a_waiting_trigger() {
        List.of("deleted", "replaced", "failed", "other").forEach(name -> arrive(name, turn.asMono()));

        change("deleted", Instant.MAX, Mono.empty());
        change("replaced", time.now(), Mono.empty());
        change("failed", Instant.MAX, Mono.error(new IllegalStateException("down")));
        turn.tryEmitEmpty();

        assertThat(outcomes).containsExactly("failed ran", "other ran");
    }

    @Test
    void a_trigger_that_was_on_its_way_goes_back_once() {
        change("expire", time.now().plusSeconds(1800), Mono.empty());

        arrive("expire", Mono.empty());
        arrive("expire", Mono.empty());

        assertThat(outcomes).containsExactly("expire went back", "expire ran");
    }

    @Test
    void the_trigger_of_the_new_reminder_runs_even_before_the_change_has_returned() {
        Sinks.Empty<Void> reply = Sinks.empty();
        change("now", time.now(), reply.asMono());
        change("soon", time.now().plusSeconds(2), Mono.empty());

        arrive("now", turn.asMono());
        reply.tryEmitEmpty();
        turn.tryEmitEmpty();
        clock.advanceTimeBy(Duration.ofSeconds(2));
        arrive("soon", Mono.empty());

        assertThat(outcomes).containsExactly("now ran", "soon ran");
    }
}
