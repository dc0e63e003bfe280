package dev.inlay.component.sqlite.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreUnavailableException;
import dev.inlay.state.StoreGet;
import dev.inlay.testkit.internal.component.Calls;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;

class ReadQueueTests {

    @Test
    void readsThatWaitHaveALimitInBytes() {
        ShiftedClock clock = new ShiftedClock();
        // A database in memory has one thread.
        StateStore store = Stores.of(
                Map.of("connectionString", ":memory:", "timeout", "10m", "cleanupInterval", "0s"), clock.time());
        Calls.await(store.init());
        CompletableFuture<Boolean> isReading = new CompletableFuture<>();
        CompletableFuture<Boolean> release = new CompletableFuture<>();
        List<StoreGet> wholeHeap =
                Collections.nCopies((int) (Runtime.getRuntime().maxMemory() >> 20), new StoreGet("k".repeat(1 << 20)));
        try {
            clock.interruptOnce(() -> {
                isReading.complete(true);
                release.join();
            });
            CompletableFuture<?> running = store.get(new StoreGet("a")).toFuture();
            assertThat(isReading).succeedsWithin(Calls.TIMEOUT);
            Disposable waiting = store.bulkGet(wholeHeap, 1).subscribe();

            assertThat(Calls.failureOf(store.get(new StoreGet("b"))))
                    .isInstanceOf(StateStoreUnavailableException.class)
                    .hasMessageContaining("is overloaded");

            waiting.dispose();
            CompletableFuture<?> accepted = store.get(new StoreGet("c")).toFuture();
            release.complete(true);
            assertThat(CompletableFuture.allOf(running, accepted)).succeedsWithin(Calls.TIMEOUT);
        } finally {
            release.complete(true);
            Calls.await(store.close());
        }
    }
}
