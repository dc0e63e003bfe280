package dev.inlay.internal.actor;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostedTypesTests {

    @ParameterizedTest
    @CsvSource({"PT5S, PT30S, PT5S", "PT1M, PT30S, PT24S", "PT30S, PT30S, PT24S", "PT5S, PT1S, PT2S"})
    void actorsAreDrainedBeforePlacementGivesUp(Duration drain, Duration placement, Duration expected) {
        ActorType type = ActorType.of("Cart").withDrainTimeout(drain);

        assertThat(HostedTypes.limitDrain(type, placement).drainTimeout()).isEqualTo(expected);
    }
}
