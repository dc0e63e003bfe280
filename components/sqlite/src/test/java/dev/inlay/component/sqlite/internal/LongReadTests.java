package dev.inlay.component.sqlite.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Long results are read in pages. */
class LongReadTests {

    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final StateStore store =
            Stores.of(Map.of("connectionString", ":memory:", "timeout", "60s"), TimeSource.system());

    @BeforeEach
    void open() {
        store.init().block(LIMIT);
    }

    @AfterEach
    void close() {
        store.close().block(LIMIT);
    }

    private void save(List<String> keys, int size) {
        StateValue value = StateValue.raw(new byte[size]);
        store.transact(keys.stream()
                        .<StoreOperation>map(key -> new StoreSet(key, value))
                        .toList())
                .block(LIMIT);
    }

    @Test
    void a_bulk_read_that_is_larger_than_the_heap_can_be_stopped() {
        save(List.of("a"), 1 << 20);
        int count = (int) (Runtime.getRuntime().maxMemory() >> 19);

        assertThat(store.bulkGet(Collections.nCopies(count, new StoreGet("a")), 1)
                        .take(3, false)
                        .count()
                        .block(LIMIT))
                .isEqualTo(3);
    }

    @Test
    void a_bulk_read_of_several_pages_has_each_value_once() {
        List<String> keys = List.of("a", "b", "c", "d", "e");
        save(keys, 600_000);

        assertThat(store.bulkGet(keys.stream().map(StoreGet::new).toList(), 1)
                        .map(StoreGetResult::key)
                        .collectList()
                        .block(LIMIT))
                .isEqualTo(keys);
    }

    @Test
    void a_listing_of_several_pages_has_each_matching_key_once() {
        List<String> keys =
                IntStream.range(10_000, 14_500).mapToObj(i -> "m" + i + "x").toList();
        save(keys, 1);
        save(List.of("a", "m13000y", "z"), 1);

        assertThat(store.keysLike("m%x").collectList().block(LIMIT)).isEqualTo(keys);
    }
}
