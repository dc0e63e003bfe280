package dev.inlay.state.internal;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.component.LogLines;
import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreSet;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TtlWarningTests {

    private static StoreSet write(Duration ttl) {
        return new StoreSet(
                "k",
                StateValue.raw(new byte[0]),
                null,
                Concurrency.UNSPECIFIED,
                Consistency.UNSPECIFIED,
                ttl,
                Map.of());
    }

    @Test
    void onlyTheFirstWriteThatShouldExpireIsReported() {
        TtlWarning warning = new TtlWarning("orders", "set ttlAttributeName");
        try (LogLines log = new LogLines(TtlWarning.class)) {
            warning.check(new StoreDelete("k"));
            warning.check(write(null));
            warning.check(write(Duration.ZERO));
            assertThat(log.at(Level.WARN)).isEmpty();

            warning.check(write(Duration.ofSeconds(1)));
            warning.check(write(Duration.ofSeconds(2)));

            assertThat(log.at(Level.WARN))
                    .containsExactly(
                            "orders: values do not expire, although a write has a TTL (cure: set ttlAttributeName)");
        }
    }
}
