package dev.inlay.internal.network.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.test.scheduler.VirtualTimeScheduler;

class HostWatchTests {

    @Test
    void aSchedulerThatIsAbsentAtTheStartIsReportedOnceAfterThreeAttempts() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        List<Long> warningsBeforeAttempt = new CopyOnWriteArrayList<>();
        // Every call of a closed channel fails with UNAVAILABLE.
        ManagedChannel closed = NettyChannelBuilder.forAddress("127.0.0.1", 1)
                .usePlaintext()
                .build()
                .shutdownNow();
        try (LogLines log = new LogLines("dev.inlay.internal.network.scheduler.HostWatch")) {
            HostWatch watch = new HostWatch(
                    List.of("absent"),
                    address -> {
                        warningsBeforeAttempt.add(log.at(Level.WARN).stream()
                                .filter(line -> line.contains(address))
                                .count());
                        return closed;
                    },
                    addresses -> {});
            Disposable running = watch.run(TimeSource.of(clock)).subscribe();
            try {
                await().atMost(Duration.ofSeconds(20)).until(() -> {
                    clock.advanceTimeBy(Duration.ofSeconds(30));
                    return warningsBeforeAttempt.size() >= 5;
                });
            } finally {
                running.dispose();
            }
        }

        assertThat(warningsBeforeAttempt).startsWith(0L, 0L, 0L, 1L, 1L);
    }
}
