package dev.inlay.controlplane.placement;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.controlplane.placement.DisseminationRounds.Operation;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The tables of hosts that acknowledge versions for themselves, alone and beside daprds. */
class VersionedHostsTests {

    private static final Duration SOON = Duration.ofMillis(50);

    private final PlacementScenario scenario = new PlacementScenario();

    @BeforeEach
    void startTwoHosts() {
        scenario.joinVersioned("a", "cart");
        scenario.acknowledge("a", 1);
        scenario.joinVersioned("b", "cart");
        scenario.acknowledge("a", 2);
        scenario.acknowledge("b", 2);
        scenario.takeOrders();
    }

    @Test
    void allHostsGetANewTableAtOnceAndOnlyTheNewHostWaitsForTheOthers() {
        scenario.joinVersioned("c", "cart");
        assertThat(scenario.takeOrders())
                .containsExactly(
                        "a: assign 3 {cart=[a, b, c]}",
                        "b: assign 3 {cart=[a, b, c]}",
                        "c: assign 3 {cart=[a, b, c]} except cart of [a, b] in [a, b]");

        scenario.acknowledge("a", 3);
        scenario.acknowledge("c", 3);
        assertThat(scenario.takeOrders()).isEmpty();
        scenario.acknowledge("b", 3);

        assertThat(scenario.takeOrders()).containsExactly("c: assign 3 {cart=[a, b, c]}");
    }

    @Test
    void aReportOfDrainingActorsCountsOnlyForTheLatestVersionAndTheOnlyProcessOfAHost() {
        scenario.joinVersioned("c", "cart");
        assertThat(scenario.waitingFor("a", 3)).containsExactly("c");
        assertThat(scenario.waitingFor("a", 2)).isEmpty();

        scenario.joinVersioned("a", "cart");
        scenario.elapse(SOON);
        assertThat(scenario.waitingFor("b", 4)).contains("c");
        assertThat(scenario.waitingFor("a", 4)).isEmpty();
    }

    private void joinWhileAIsBusy() {
        scenario.joinVersioned("c", "cart");
        scenario.acknowledge("b", 3);
        scenario.acknowledge("c", 3);
        for (int second = 0; second < 60; second++) {
            assertThat(scenario.reportDraining("a", 3)).isTrue();
            scenario.elapse(Duration.ofSeconds(1));
        }
        assertThat(scenario.takeOrders()).noneMatch(order -> order.contains("close"));
    }

    @Test
    void aHostIsNotDisconnectedWhileItReportsDrainingActorsForTheLatestVersion() {
        joinWhileAIsBusy();

        scenario.elapse(PlacementScenario.TIMEOUT.minus(SOON));
        scenario.reportDraining("a", 2);
        scenario.elapse(SOON);

        assertThat(scenario.takeOrders()).contains("a: close 3");
    }

    @Test
    void besideADaprdReportsDoNotExtendTheTimeout() {
        joinWhileAIsBusy();
        scenario.join("daprd");

        scenario.elapse(PlacementScenario.TIMEOUT.minus(SOON));
        assertThat(scenario.reportDraining("a", 3)).isFalse();
        scenario.elapse(SOON);

        assertThat(scenario.takeOrders()).contains("a: close 3");
    }

    @Test
    void placementStopsWaitingForAHostThatIsManyVersionsBehind() {
        for (int version = 3; version <= 35; version++) {
            scenario.joinVersioned("host" + version, "cart");
            scenario.elapse(SOON);

            assertThat(scenario.reportDraining("a", version)).isEqualTo(version < 35);
        }
    }

    @Test
    void aSlowHostDelaysOnlyTheActorsThatItGivesUp() {
        scenario.joinVersioned("c", "cart");
        scenario.acknowledge("b", 3);
        scenario.acknowledge("c", 3);
        scenario.takeOrders();

        scenario.elapse(SOON);

        assertThat(scenario.takeOrders()).containsExactly("c: assign 3 {cart=[a, b, c]} except cart of [a] in [a, b]");
    }

    @Test
    void theActorsOfAHostThatHasLeftStartAtOnce() {
        scenario.joinVersioned("c", "cart");
        scenario.elapse(SOON);
        scenario.takeOrders();

        scenario.leave("b");

        assertThat(scenario.takeOrders())
                .containsExactly("a: assign 4 {cart=[a, c]}", "c: assign 4 {cart=[a, c]} except cart of [a] in [a, b]");
    }

