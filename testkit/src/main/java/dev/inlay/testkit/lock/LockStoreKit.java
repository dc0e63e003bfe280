package dev.inlay.testkit.lock;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.Component;
import dev.inlay.lock.LockStore;
import dev.inlay.lock.UnlockStatus;
import dev.inlay.testkit.component.ComponentRules;
import dev.inlay.testkit.internal.ShiftedClock;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * What every {@link LockStore} promises. A store's test extends this class and makes a client of its backing service. Each test has two
 * clients, and keys of its own.
 */
public abstract class LockStoreKit implements ComponentRules {

    private static final Duration LONG = Duration.ofHours(1);
    private static final Duration SHORT = Duration.ofMillis(50);

    private final List<LockStore> stores = new ArrayList<>();
    private final String key = "lock||kit||" + UUID.randomUUID();

    /**
     * A client of the backing service, which is the same throughout a test. The kit calls {@code init} and {@code close} on it.
     *
     * @param time the clock of the client. It is wrong in some tests; a store without a server ignores it
     */
    protected abstract LockStore createStore(TimeSource time) throws Exception;

    @BeforeEach
    final void openStores() throws Exception {
        open(TimeSource.system());
        open(TimeSource.system());
    }

    private LockStore open(TimeSource time) throws Exception {
        LockStore store = createStore(time);
        stores.add(store);
        await(store.init());
        return store;
    }

    @AfterEach
    final void closeStores() {
        await(Flux.fromIterable(stores).flatMap(LockStore::close).then());
    }

    @Override
    public final Component component() {
        return first();
    }

    private LockStore first() {
        return stores.get(0);
    }

    private LockStore second() {
        return stores.get(1);
    }

    private long waitFor(LockStore store, String owner) {
        return result(store.tryLock(key, owner, LONG)
                .repeatWhenEmpty(misses -> misses.delayElements(Duration.ofMillis(5), Schedulers.parallel())));
    }

    @Test
    final void a_held_lock_is_refused_to_everybody_including_its_owner() {
        assertThat(result(first().tryLock(key, "a", LONG))).isPositive();

        assertThat(await(second().tryLock(key, "b", LONG))).isNull();
        assertThat(await(first().tryLock(key, "a", LONG))).isNull();
    }

    @Test
    final void only_the_owner_releases_or_renews_a_lock() {
        assertThat(result(first().unlock(key, "a"))).isEqualTo(UnlockStatus.LOCK_DOES_NOT_EXIST);
        result(first().tryLock(key, "a", LONG));

        for (String other : List.of("b", "A", "a ", "%")) {
            assertThat(result(second().unlock(key, other))).isEqualTo(UnlockStatus.LOCK_BELONGS_TO_OTHERS);
            assertThat(result(second().renew(key, other, Duration.ofMillis(1)))).isFalse();
        }
        assertThat(result(second().renew(key, "a", LONG))).isTrue();
        assertThat(result(second().unlock(key, "a"))).isEqualTo(UnlockStatus.SUCCESS);
        assertThat(result(first().unlock(key, "a"))).isEqualTo(UnlockStatus.LOCK_DOES_NOT_EXIST);
        assertThat(result(first().renew(key, "a", LONG))).isFalse();
        assertThat(await(second().tryLock(key, "b", LONG))).isNotNull();
    }

    @Test
    final void a_lock_expires_but_not_early_and_its_paused_holder_cannot_touch_the_next_one() {
        long start = TimeSource.system().nanoTime();
        long old = result(first().tryLock(key, "paused", SHORT));

        assertThat(waitFor(second(), "next")).isGreaterThan(old);

        // Stores may round to milliseconds.
        assertThat(TimeSource.system().since(start)).isGreaterThan(SHORT.minusMillis(2));
        assertThat(result(first().renew(key, "paused", LONG))).isFalse();
        assertThat(result(first().unlock(key, "paused"))).isEqualTo(UnlockStatus.LOCK_BELONGS_TO_OTHERS);
        assertThat(result(second().unlock(key, "next"))).isEqualTo(UnlockStatus.SUCCESS);
    }

    @Test
    final void a_renewal_sets_the_expiry_and_does_not_revive_an_expired_lock() {
        result(first().tryLock(key, "a", LONG));
        assertThat(result(first().renew(key, "a", Duration.ofMillis(1)))).isTrue();

        result(second().unlock(key, "b")
                .filter(UnlockStatus.LOCK_DOES_NOT_EXIST::equals)
                .repeatWhenEmpty(misses -> misses.delayElements(Duration.ofMillis(1), Schedulers.parallel())));

        assertThat(result(first().renew(key, "a", LONG))).isFalse();
        assertThat(result(first().unlock(key, "a"))).isEqualTo(UnlockStatus.LOCK_DOES_NOT_EXIST);
    }

    @Test
    final void the_clock_of_a_client_does_not_matter() throws Exception {
        long old = result(first().tryLock(key, "a", LONG));
        LockStore early = open(TimeSource.of(new ShiftedClock(Duration.ofDays(1))));
        LockStore late = open(TimeSource.of(new ShiftedClock(Duration.ofDays(-1))));

        assertThat(await(early.tryLock(key, "b", LONG))).isNull();
        result(first().unlock(key, "a"));
        assertThat(result(late.tryLock(key, "c", LONG))).isGreaterThan(old);
        assertThat(await(first().tryLock(key, "a", LONG))).isNull();
    }

    @Test
    final void keys_and_owners_are_text_and_compared_exactly() {
        for (String suffix : List.of("", "a", "A", "a ", "%", "{x}", "'; --", "grüß 你好 🔑", "x".repeat(1_024))) {
            assertThat(await(first().tryLock(key + suffix, "o" + suffix, Duration.ofSeconds(Integer.MAX_VALUE))))
                    .as(suffix)
                    .isNotNull();
            assertThat(result(second().renew(key + suffix, "o" + suffix, LONG)))
                    .as(suffix)
                    .isTrue();
        }
    }

    @Test
    final void contenders_never_hold_a_lock_together_and_their_tokens_grow() {
        AtomicInteger holders = new AtomicInteger();
        List<Long> tokens = new CopyOnWriteArrayList<>();

        await(Flux.range(0, 40)
                .flatMap(turn -> takeTurn(stores.get(turn % 2), "owner-" + turn, holders, tokens), 8)
                .then());

        assertThat(tokens).hasSize(40).isSorted().doesNotHaveDuplicates();
    }

    private Mono<UnlockStatus> takeTurn(LockStore store, String owner, AtomicInteger holders, List<Long> tokens) {
        return store.tryLock(key, owner, LONG)
                .repeatWhenEmpty(misses -> misses.delayElements(Duration.ofMillis(1), Schedulers.parallel()))
                .doOnNext(token -> {
                    assertThat(holders.incrementAndGet()).as("holders").isOne();
                    tokens.add(token);
                })
                .then(store.renew(key, owner, LONG))
                .doOnNext(isRenewed -> {
                    assertThat(isRenewed).as("the renewal by the holder").isTrue();
                    holders.decrementAndGet();
                })
                .then(store.unlock(key, owner));
    }

    @Test
    final void one_of_many_contenders_gets_an_expired_lock() {
        result(first().tryLock(key, "dead", Duration.ofMillis(1)));

        List<Long> winners = result(Flux.range(0, 16)
                .flatMap(each -> stores.get(each % 2).tryLock(key, "owner-" + each, LONG))
                .collectList()
                .filter(tokens -> !tokens.isEmpty())
                .repeatWhenEmpty(misses -> misses));

        assertThat(winners).hasSize(1);
    }
}
