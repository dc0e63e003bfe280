package dev.inlay.sidecar;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import reactor.blockhound.BlockingOperationError;
import reactor.netty.resources.LoopResources;

/** Without BlockHound, or on a JVM where it does not work, all other tests of this module would still pass. */
class BlockHoundTests {

    @Test
    void aBlockingCallOnAnEventLoopFails() {
        LoopResources loops = LoopResources.create("watched", 1, true);
        try {
            Future<?> call = loops.onServer(false).submit(() -> LockSupport.parkNanos(1));

            assertThat(call)
                    .failsWithin(Duration.ofSeconds(20))
                    .withThrowableThat()
                    .withCauseInstanceOf(BlockingOperationError.class);
        } finally {
            loops.dispose();
        }
    }
}