    @Test
    void aHostThatNoLongerHasATypeKeepsItsActorsUntilItAcknowledges() {
        scenario.report("b");
        scenario.acknowledge("b", 2);
        assertThat(scenario.takeOrders())
                .containsExactly("a: assign 3 {cart=[a]} except cart of [b] in [a, b]", "b: assign 3 {cart=[a]}");

        scenario.acknowledge("b", 3);
        scenario.elapse(SOON);

        assertThat(scenario.takeOrders()).containsExactly("a: assign 3 {cart=[a]}");
    }

    @Test
    void theActorsOfAHostThatIsTooSlowStartWhenItsLeaseHasRunOut() {
        scenario.joinVersioned("c", "cart");
        scenario.acknowledge("b", 3);
        scenario.acknowledge("c", 3);
        scenario.elapse(PlacementScenario.TIMEOUT.minusMillis(1));
        scenario.takeOrders();

        scenario.elapse(Duration.ofMillis(1));
        assertThat(scenario.takeOrders())
                .containsExactly(
                        "a: close 3",
                        "b: assign 4 {cart=[b, c]} except cart of [a] in [a, b] except cart of [a] in [a, b, c]",
                        "c: assign 4 {cart=[b, c]} except cart of [a] in [a, b] except cart of [a] in [a, b, c]");
        scenario.acknowledge("b", 4);
        scenario.acknowledge("c", 4);
        scenario.elapse(PlacementScenario.LEASE.minusMillis(1));
        assertThat(scenario.takeOrders()).isEmpty();
        scenario.elapse(Duration.ofMillis(1));

        assertThat(scenario.takeOrders()).containsExactly("b: assign 4 {cart=[b, c]}", "c: assign 4 {cart=[b, c]}");
    }

    @Test
    void daprdStartsMovedActorsOnlyWhenVersionedHostsHaveGivenThemUp() {
        scenario.join("daprd", "cart");
        assertThat(scenario.takeOrders())
                .containsExactly(
                        "daprd: lock 3", "a: assign 3 {cart=[a, b, daprd]}", "b: assign 3 {cart=[a, b, daprd]}");
        scenario.answer("daprd", Operation.LOCK, 3);
        scenario.answer("daprd", Operation.UPDATE, 3);
        scenario.acknowledge("a", 3);
        assertThat(scenario.takeOrders()).containsExactly("daprd: update 3 {cart=[a, b, daprd]}");

        scenario.acknowledge("b", 3);

        assertThat(scenario.takeOrders()).containsExactly("daprd: unlock 3");
    }

    @Test
    void versionedHostsStartMovedActorsOnlyWhenDaprdHasGivenThemUp() {
        scenario.join("daprd", "cart");
        scenario.acknowledge("a", 3);
        scenario.acknowledge("b", 3);
        scenario.completeRound(3, "daprd");
        scenario.takeOrders();

        scenario.joinVersioned("c", "cart");
        scenario.acknowledge("a", 4);
        scenario.acknowledge("b", 4);
        scenario.acknowledge("c", 4);
        scenario.elapse(SOON);
        assertThat(scenario.takeOrders())
                .contains("c: assign 4 {cart=[a, b, c, daprd]} except cart of [daprd] in [a, b, daprd]");
        scenario.answer("daprd", Operation.LOCK, 4);
        scenario.answer("daprd", Operation.UPDATE, 4);

        assertThat(scenario.takeOrders())
                .containsExactly(
                        "daprd: update 4 {cart=[a, b, c, daprd]}",
                        "daprd: unlock 4",
                        "c: assign 4 {cart=[a, b, c, daprd]}");
    }

    @Test
    void aSlowVersionedHostDoesNotCostDaprdItsStream() {
        scenario.join("daprd", "cart");
        scenario.acknowledge("a", 3);
        scenario.answer("daprd", Operation.LOCK, 3);
        scenario.answer("daprd", Operation.UPDATE, 3);
        scenario.takeOrders();

        scenario.elapse(PlacementScenario.TIMEOUT.plus(PlacementScenario.LEASE));

        assertThat(scenario.takeOrders())
                .contains("b: close 3", "daprd: unlock 3")
                .doesNotContain("daprd: close 3");
    }

    @Test
    void aHostWithoutActorsGetsTheTable() {
        scenario.joinVersioned("caller");

        assertThat(scenario.takeOrders()).containsExactly("caller: assign 2 {cart=[a, b]}");
    }
}
