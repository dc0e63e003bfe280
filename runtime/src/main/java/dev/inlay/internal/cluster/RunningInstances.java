package dev.inlay.internal.cluster;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.state.StoreLease;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreSet;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.UUID;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Looks for instances of an application, from a process that has not joined them.
 *
 * @param lease that of a member
 */
public record RunningInstances(AppIdentity app, Duration lease, TimeSource time) {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

    /** The key that {@link #answersProbe} writes. */
    public static String probeKey(AppIdentity app) {
        return StoreLease.key(app);
    }

    /** Whether a host or client is a member. Waits for one that was killed, which stays in the list until its lease has ended. */
    public Mono<Boolean> hasMembers(ClusterStore store) {
        AppIdentity own = new AppIdentity(app.appId(), app.namespaceOrDefault());
        Mono<Boolean> isListed = Mono.defer(store::list)
                .map(list -> list.rows().stream()
                        .anyMatch(row ->
                                MemberDescription.parse(row.description()).app().equals(own)));
        Mono<Boolean> stays = polls(lease.plusSeconds(1))
                .concatMap(poll -> store.evictExpired().then(isListed), 0)
                .all(Boolean::booleanValue);
        return isListed.flatMap(found -> found ? stays : Mono.just(false));
    }

    /**
     * Whether an instance without a cluster keeps actors or jobs in this store: its {@link StoreLease} overwrites the token of
     * another. Otherwise the key gets its value back.
     */
    public Mono<Boolean> answersProbe(StateStore store) {
        String key = probeKey(app);
        byte[] token = JsonCodec.standard().encode(Map.of("token", UUID.randomUUID() + "/0"));
        Mono<Boolean> isOverwritten = polls(StoreLease.ANSWER_TIME)
                .concatMap(poll -> store.get(new StoreGet(key)), 0)
                .any(found -> !Arrays.equals(found.value().bytes(), token));
        return Mono.defer(() -> store.get(new StoreGet(key)))
                .flatMap(before -> store.set(new StoreSet(key, StateValue.json(token)))
                        .then(isOverwritten)
                        .delayUntil(answers -> answers ? Mono.empty() : store.set(new StoreSet(key, before.value()))))
                .defaultIfEmpty(false);
    }

    private Flux<Integer> polls(Duration span) {
        return Flux.range(0, Math.toIntExact(span.dividedBy(POLL_INTERVAL)))
                .concatMap(poll -> Mono.delay(POLL_INTERVAL, time.scheduler()).thenReturn(poll), 0);
    }
}
