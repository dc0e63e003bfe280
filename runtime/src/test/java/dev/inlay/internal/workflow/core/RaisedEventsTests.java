package dev.inlay.internal.workflow.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.protocol.internal.workflow.EventRaisedEvent;
import dev.inlay.protocol.internal.workflow.HistoryEvent;
import dev.inlay.protocol.internal.workflow.RecentEvents;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RaisedEventsTests {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @Test
    void anOldEventIsKnownForMinutesAfterItsArrivalAndTheLastBatchOfAnOutboxForGood() {
        List<HistoryEvent> fromOutbox = IntStream.range(0, 300)
                .mapToObj(number -> Events.at(NOW.minus(Duration.ofHours(1)))
                        .setEventRaised(EventRaisedEvent.newBuilder().setName("signal" + number))
                        .build())
                .toList();

        RaisedEvents next =
                new RaisedEvents(new RaisedEvents(RecentEvents.getDefaultInstance()).recent(fromOutbox, NOW));
        RaisedEvents later = new RaisedEvents(next.recent(List.of(), NOW.plus(Duration.ofDays(1))));

        assertThat(fromOutbox).allMatch(event -> next.contains(RaisedEvents.fingerprint(event)));
        assertThat(fromOutbox)
                .filteredOn(event -> later.contains(RaisedEvents.fingerprint(event)))
                .isEqualTo(fromOutbox.subList(100, 300));
    }
}
