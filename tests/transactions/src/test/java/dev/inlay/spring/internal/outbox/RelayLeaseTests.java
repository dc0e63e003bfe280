package dev.inlay.spring.internal.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.encryption.Keyring;
import dev.inlay.spring.internal.transaction.JdbcDatabase;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import reactor.test.scheduler.VirtualTimeScheduler;

class RelayLeaseTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final JdbcDatabase database = new JdbcDatabase(
            new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"), false, true);
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private int signsOfLife;

    @AfterEach
    void close() {
        database.close();
    }

    private RelayLease renewed(boolean isStandalone) {
        Runnable count = () -> signsOfLife += isStandalone ? 1 : 0;
        RelayLease lease = new RelayLease(
                database,
                new OutboxSettings(
                        "shop",
                        "inlay_outbox",
                        any -> true,
                        LIMIT,
                        any -> false,
                        () -> true,
                        isStandalone,
                        count,
                        Keyring.NONE),
                TimeSource.of(clock));
        lease.renew().block(LIMIT);
        return lease;
    }

    @Test
    void an_owner_that_renews_keeps_the_lease_and_a_killed_one_loses_it_after_three_seconds() {
        RelayLease owner = renewed(false);
        RelayLease other = renewed(false);
        for (int second = 0; second < 10; second++) {
            clock.advanceTimeBy(Duration.ofSeconds(1));
            owner.renew().block(LIMIT);
            other.renew().block(LIMIT);
        }

        clock.advanceTimeBy(Duration.ofMillis(2999));
        other.renew().block(LIMIT);
        assertThat(owner.isHeld()).isTrue();
        assertThat(other.isHeld()).isFalse();

        clock.advanceTimeBy(Duration.ofMillis(1));
        other.renew().block(LIMIT);
        assertThat(owner.isHeld()).isFalse();
        assertThat(other.isHeld()).isTrue();
    }

    @Test
    void a_member_takes_the_lease_from_an_instance_without_a_cluster_which_then_sees_the_member() {
        RelayLease standalone = renewed(true);
        assertThat(standalone.isHeld()).isTrue();
        assertThat(renewed(true).isHeld()).isFalse();

        RelayLease member = renewed(false);
        assertThat(member.isHeld()).isTrue();
        assertThat(renewed(false).isHeld()).isFalse();

        standalone.renew().block(LIMIT);
        assertThat(signsOfLife)
                .as("a row alone may be that of a killed instance")
                .isZero();
        member.renew().block(LIMIT);
        standalone.renew().block(LIMIT);
        assertThat(standalone.isHeld()).isFalse();
        assertThat(signsOfLife).isOne();
    }
}
