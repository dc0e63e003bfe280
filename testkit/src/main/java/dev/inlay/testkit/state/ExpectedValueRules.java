package dev.inlay.testkit.state;

import static dev.inlay.testkit.state.StoreUnderTest.json;
import static dev.inlay.testkit.state.StoreUnderTest.write;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.inlay.state.Concurrency;
import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateFeature;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoredValue;
import dev.inlay.state.UnexpectedValueException;
import dev.inlay.testkit.internal.component.Calls;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Transactions can require values ({@link dev.inlay.state.StateStore#checksValues()}). */
interface ExpectedValueRules extends StateRules {

    String FENCE = "app||fence";
    String DATA = "app||data";
    int ROUNDS = 10;

    @Test
    default void aTransactionWithTheExpectedValuesIsExecuted() {
        underTest().requiresCheckedValues();
        underTest().set(FENCE, json("mine"));
        underTest().set("app||old", json("old"));
        transact(
                List.of(write(DATA, json(1)), new StoreDelete("app||old")),
                expected(FENCE, json("mine")),
                expected("app||none", null));
        underTest().assertHolds(DATA, json(1));
        underTest().assertAbsent("app||old");
        underTest().assertHolds(FENCE, json("mine"));
    }

    @Test
    default void aTransactionWithAnUnexpectedValueWritesNothing() {
        underTest().requiresCheckedValues();
        underTest().set(FENCE, json("present"));
        assertRejected(expected(FENCE, json("secret")));
        assertRejected(expected(FENCE, json("presen")));
        assertRejected(expected(FENCE, null));
        assertRejected(expected("app||none", json("secret")));
        underTest().assertHolds(FENCE, json("present"));
    }

    @Test
    default void expectedValuesAreThoseBeforeTheTransaction() {
        underTest().requiresCheckedValues();
        List<StoreOperation> replace =
                List.of(new StoreDelete(FENCE), write(FENCE, json("second")), write(DATA, json("second")));
        assertThat(failureOf(replace, expected(FENCE, json("second")))).isInstanceOf(UnexpectedValueException.class);
        transact(replace, expected(FENCE, null));
        underTest().assertHolds(FENCE, json("second"));
        assertThat(failureOf(replace, expected(FENCE, null))).isInstanceOf(UnexpectedValueException.class);
        transact(List.of(new StoreDelete(FENCE)), expected(FENCE, json("second")));
        underTest().assertAbsent(FENCE);
    }

    @Test
    default void valuesAreComparedByteForByte() {
        underTest().requiresCheckedValues();
        StateValue binary = StateValue.raw(new byte[] {0, -1, '\r', '\n', -128, 'a'});
        StateValue other = StateValue.raw(new byte[] {0, -1, '\r', '\n', -127, 'a'});
        StateValue empty = StateValue.raw(new byte[0]);
        underTest().set(FENCE, binary);
        underTest().set("app||empty", empty);
        transact(List.of(write(DATA, json(1))), expected(FENCE, binary), expected("app||empty", empty));
        assertRejected(expected(FENCE, other));
        assertRejected(expected(FENCE, empty));
        assertRejected(expected("app||none", empty));
        assertRejected(expected("app||empty", null));
    }

    @Test
    default void aTransactionWithoutOperationsChecksItsValues() {
        underTest().requiresCheckedValues();
        underTest().set(FENCE, json("present"));
        transact(List.of(), expected(FENCE, json("present")));
        assertThat(failureOf(List.of(), expected(FENCE, json("other")))).isInstanceOf(UnexpectedValueException.class);
    }

    @Test
    default void anUnexpectedValueIsReportedBeforeAWrongEtag() {
        underTest().requiresCheckedValues();
        underTest().requires(StateFeature.ETAG);
        underTest().set(DATA, json("present"));
        List<StoreOperation> refused = List.of(write(DATA, json("late"), (String) null, Concurrency.FIRST_WRITE));
        assertThat(failureOf(refused, expected(FENCE, json("mine")))).isInstanceOf(UnexpectedValueException.class);
    }

    @Test
    default void anExpiredValueIsNotPresent() {
        underTest().requiresCheckedValues();
        underTest().requires(StateFeature.TTL);
        Duration ttl = Duration.ofSeconds(1);
        underTest().apply(write(FENCE, json("mine"), ttl, Concurrency.UNSPECIFIED));
        underTest().letExpire(ttl);
        assertRejected(expected(FENCE, json("mine")));
        transact(List.of(write(DATA, json(1))), expected(FENCE, null));
        underTest().assertHolds(DATA, json(1));
    }

    @Test
    default void aStoreThatCannotCheckValuesRefusesTo() {
        underTest().requires(StateFeature.TRANSACTIONAL);
        assumeFalse(underTest().store().checksValues(), "skipped: the store checks values");
        transact(List.of(write(DATA, json(1))));
        underTest().assertHolds(DATA, json(1));
        assertThat(failureOf(List.of(write(DATA, json(2))), expected(DATA, json(1))))
                .isInstanceOf(UnsupportedOperationException.class);
        underTest().assertHolds(DATA, json(1));
    }

    @Test
    default void ofSeveralWritersThatExpectTheSameValueExactlyOneSucceeds() {
        underTest().requiresCheckedValues();
        StateValue present = null;
        for (int round = 0; round < ROUNDS; round++) {
            ExpectedValue expected = expected(FENCE, present);
            int first = round * 100;
            List<Outcome> outcomes = Outcome.ofParallel(writer -> underTest()
                    .store()
                    .transact(
                            List.of(write(FENCE, json(first + writer)), write(DATA, json(first + writer))),
                            List.of(expected)));
            List<Outcome> winners = outcomes.stream()
                    .filter(outcome -> outcome.failure() == null)
                    .toList();
            assertThat(winners).as("the winners of round %d", round).hasSize(1);
            assertOnlyRejections(outcomes);
            present = json(first + winners.get(0).writer());
            underTest().assertHolds(FENCE, present);
            underTest().assertHolds(DATA, present);
        }
    }

    @Test
    default void aWriterThatHasLostItsPlaceWritesNothingMore() {
        underTest().requiresCheckedValues();
        for (int round = 0; round < ROUNDS; round++) {
            underTest().set(FENCE, json("old"));
            underTest().set(DATA, json("none"));
            ExpectedValue old = expected(FENCE, json("old"));
            List<StoredValue> seen = new CopyOnWriteArrayList<>();
            Mono<Void> takeOver = underTest()
                    .store()
                    .transact(List.of(write(FENCE, json("new"))), List.of(old))
                    .then(Mono.defer(() -> underTest().store().get(new StoreGet(DATA))))
                    .doOnNext(seen::add)
                    .then();
            List<Outcome> outcomes = Outcome.ofParallel(writer -> writer == Outcome.WRITERS / 2
                    ? takeOver
                    : underTest().store().transact(List.of(write(DATA, json(writer))), List.of(old)));
            assertOnlyRejections(outcomes);
            underTest().assertHolds(DATA, seen.get(0).value());
        }
    }

    @Test
    default void afterALostReplyTheValueTellsWhetherTheTransactionWasExecuted() {
        underTest().requiresCheckedValues();
        Runnable cut = underTest().connectionCut();
        StateValue present = null;
        for (int round = 0; round < ROUNDS; round++) {
            StateValue next = json(round);
            Mono<Void> replace = underTest()
                    .store()
                    .transact(List.of(write(FENCE, next), write(DATA, next)), List.of(expected(FENCE, present)));
            Mono.when(replace.onErrorComplete(), Mono.fromRunnable(cut).subscribeOn(Schedulers.boundedElastic()))
                    .block(Calls.TIMEOUT);
            await("a definite reply").atMost(Calls.TIMEOUT).ignoreExceptions().until(() -> isSettled(replace));
            underTest().assertHolds(FENCE, next);
            underTest().assertHolds(DATA, next);
            present = next;
        }
    }

    /** Whether a repeated transaction is executed now, or rejected because it was executed before. */
    private static boolean isSettled(Mono<Void> transaction) {
        try {
            Calls.await(transaction);
            return true;
        } catch (UnexpectedValueException executedBefore) {
            return true;
        }
    }

    /** Requires this value after one that is present. */
    private void assertRejected(ExpectedValue unexpected) {
        underTest().set("app||kept", json("kept"));
        Throwable failure = failureOf(
                List.of(write("app||new", json(1)), new StoreDelete("app||kept")),
                expected("app||kept", json("kept")),
                unexpected);
        assertThat(failure)
                .isInstanceOfSatisfying(
                        UnexpectedValueException.class,
                        rejection -> assertThat(rejection.key()).isEqualTo(unexpected.key()))
                .hasMessageContaining(unexpected.key())
                .hasMessageNotContainingAny("present", "secret");
        underTest().assertAbsent("app||new");
        underTest().assertHolds("app||kept", json("kept"));
    }

    private static void assertOnlyRejections(List<Outcome> outcomes) {
        assertThat(outcomes)
                .filteredOn(outcome -> outcome.failure() != null)
                .allSatisfy(outcome -> assertThat(outcome.failure()).isInstanceOf(UnexpectedValueException.class));
    }

    private void transact(List<StoreOperation> operations, ExpectedValue... expected) {
        Calls.await(underTest().store().transact(operations, List.of(expected)));
    }

    private Throwable failureOf(List<StoreOperation> operations, ExpectedValue... expected) {
        return Calls.failureOf(underTest().store().transact(operations, List.of(expected)));
    }

    private static ExpectedValue expected(String key, @Nullable StateValue value) {
        return new ExpectedValue(key, value);
    }
}
