package dev.inlay.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.support.Durations;
import java.time.Duration;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;

class DurationsPropertyTests {

    @Property(seed = "1")
    void aDurationIsReadAsItWasWritten(@ForAll @LongRange(min = -Long.MAX_VALUE) long nanos) {
        Duration duration = Duration.ofNanos(nanos);

        assertThat(Durations.parse(Durations.format(duration))).isEqualTo(duration);
    }
}
