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
    void processesThatBeginWithTheSameRangeGetDifferentPorts() {
        List<Integer> ports = new ArrayList<>();
        try (PortRanges one = new PortRanges(50);
                PortRanges other = new PortRanges(50 + 220)) {
            for (int i = 0; i < 150; i++) {
                ports.add(one.take(0));
                ports.add(other.take(0));
            }
        }
        assertThat(ports).doesNotHaveDuplicates();
    }

    @Test
    void theSecondPortOfAPairIsGivenToNobodyElse() {
        try (PortRanges one = new PortRanges(50);
                PortRanges other = new PortRanges(50)) {
            int second = one.take(100) + 100;
            for (int i = 0; i < 150; i++) {
                assertThat(List.of(one.take(0), other.take(0))).doesNotContain(second);
            }
        }
    }

    @Test
    void theSecondPortOfAPairIsNoneForOutgoingConnections() {
        for (int i = 0; i < 20; i++) {
            assertThat(FreePorts.findPair(21_000)).isBetween(10_000, 10_999);
        }
    }
}
