package dev.inlay.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TtlMetadataTests {

    @Test
    void anEndlessTtlIsShortenedToWhatStoresCanComputeWith() {
        assertThat(TtlMetadata.of(ChronoUnit.FOREVER.getDuration(), Map.of())).isEqualTo(Duration.ofDays(365_000));
    }
}
