package dev.inlay.internal.state;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.state.Concurrency;
import dev.inlay.state.Consistency;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreSet;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TtlRefusalTests {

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
    void only_a_write_that_should_expire_is_refused() {
        TtlRefusal refusal = new TtlRefusal("orders", "set ttlAttributeName");
        refusal.check(new StoreDelete("k"));
        refusal.check(write(null));
        refusal.check(write(Duration.ZERO));

        assertThatThrownBy(() -> refusal.check(write(Duration.ofSeconds(1))))
                .hasMessageContaining("the values of orders do not expire (cure: set ttlAttributeName)");
    }
}
