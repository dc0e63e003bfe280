package dev.inlay.internal.network.app;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.schedule.JobData;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LargeJobDataTests {

    @Test
    void dataWithMoreValuesThanFitIntoTheHeapAreKeptAsText() {
        int values = (int) (Runtime.getRuntime().maxMemory() / 1024);
        byte[] json = ("[" + "{},".repeat(values) + "{}]").getBytes(StandardCharsets.UTF_8);

        JobData data = JobMessages.ofJson(json);

        assertThat(data.type()).isEmpty();
        assertThat(JobMessages.body(data)).isEqualTo(json);
    }
}
