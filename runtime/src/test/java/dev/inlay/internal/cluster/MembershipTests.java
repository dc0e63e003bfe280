package dev.inlay.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** What {@link ClusterSimulationTests} cannot show: real threads, and a store that throws. */
class MembershipTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Store store = new Store();
    private final ClusterMember member = new ClusterMember(
            "self", new AppIdentity("shop", ""), false, Mono.empty(), Duration.ofMillis(250), 0, TimeSource.system());

    @Test
    void theLeaseIsRenewedWhileTheApplicationOccupiesTheSharedThreads() throws InterruptedException {
        AtomicBoolean isBusy = new AtomicBoolean(true);
        try {
            for (int i = 0; i < Schedulers.DEFAULT_POOL_SIZE; i++) {
                TimeSource.system().detachedScheduler().schedule(() -> {
                    while (isBusy.get()) {
                        // BlockHound would end any kind of wait.
                    }
                });
            }
            member.join(store).subscribe();

            assertThat(store.renewals.await(LIMIT.toSeconds(), TimeUnit.SECONDS))
                    .isTrue();
        } finally {
            isBusy.set(false);
            member.leave().block(LIMIT);
        }
    }

    @Test
    void aStoreThatThrowsStopsNeitherTheRoundsNorTheShutdown() throws InterruptedException {
        store.isThrowing = true;
        member.join(store).subscribe();

        assertThat(store.renewals.await(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(member.leave().toFuture()).succeedsWithin(LIMIT);
    }

    private static final class Store implements MemberStore {

        private final CountDownLatch renewals = new CountDownLatch(3);
        private volatile String description = "";
        private volatile boolean isThrowing;

        @Override
        public Mono<Boolean> put(String id, String text, Duration lease) {
            description = text;
            return Mono.just(true);
        }

        @Override
        public Mono<Renewal> renew(String id, Duration lease, Acknowledgement acknowledgement) {
            renewals.countDown();
            if (isThrowing) {
                throw new OutOfMemoryError("of the test");
            }
            return Mono.just(new Renewal(1, false));
        }

        @Override
        public Mono<Void> remove(String id) {
            if (isThrowing) {
                throw new IllegalStateException("closed");
            }
            return Mono.empty();
        }

        @Override
        public Mono<Void> evictExpired() {
            return Mono.empty();
        }

        @Override
        public Mono<Snapshot> list() {
            return Mono.just(new Snapshot(1, List.of(new Row("self", description, Acknowledgement.NONE))));
        }
    }
}
