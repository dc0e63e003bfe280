package dev.inlay.testkit.state;

import static dev.inlay.testkit.state.StoreUnderTest.json;
import static dev.inlay.testkit.state.StoreUnderTest.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.state.Concurrency;
import dev.inlay.state.EtagMismatchException;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateStore;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoredValue;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.internal.component.Calls;
import dev.inlay.testkit.internal.component.FailoverCheck;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.util.retry.Retry;

/** Several writers at the same time, and connections that break during a transaction. */
interface ConcurrencyRules extends StateRules {

    @Test
    default void exactly_one_of_several_first_writes_succeeds() {
        underTest().requires(StateFeature.ETAG);
        for (int round = 0; round < 10; round++) {
            String key = "app||race-" + round;
            List<Outcome> outcomes = Outcome.ofParallel(writer ->
                    underTest().store().set(write(key, json(writer), (String) null, Concurrency.FIRST_WRITE)));
            List<Outcome> winners = outcomes.stream()
                    .filter(outcome -> outcome.failure() == null)
                    .toList();
            assertThat(winners).as("the winners of round %d", round).hasSize(1);
            assertThat(outcomes)
                    .filteredOn(outcome -> outcome.failure() != null)
                    .allSatisfy(outcome -> assertThat(outcome.failure()).isInstanceOf(EtagMismatchException.class));
            underTest().assertHolds(key, json(winners.get(0).writer()));
        }
    }

    @Test
    default void exactly_one_of_several_writes_with_the_same_etag_succeeds() {
        underTest().requires(StateFeature.ETAG);
        underTest().set("app||race", json("start"));
        String etag = underTest().etagOf("app||race");
        List<Outcome> outcomes = Outcome.ofParallel(
                writer -> underTest().store().set(write("app||race", json(writer), etag, Concurrency.FIRST_WRITE)));
        assertThat(outcomes).filteredOn(outcome -> outcome.failure() == null).hasSize(1);
        assertThat(outcomes)
                .filteredOn(outcome -> outcome.failure() != null)
                .allSatisfy(outcome -> assertThat(outcome.failure()).isInstanceOf(EtagMismatchException.class));
    }

    @Test
    default void increments_that_are_retried_after_a_mismatch_are_never_lost() {
        underTest().requires(StateFeature.ETAG);
        underTest().set("app||counter", json(0));
        // In rounds, each with its own timeout, because the writers collide thousands of times and an emulator is slow.
        int rounds = 5;
        int each = 2;
        for (int round = 0; round < rounds; round++) {
            List<Outcome> outcomes = Outcome.ofParallel(
                    writer -> increment("app||counter").repeat(each - 1).then());
            assertThat(outcomes).extracting(Outcome::failure).containsOnlyNulls();
        }
        underTest().assertHolds("app||counter", json(Outcome.WRITERS * rounds * each));
    }

    @Test
    default void transactions_at_the_same_time_do_not_mix() {
        underTest().requires(StateFeature.TRANSACTIONAL);
        List<Outcome> outcomes =
                Outcome.ofParallel(writer -> underTest().store().transact(sameValueEverywhere(writer)));
        assertThat(outcomes).extracting(Outcome::failure).containsOnlyNulls();
        assertThat(valuesOf(underTest().store())).hasSize(1);
    }

    @Test
    default void a_transaction_is_all_or_nothing_when_the_connection_breaks() throws Exception {
        underTest().requires(StateFeature.TRANSACTIONAL);
        Runnable cut = underTest().connectionCut();
        StateStore witness = underTest().secondClient();
        underTest().store().transact(sameValueEverywhere(0)).block(Calls.TIMEOUT);
        for (int round = 1; round <= 10; round++) {
            int first = round * 100;
            Mono<Void> writes = Flux.range(first, 50)
                    .flatMap(
                            value -> underTest()
                                    .store()
                                    .transact(sameValueEverywhere(value))
                                    // Which of them the cut hits is chance; it only must not hit half of one.
                                    .onErrorComplete(),
                            8)
                    .then();
            Mono.when(writes, Mono.fromRunnable(cut).subscribeOn(Schedulers.boundedElastic()))
                    .block(Calls.TIMEOUT);
            assertThat(valuesOf(witness)).as("the values after cut %d", round).hasSize(1);
        }
        underTest().awaitUsable(write("app||after", json("back")));
        underTest().assertHolds("app||after", json("back"));
    }

    @Test
    default void a_store_is_unhealthy_on_a_read_only_server_and_follows_the_failover() throws Exception {
        Failover failover = underTest().plannedFailover();
        StateStore store = underTest().store();
        underTest().set("app||before", json("kept"));

        FailoverCheck.run(failover, store, Mono.defer(() -> store.set(write("app||after", json("back")))));

        underTest().assertHolds("app||before", json("kept"));
        underTest().assertHolds("app||after", json("back"));
    }

    private Mono<Void> increment(String key) {
        return underTest()
                .store()
                .get(new StoreGet(key))
                .flatMap(stored -> underTest()
                        .store()
                        .set(write(
                                key,
                                json(number(stored) + 1),
                                Objects.requireNonNull(stored.etag()),
                                Concurrency.FIRST_WRITE)))
                .retryWhen(Retry.indefinitely().filter(EtagMismatchException.class::isInstance));
    }

    /** Writes one value to the same five keys. */
    private static List<StoreOperation> sameValueEverywhere(int value) {
        return IntStream.range(0, 5)
                .<StoreOperation>mapToObj(i -> write("app||together-" + i, json(value)))
                .toList();
    }

    /** The different values that these five keys have. There must be one at any time. */
    private static List<Integer> valuesOf(StateStore store) {
        return Flux.range(0, 5)
                .flatMap(i -> store.get(new StoreGet("app||together-" + i)))
                .map(ConcurrencyRules::number)
                .distinct()
                .collectList()
                .blockOptional(Calls.TIMEOUT)
                .orElseThrow();
    }

    private static int number(StoredValue stored) {
        return Integer.parseInt(new String(stored.value().bytes(), StandardCharsets.UTF_8));
    }
}
