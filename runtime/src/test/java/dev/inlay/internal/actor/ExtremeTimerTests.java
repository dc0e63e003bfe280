package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.actor.ActorKey;
import dev.inlay.internal.schedule.JobData;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class ExtremeTimerTests {

    @Test
    void theFirstYearIsDueAtOnceAndTheLastOneWaits() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        clock.advanceTimeTo(Instant.parse("2026-03-10T09:00:00Z"));
        List<String> triggered = new ArrayList<>();
        ActorTimers timers = new ActorTimers(
                (timer, _) -> {
                    triggered.add(timer.name());
                    return Mono.just(ActorHost.TriggerResult.CANCEL);
                },
                count -> {},
                new ActorKey("Cart", "42"),
                ActorBudget.ofHeap("timers"),
                TimeSource.of(clock));

        timers.start(new ActorTimer("ancient", "0001-01-01T00:00:00Z", "", "", "", JobData.NONE));
        timers.start(new ActorTimer("far", "9999-12-31T23:59:59Z", "", "", "", JobData.NONE));
        clock.advanceTimeBy(Duration.ofDays(3650));

        assertThat(triggered).containsExactly("ancient");
        assertThat(timers.list()).extracting(ActorTimer::name).containsExactly("far");
    }
}
