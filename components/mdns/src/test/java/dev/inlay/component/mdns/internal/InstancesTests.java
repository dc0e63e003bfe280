package dev.inlay.component.mdns.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.peer.PeerAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class InstancesTests {

    private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
    private static final PeerAddress ONE = new PeerAddress("10.0.0.1", 50002);
    private static final PeerAddress TWO = new PeerAddress("10.0.0.2", 50002);
    private static final PeerAddress THREE = new PeerAddress("10.0.0.3", 50002);

    private final Instances instances = new Instances();

    @Test
    void theyTakeTurns() {
        instances.track("orders", START);
        Stream.of(ONE, TWO, THREE).forEach(address -> instances.seen("orders", address, START));

        List<PeerAddress> turns = IntStream.range(0, 6)
                .mapToObj(call -> instances.next("orders", START))
                .toList();
        assertThat(turns.subList(0, 3)).containsExactlyInAnyOrder(ONE, TWO, THREE);
        assertThat(turns.subList(3, 6)).isEqualTo(turns.subList(0, 3));
    }

    @Test
    void anAddressCountsForSixtySecondsAfterItWasLastHeard() {
        instances.track("orders", START);
        instances.seen("orders", ONE, START);
        instances.seen("orders", ONE, START.plusSeconds(30));

        assertThat(instances.next("orders", START.plusSeconds(90).minusMillis(1)))
                .isEqualTo(ONE);
        assertThat(instances.next("orders", START.plusSeconds(90))).isNull();
    }

    @Test
    void whoIsGoneIsNotGivenAgainUntilHeardAgain() {
        instances.track("orders", START);
        instances.seen("orders", ONE, START);
        instances.seen("orders", TWO, START);
        instances.remove("orders", ONE);

        assertThat(instances.next("orders", START)).isEqualTo(TWO);
        assertThat(instances.next("orders", START)).isEqualTo(TWO);
        instances.seen("orders", ONE, START);
        assertThat(Set.of(next(), next())).containsExactlyInAnyOrder(ONE, TWO);
    }

    @Test
    void whatNobodyAskedForIsNotKept() {
        assertThat(instances.seen("orders", ONE, START)).isFalse();
        assertThat(instances.next("orders", START)).isNull();
    }

    @Test
    void applicationsWithInstancesAreAskedForAgainOthersAreForgottenAfterAWhile() {
        instances.track("orders", START);
        instances.track("nobody", START);
        instances.seen("orders", ONE, START);
        assertThat(instances.applicationsWithInstances(START.plusSeconds(59))).containsExactly("orders");
        assertThat(instances.seen("nobody", TWO, START.plusSeconds(59))).isTrue();
        instances.remove("nobody", TWO);

        assertThat(instances.applicationsWithInstances(START.plusSeconds(60))).isEmpty();
        assertThat(instances.seen("nobody", TWO, START.plusSeconds(60))).isFalse();
    }

    @Test
    void aFloodOfAddressesIsCutOffAndThoseKnownStayKnown() {
        instances.track("orders", START);
        for (int i = 0; i < 3 * Instances.MAX_INSTANCES; i++) {
            instances.seen("orders", new PeerAddress("10.0.0.1", 1 + i), START);
        }
        assertThat(instances.seen("orders", ONE, START)).isFalse();
        assertThat(instances.seen("orders", new PeerAddress("10.0.0.1", 1), START.plus(Duration.ofSeconds(30))))
                .isTrue();

        Set<PeerAddress> given = new HashSet<>();
        for (int i = 0; i < 2 * Instances.MAX_INSTANCES; i++) {
            given.add(next());
        }
        assertThat(given).hasSize(Instances.MAX_INSTANCES);
    }

    @SuppressWarnings("NullAway") // the tests that use it know that there is one
    private PeerAddress next() {
        return instances.next("orders", START);
    }
}
