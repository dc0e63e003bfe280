package dev.inlay.spring.actuator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import dev.inlay.component.ComponentStatus;
import dev.inlay.internal.boot.ManagedRuntime;
import dev.inlay.internal.cluster.ClusterStatus;
import dev.inlay.spring.internal.actuator.ComponentHealth;
import dev.inlay.spring.internal.actuator.ComponentHealthCheck;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

class ClusterHealthTests {

    private static final String NAME = "inlay-cluster";

    private final ManagedRuntime runtime = mock(ManagedRuntime.class);
    private final ComponentHealthCheck check =
            new ComponentHealthCheck(runtime, Duration.ofSeconds(30), TimeSource.system(), Stream::empty);

    private ComponentHealth health() {
        return check.check(NAME).blockOptional().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"true,, UP", "false,, DOWN", "true, a conflict, DOWN"})
    void aMemberIsDownWithoutALeaseOrWithAProblemThoughItsDatabaseResponds(
            boolean hasLease, @Nullable String problem, String status) {
        when(runtime.components())
                .thenReturn(List.of(new ComponentStatus(NAME, NAME, ComponentStatus.State.READY, null)));
        when(runtime.ping(NAME)).thenReturn(Mono.empty());
        when(runtime.clusterStatus()).thenReturn(new ClusterStatus(hasLease, List.of(), problem));

        assertThat(health().status()).isEqualTo(status);
        assertThat(health().details().get("problem")).isEqualTo(problem);
    }

    /** Otherwise the new instance of a rolling deployment would never become healthy. */
    @Test
    void aSecondInstanceWithoutAClusterIsShownButIsUp() {
        assertThat(check.components()).isEmpty();

        when(runtime.secondInstanceWarning()).thenReturn("Set inlay.cluster.store");

        assertThat(check.components()).containsExactly(NAME);
        assertThat(health()).isEqualTo(new ComponentHealth("UP", Map.of("warning", "Set inlay.cluster.store")));
    }

    @Test
    void aMemberTellsForHowLongItHasHadNoLease() {
        when(runtime.clusterStatus())
                .thenReturn(new ClusterStatus(false, List.of(), "refused", null, Set.of(), Duration.ofMinutes(10)));

        assertThat(health().status()).isEqualTo("DOWN");
        assertThat(health().details()).containsEntry("secondsWithoutLease", 600L);
    }
}
