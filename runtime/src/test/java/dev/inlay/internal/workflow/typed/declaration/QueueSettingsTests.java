package dev.inlay.internal.workflow.typed.declaration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.workflow.core.QueueRoute;
import dev.inlay.workflow.StartOptions;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueueSettingsTests {

    @ParameterizedTest
    @CsvSource({"1, 1", "100, 100", "101, 0", "2147483647, 0", "99999999999, 0", "-1, 0", "high, 0", "'', 0"})
    void aPriorityTagCountsOnlyWithinItsRange(String tag, int priority) {
        QueueRoute route = QueueSettings.of(1, null, null).route("orders", Map.of(StartOptions.QUEUE_PRIORITY, tag));

        assertThat(route.priority()).isEqualTo(priority);
    }
}
