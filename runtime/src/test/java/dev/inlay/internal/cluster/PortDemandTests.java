package dev.inlay.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;

/** Real members without ports, on a member list in memory and in virtual time. */
class PortDemandTests {

    private static final Duration LEASE = Duration.ofSeconds(5);

    private final Random random = new Random(Long.getLong("inlay.seed", 1));
    private final SimulatedClock clock = new SimulatedClock();
    private final SimulatedDatabase database = new SimulatedDatabase(clock, random);

    private boolean canOpen;
    private int attempts;
    private int openings;

    private ClusterMember join(String appId) {
        SimulatedClock.Process process = clock.new Process(random.nextInt());
        ClusterMember member = new ClusterMember(
                appId, new AppIdentity(appId, ""), false, Mono.empty(), LEASE, 1, TimeSource.of(process));
        member.join(database.new Connection(process)).subscribe();
        pass(10);
        return member;
    }

    private void pass(int seconds) {
        clock.advance(Duration.ofSeconds(seconds));
    }

    private void open() {
        attempts++;
        if (!canOpen) {
            throw new IllegalStateException("the keys cannot be read");
        }
        openings++;
    }

    @Test
    void aPortThatHasFailedToOpenIsTriedEachSecondAlthoughTheMemberListStaysTheSame() {
        join("shop").openPortWhenNeeded(Mono.fromRunnable(this::open), true).subscribe();
        pass(10);
        assertThat(attempts).isZero();
        join("billing");

        attempts = 0;
        pass(10);
        assertThat(attempts).isBetween(9, 11);

        canOpen = true;
        pass(10);
        assertThat(openings).isOne();
    }
}
