package dev.inlay.internal.workflow.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.ExecutionStartedEvent;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AdmissionTests {

    private static Arrival raised(String name, int second) {
        return Arrival.of(Events.at(Instant.ofEpochSecond(second))
                .setEventRaised(EventRaisedEvent.newBuilder().setName(name))
                .build());
    }

    @Test
    void aFullInboxTakesOneCancellation() {
        StoredInstance instance = new StoredInstance("w");
        instance.apply(Commit.store(
                instance,
                List.of(Events.at(Instant.EPOCH)
                        .setExecutionStarted(ExecutionStartedEvent.getDefaultInstance())
                        .build())));
        Admission full = new Admission(instance, instance.bytes());
        Arrival first = raised("inlay.cancel", 2);
        Arrival second = raised("inlay.cancel", 3);

        assertThatThrownBy(() -> full.judge(raised("add", 1))).hasMessageContaining("too many events");
        assertThat(full.judge(first)).isEqualTo(Admission.Verdict.ACCEPT);
        assertThatThrownBy(() -> full.judge(second)).hasMessageContaining("too many events");

        instance.apply(Commit.store(instance, List.of(first.event())));
        Admission later = new Admission(instance, instance.bytes());
        assertThat(later.judge(first)).isEqualTo(Admission.Verdict.DROP);
        assertThatThrownBy(() -> later.judge(second)).hasMessageContaining("too many events");
    }
}
