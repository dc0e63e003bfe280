package dev.inlay.controlplane.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.controlplane.flag.CommandLine;
import dev.inlay.controlplane.flag.Role;
import dev.inlay.process.internal.flag.InvalidFlagException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementOptionsTests {

    private static PlacementOptions options(String... flags) throws InvalidFlagException {
        List<String> arguments = new ArrayList<>(List.of("--role=placement"));
        arguments.addAll(List.of(flags));
        return PlacementOptions.of(CommandLine.read(Set.of(Role.PLACEMENT), arguments), _ -> null);
    }

    @Test
    void theDefaultsAreThoseOfDapr() throws InvalidFlagException {
        PlacementOptions options = options();

        assertThat(options.listen().getPort()).isEqualTo(50005);
        assertThat(options.id()).isEqualTo("dapr-placement-0").isEqualTo(options.leader());
        assertThat(options.replicationFactor()).isEqualTo(100);
        assertThat(options.keepAliveInterval()).hasSeconds(2);
        assertThat(options.times())
                .isEqualTo(new PlacementTimes(Duration.ofSeconds(8), Duration.ZERO, Duration.ofSeconds(3)));
    }

    @Test
    void outsideOfKubernetesTheFirstReplicaIsTheLeader() throws InvalidFlagException {
        assertThat(options("--id=p2", "--initial-cluster=p1=localhost:8201,p2=localhost:8202")
                        .leader())
                .isEqualTo("p1");
    }

    @Test
    void kubernetesElectsTheLeaderUnlessThereIsASingleReplica() throws InvalidFlagException {
        assertThat(options("--mode=kubernetes").leader()).isNull();
        assertThat(options("--mode=kubernetes", "--initial-cluster=p1=a:1,p2=b:1")
                        .leader())
                .isNull();
        assertThat(options("--mode=kubernetes", "--initial-cluster=p1=a:1").leader())
                .isEqualTo("p1");
    }

    @ParameterizedTest
    @CsvSource({
        "--keepalive-time=11s, 'invalid value for keepalive-time: value should be between 1s and 10s, got 11s'",
        "--keepalive-timeout=500ms, 'invalid value for keepalive-timeout: value should be between 1s and 10s, got 500ms'",
        "--mode=both, invalid mode: both (expected: standalone or kubernetes)",
        "--replicationFactor=0, invalid value for replicationFactor: 0 (expected: 1 or more)"
    })
    void invalidValuesAreExplained(String flag, String message) {
        assertThatThrownBy(() -> options(flag)).hasMessage(message);
    }

    @Test
    void listensOnLoopbackOutsideOfAContainer() throws InvalidFlagException {
        CommandLine line = CommandLine.read(Set.of(Role.PLACEMENT), List.of("--role=placement"));
        CommandLine open =
                CommandLine.read(Set.of(Role.PLACEMENT), List.of("--role=placement", "--listen-address=0.0.0.0"));

        assertThat(line.localAddress(Role.PLACEMENT, _ -> null).getAddress().isLoopbackAddress())
                .isTrue();
        assertThat(open.localAddress(Role.PLACEMENT, _ -> null).getAddress().isAnyLocalAddress())
                .isTrue();
        for (String variable : List.of("INLAY_CONTAINER", "KUBERNETES_SERVICE_HOST")) {
            assertThat(line.localAddress(Role.PLACEMENT, Map.of(variable, "1")::get)
                            .getAddress()
                            .isAnyLocalAddress())
                    .isTrue();
        }
    }
}
