package dev.inlay.internal.actor;

import dev.inlay.internal.peer.ActorReminder;
import dev.inlay.internal.peer.OutgoingActorCalls;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/**
 * Several instances that share a state store, in virtual time and on one thread. In each hour, actors move again and again, the
 * instances learn of it late, instances are replaced while they are working, and messages are lost; then all is well for a minute.
 *
 * <p>Checked: no update is lost ({@link SimulatedStore}), each counter has all acknowledged increments and no others than those that
 * were made, and every actor works when all is well again.
 */
public final class ActorSimulation {

    static final int INSTANCES = 4;

    private static final int ACTORS = 2;
    private static final long HOUR = Duration.ofHours(1).toSeconds();

    private final Random random;
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final SimulatedStore store;
    private final List<SimulatedInstance> instances = new ArrayList<>();
    private final List<SimulatedPlacement> placements = new ArrayList<>();
    private final Map<String, Integer> attempted = new HashMap<>();
    private final Map<String, Integer> acknowledged = new HashMap<>();
    private int table;
    private int changes;
    private int lossPercentage;

    public ActorSimulation(long seed, boolean isFenced) {
        this.random = new Random(seed);
        this.store = new SimulatedStore(random, clock, isFenced);
        for (int i = 0; i < INSTANCES; i++) {
            placements.add(new SimulatedPlacement(i));
            instances.add(newInstance(i));
        }
    }

    private SimulatedInstance newInstance(int number) {
        return new SimulatedInstance(store, placements.get(number), new Network(), time);
    }

    /** Calls between instances, with the latency and losses of a network. */
    private final class Network implements OutgoingActorCalls {

        @Override
        public Mono<InvokeResponse> invoke(
                PeerAddress address, String appId, String type, String id, InvokeRequest request) {
            return latency()
                    .then(Mono.defer(() -> isLost()
                            ? lost()
                            : instances.get(address.port()).port().invoke(type, id, request)))
                    .flatMap(response -> isLost() ? lost() : latency().thenReturn(response));
        }

        @Override
        public Mono<Void> remind(PeerAddress address, String appId, ActorReminder reminder) {
            return Mono.error(new UnsupportedOperationException());
        }

        private Mono<Long> latency() {
            return Mono.delay(Duration.ofNanos(100_000 + random.nextInt(2_000_000)), clock);
        }

        private boolean isLost() {
            return random.nextInt(100) < lossPercentage;
        }

        private <T> Mono<T> lost() {
            return Mono.<T>error(new IllegalStateException("connection lost"))
                    .delaySubscription(Duration.ofSeconds(random.nextInt(5)), clock);
        }
    }

    /** Simulates an hour and checks what has become of it. */
    public void runHour() {
        lossPercentage = random.nextInt(3) == 0 ? 20 : 0;
        store.setLossPercentage(random.nextInt(3) == 0 ? 20 : 0);
        int incidents = 1 + random.nextInt(2);
        for (int i = 0; i < incidents; i++) {
            // What belongs together happens within a few seconds; the rest of the hour is quiet.
            clock.advanceTimeBy(Duration.ofSeconds(random.nextInt((int) HOUR / 6)));
            incident();
            clock.advanceTimeBy(Duration.ofSeconds(60));
        }
        lossPercentage = 0;
        store.setLossPercentage(0);
        placements.forEach(placement -> placement.follow(table));
        clock.advanceTimeBy(Duration.ofSeconds(60));
        checkProgress();
        clock.advanceTimeBy(Duration.ofSeconds(HOUR / 6));
        if (store.lostUpdate() != null) {
            throw new AssertionError("an update was lost: " + store.lostUpdate());
        }
    }

    private void incident() {
        for (int i = 0; i < 5; i++) {
            clock.schedule(this::increment, random.nextInt(4_000), TimeUnit.MILLISECONDS);
        }
        if (random.nextInt(4) > 0) {
            int next = ++table;
            for (SimulatedPlacement placement : placements) {
                clock.schedule(
                        () -> placement.follow(Math.max(next, table)),
                        random.nextInt(random.nextBoolean() ? 100 : 8_000),
                        TimeUnit.MILLISECONDS);
            }
        }
        if (random.nextInt(4) == 0) {
            // The old process does not notice, and finishes what it has begun.
            int number = random.nextInt(INSTANCES);
            clock.schedule(() -> restart(number), random.nextInt(8_000), TimeUnit.MILLISECONDS);
        }
    }

    private void restart(int number) {
        placements.set(number, new SimulatedPlacement(number));
        instances.set(number, newInstance(number));
        placements.get(number).follow(table);
    }

    private void increment() {
        String id = "actor-" + random.nextInt(ACTORS);
        attempted.merge(id, 1, Integer::sum);
        instances
                .get(random.nextInt(INSTANCES))
                .increment(id, "change-" + ++changes)
                .subscribe(response -> acknowledged.merge(id, 1, Integer::sum), error -> {});
    }

    private void checkProgress() {
        for (int actor = 0; actor < ACTORS; actor++) {
            String id = "actor-" + actor;
            int before = acknowledged.getOrDefault(id, 0);
            // The first call may find an activation that has lost its place in the hour before.
            for (int attempt = 0; attempt < 3 && acknowledged.getOrDefault(id, 0) == before; attempt++) {
                attempted.merge(id, 1, Integer::sum);
                instances
                        .get(random.nextInt(INSTANCES))
                        .increment(id, "change-" + ++changes)
                        .subscribe(response -> acknowledged.merge(id, 1, Integer::sum), error -> {});
                clock.advanceTimeBy(Duration.ofSeconds(5));
            }
            int count = store.counter("lab||" + SimulatedInstance.TYPE + "||" + id + "||counter")
                    .count();
            int responses = acknowledged.getOrDefault(id, 0);
            int attempts = attempted.getOrDefault(id, 0);
            if (responses == before) {
                throw new AssertionError(id + " does not respond although all instances are well");
            }
            if (count < responses || count > attempts) {
                throw new AssertionError(
                        id + " is " + count + " after " + responses + " acknowledged of " + attempts + " increments");
            }
        }
    }
}
