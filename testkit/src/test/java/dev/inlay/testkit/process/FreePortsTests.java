package dev.inlay.testkit.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class FreePortsTests {

    @Test
    void everyPortIsGivenOnce() {
        List<Integer> ports = new ArrayList<>(FreePorts.find(500));
        for (int i = 0; i < 500; i++) {
            ports.add(FreePorts.find());
        }
        assertThat(ports).doesNotHaveDuplicates().allMatch(port -> port >= 10_000 && port < 32_000);
    }

    @Test
    void theSecondPortOfAPairIsNoneForOutgoingConnections() {
        for (int i = 0; i < 20; i++) {
            assertThat(FreePorts.findPair(21_000)).isBetween(10_000, 10_999);
        }
    }
}
