package dev.inlay.cluster.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.AppIdentity;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.state.StoredValue;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class SecondInstanceProbeTests {

    private final VirtualTimeScheduler scheduler = VirtualTimeScheduler.create();
    private final SlowStore store = new SlowStore();

    private SecondInstanceProbe start(String appId) {
        SecondInstanceProbe probe = new SecondInstanceProbe(
                new AppIdentity(appId, ""),
                () -> new SecondInstanceProbe.Store("statestore", store),
                TimeSource.of(scheduler));
        probe.start();
        return probe;
    }

    private void pass(int seconds) {
        scheduler.advanceTimeBy(Duration.ofSeconds(seconds));
    }

    private void assertForAMinute(Runnable check) {
        for (int second = 0; second < 60; second++) {
            check.run();
            pass(1);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 5, 15, 1000, 1995, 60_000})
    void bothInstancesWarnUntilOneHasGone(int millisBetweenTheStarts) {
        SecondInstanceProbe first = start("shop");
        scheduler.advanceTimeBy(Duration.ofMillis(millisBetweenTheStarts));
        SecondInstanceProbe second = start("shop");

        pass(9);
        assertForAMinute(() -> List.of(first, second).forEach(probe -> assertThat(probe.warning())
                .contains("inlay.cluster.store", "--placement-host-address")));

        first.stop();
        pass(15);
        assertThat(second.warning()).isNull();
    }

    @Test
    void anInstanceWithAnotherStoreIsReportedWhileItIsSeenInTheOutbox() {
        SecondInstanceProbe probe = start("shop");
        for (int second = 0; second < 9; second++) {
            probe.seenInOutbox();
            pass(1);
        }
        assertThat(probe.warning()).contains("uses the same database", "inlay.cluster.store");

        pass(15);
        assertThat(probe.warning()).isNull();
    }

    @Test
    void aSingleInstanceWritesOnce() {
        SecondInstanceProbe shop = start("shop");
        start("bank");

        assertForAMinute(() -> assertThat(shop.warning()).isNull());
        assertThat(store.writes).isEqualTo(2);
    }

    @Test
    void aKilledInstanceRaisesNoAlarmEvenIfItsLastWriteArrivesLate() {
        SecondInstanceProbe killed = start("shop");
        pass(1);
        killed.stop();
        Map<String, StateValue> left = Map.copyOf(store.values);

        SecondInstanceProbe restarted = start("shop");
        pass(1);
        store.values.putAll(left);

        assertForAMinute(() -> assertThat(restarted.warning()).isNull());
    }

    @Test
    void instancesFindEachOtherAfterTheStoreWasDownAndEmptied() {
        SecondInstanceProbe first = start("shop");
        pass(5);
        store.isDown = true;
        SecondInstanceProbe second = start("shop");
        pass(60);

        store.values.clear();
        store.isDown = false;
        pass(20);

        assertThat(first.warning()).isNotNull();
        assertThat(second.warning()).isNotNull();
    }

    /** Calls take time, so that those of two instances overlap. */
    private final class SlowStore implements StateStore {

        private final Map<String, StateValue> values = new HashMap<>();
        private int writes;
        private boolean isDown;

        private Mono<?> latency() {
            return isDown ? Mono.never() : Mono.delay(Duration.ofMillis(10), scheduler);
        }

        @Override
        public Set<StateFeature> features() {
            return Set.of();
        }

        @Override
        public Mono<StoredValue> get(StoreGet request) {
            return latency()
                    .mapNotNull(done -> values.get(request.key()))
                    .map(value -> new StoredValue(value, null, null, Map.of()));
        }

        @Override
        public Mono<Void> set(StoreSet request) {
            return latency().then(Mono.fromRunnable(() -> {
                writes++;
                values.put(request.key(), request.value());
            }));
        }

        @Override
        public Mono<Void> delete(StoreDelete request) {
            return Mono.fromRunnable(() -> values.remove(request.key()));
        }
    }
}
