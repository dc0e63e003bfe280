package dev.inlay.internal.job.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.job.model.MethodOffer;
import dev.inlay.internal.schedule.TriggerOutcome;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class MethodQueueTests {

    private final MethodQueue queue = new MethodQueue();

    @BeforeEach
    void offerTwoSlots() {
        queue.setOffers(List.of(new MethodOffer("Mails.send", List.of(), true, 2, 0)));
    }

    @Test
    void shortRunsWidenTheWindowForAMoment() {
        queue.runEnded(TriggerOutcome.SUCCEEDED, 0);
        queue.runEnded(TriggerOutcome.failed("no recipient"), 0);

        assertThat(queue.window(0)).isEqualTo(4);
        assertThat(queue.window(Duration.ofSeconds(1).toNanos())).isEqualTo(2);
    }

    @Test
    void aTriggerThatWasHandedBackIsNotClaimedAgainAtOnce() {
        queue.runEnded(TriggerOutcome.RETURNED, 0);

        assertThat(queue.window(0)).isEqualTo(2);
    }
}
