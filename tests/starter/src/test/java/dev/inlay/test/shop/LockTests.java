package dev.inlay.test.shop;

import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.InlayRuntime;
import dev.inlay.internal.lock.RawLockClient;
import dev.inlay.lock.BlockingHeldLock;
import dev.inlay.lock.LockClient;
import dev.inlay.test.TestFaults;
import dev.inlay.test.TestTime;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;

@ShopTest
class LockTests {

    @Autowired
    private LockClient locks;

    @Autowired
    private InlayRuntime runtime;

    @Autowired
    private TestTime time;

    @Autowired
    private TestFaults faults;

    @RepeatedTest(2)
    void eachTestStartsWithoutLocks() {
        assertThat(locks.blocking().tryLock("report")).isPresent();
        assertThat(result(runtime.client(RawLockClient.class).tryLock("lockstore", "raw", "me", 60)))
                .isTrue();
    }

    @Test
    void aLockIsRenewedInVirtualTimeAndLostWhileItsStoreFails() {
        BlockingHeldLock held = locks.blocking().lock("report", Duration.ZERO);

        time.advance(Duration.ofMinutes(10));
        assertThat(held.isHeld()).isTrue();

        faults.fail("lockstore");
        time.advance(Duration.ofSeconds(31));
        assertThat(held.isHeld()).isFalse();

        faults.recover("lockstore");
        assertThat(locks.blocking().tryLock("report")).isPresent();
    }

    @Test
    void aBlockingCallSkipsItsWait() {
        assertThat(locks.blocking().tryLock("report")).isPresent();
        Instant start = time.now();

        assertThatThrownBy(() -> locks.blocking().lock("report", Duration.ofSeconds(20)))
                .hasMessageContaining("was not free");

        assertThat(time.now()).isEqualTo(start.plusSeconds(20));
    }
}
