package dev.inlay.internal.endpoint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.test.scheduler.VirtualTimeScheduler;

class BoundedKeyListTests {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();

    private CompletableFuture<BoundedKeyList> firstTwo(Flux<String> keys) {
        return BoundedKeyList.of(keys, 2, TimeSource.of(clock)).toFuture();
    }

    @Test
    void aSmallStoreIsReadCompletely() {
        assertThat(firstTwo(Flux.just("c", "a", "b")))
                .isCompletedWithValue(new BoundedKeyList(List.of("a", "b"), true));
    }

    @Test
    void aLargeStoreIsReadOnlyInPart() {
        AtomicInteger read = new AtomicInteger();

        assertThat(firstTwo(Flux.range(0, 1_000_000).map(each -> "key-" + read.getAndIncrement())))
                .isCompletedWithValue(new BoundedKeyList(List.of("key-0", "key-1"), false));
        assertThat(read).hasValue(BoundedKeyList.MAX_READ);
    }

    @Test
    void aSlowReadIsStoppedAndKeepsWhatItHasFound() {
        AtomicBoolean isStopped = new AtomicBoolean();
        CompletableFuture<BoundedKeyList> list =
                firstTwo(Flux.just("a").concatWith(Flux.never()).doOnCancel(() -> isStopped.set(true)));

        clock.advanceTimeBy(BoundedKeyList.MAX_TIME);

        assertThat(list).isCompletedWithValue(new BoundedKeyList(List.of("a"), false));
        assertThat(isStopped).isTrue();
    }
}
