package dev.inlay.internal.network.api.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MetadataHeadersTests {

    @Test
    void the_largest_entries_are_left_out_if_their_bytes_exceed_what_clients_accept() {
        assertThat(MetadataHeaders.fitting(Map.of("sql", "x".repeat(10_000), "rows-affected", "1")))
                .hasSize(2);
        assertThat(MetadataHeaders.fitting(Map.of("sql", "ü".repeat(10_000), "rows-affected", "1")))
                .containsOnlyKeys("rows-affected");
    }
}
