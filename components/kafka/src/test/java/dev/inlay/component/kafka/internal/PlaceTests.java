package dev.inlay.component.kafka.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.kafka.internal.GroupOffsets.Place;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class PlaceTests {

    private static final Beginning BEGINNING = new Beginning(4, 1_700_000_000_000L);

    @Test
    void a_group_continues_where_it_has_stopped() {
        assertThat(Place.of(20, 10, 50)).isEqualTo(new Place(20, 50));
    }

    @Test
    void a_group_continues_with_the_first_message_that_is_still_there() {
        assertThat(Place.of(5, 10, 50)).isEqualTo(new Place(10, 50));
    }

    @Test
    void a_new_group_starts_with_the_first_message_since_it_began() {
        assertThat(BEGINNING.start(3, 10, 50, 45L)).isEqualTo(45);
        assertThat(BEGINNING.start(3, 10, 50, null)).isEqualTo(50);
    }

    @Test
    void a_group_gets_all_messages_of_a_partition_that_was_added_later() {
        assertThat(BEGINNING.start(4, 0, 50, null)).isZero();
    }

    @Test
    void each_committed_offset_says_when_the_group_began() {
        assertThat(BEGINNING.commit(7)).isEqualTo(new OffsetAndMetadata(7, "inlay partitions=4 since=1700000000000"));
        assertThat(Beginning.of(BEGINNING.commit(7))).contains(BEGINNING);
        assertThat(Beginning.of(new OffsetAndMetadata(7))).isEmpty();
    }
}
