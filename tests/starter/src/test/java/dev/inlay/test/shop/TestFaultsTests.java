package dev.inlay.test.shop;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.error.InlayException;
import dev.inlay.job.JobOptions;
import dev.inlay.pubsub.PublishOptions;
import dev.inlay.state.BlockingStateClient;
import dev.inlay.state.StateStoreUnavailableException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import reactor.test.StepVerifier;

@ShopTest
class TestFaultsTests extends ShopFixture {

    @Test
    void aStoreFailsAndRecoversWithItsData() {
        basket.add();

        faults.fail("statestore");
        assertThatThrownBy(() -> state.blocking().get("catalog", String.class))
                .isInstanceOf(StateStoreUnavailableException.class)
                .hasMessageContaining("the test has made 'statestore' unavailable");
        assertThatThrownBy(basket::add).hasMessageContaining("unavailable");

        faults.recover("statestore");
        assertThat(state.blocking().get("catalog", String.class)).contains("tea");
        assertThat(basket.add()).isEqualTo(2);
    }

    @Test
    void aReminderIsRetriedUntilTheStoreIsBack() {
        basket.add();
        basket.remindIn(30);
        faults.fail("statestore");
        time.advance(ofMinutes(31));

        faults.recover("statestore");
        time.advance(ofMinutes(1));

        assertThat(basket.add()).isEqualTo(1);
    }

    @Test
    void timePassesForTheRetriesOfACallThatTheTestBlocksFor() {
        faults.failNext("patient", 2);

        state.blocking().store("patient").save("order", "tea");

        assertThat(time.now()).isEqualTo(Shop.START.plusSeconds(20));
    }

    @Test
    void soItDoesForRetriesWithinAnActor() {
        faults.failNext("patient", 3);
        script.blocking = () -> state.blocking().store("patient").get("order", String.class);

        basket.run();

        assertThat(time.now()).isEqualTo(Shop.START.plusSeconds(30));
    }

    @Test
    void aCallThatTheTestDoesNotBlockForWaitsForTheTime() {
        faults.fail("patient");
        CompletableFuture<Void> saved =
                state.store("patient").save("order", "tea").toFuture();
        for (int i = 0; i < 50; i++) {
            basket.add();
        }
        for (int i = 0; i < 190; i++) {
            time.advance(Duration.ofMillis(100));
        }
        faults.recover("patient");
        time.awaitIdle();
        assertThat(saved).isNotDone();

        time.advance(ofSeconds(1));

        assertThat(saved).isCompleted();
    }

    @Test
    void aStepVerifierAdvancesTheTimeInAStep() {
        faults.failNext("patient", 1);

        StepVerifier.create(state.store("patient").save("order", "tea"))
                .then(() -> time.advance(ofSeconds(10)))
                .verifyComplete();
    }

    @Test
    void retriesWithoutEndDoNotHangTheTest() {
        faults.fail("stubborn");

        assertThatThrownBy(() -> state.blocking().store("stubborn").save("order", "tea"))
                .hasMessageContaining("still waits for retries after 1h");
    }

    @Test
    void methodsThatWaitForARetryLetTheTimePass() {
        faults.fail("patient");
        script.blocking = () -> state.blocking().store("patient").get("order", String.class);
        script.reactive = state.store("patient").get("order", String.class);
        jobs.blocking().schedule("blocking", JobOptions.after(ofSeconds(1)));
        jobs.blocking().schedule("reactive", JobOptions.after(ofSeconds(2)));

        time.advance(ofSeconds(15));
        assertThat(script.journal()).isEmpty();
        faults.recover("patient");
        time.advance(ofSeconds(15));

        assertThat(script.journal()).containsExactly("blocking 21S", "reactive 22S");
    }

    @Test
    void aReminderWaitsForTheTurnOfACallThatWaitsForARetry() {
        basket.remindIn(1);
        faults.failNext("stubborn", 1);
        script.blocking = () -> state.blocking().store("stubborn").get("order", String.class);

        basket.run();
        time.awaitIdle();

        assertThat(script.journal()).containsExactly("reminder 10M", "expired 10M");
    }

    @Test
    void aCircuitBreakerClosesWhenItsTimeIsOver() {
        BlockingStateClient guarded = state.blocking().store("guarded");
        faults.failNext("guarded", 2);
        assertThatThrownBy(() -> guarded.delete("order")).hasMessageContaining("unavailable");
        assertThatThrownBy(() -> guarded.delete("order")).hasMessageContaining("unavailable");
        assertThatThrownBy(() -> guarded.delete("order")).hasMessageContaining("circuit breaker");

        time.advance(ofSeconds(31));

        assertThat(guarded.get("order", String.class)).isEmpty();
    }

    @Test
    void aBrokerThatFailsNeitherTakesNorDeliversEvents() {
        script.rejected = "tea";
        publisher.blocking().publish("pubsub", "orders", "tea");
        time.awaitIdle();
        script.rejected = "";

        faults.fail("pubsub");
        assertThatThrownBy(() -> publisher.blocking().publish("pubsub", "orders", "milk"))
                .isInstanceOf(InlayException.class)
                .hasMessageContaining("unavailable");
        time.advance(ofMinutes(5));
        faults.recover("pubsub");
        time.awaitIdle();

        assertThat(script.journal()).containsExactly("tea 0S", "tea 5M");
        assertThat(events.published("pubsub", "orders", String.class)).containsExactly("tea");
    }

    @Test
    void aFailedEventIsRedeliveredAndHoldsUpOnlyItsKey() {
        script.rejected = "tea";
        PublishOptions sameCustomer = PublishOptions.DEFAULT.withKey("42");
        publisher.blocking().publish("pubsub", "orders", "tea", sameCustomer);
        publisher.blocking().publish("pubsub", "orders", "sugar", sameCustomer);
        publisher.blocking().publish("pubsub", "orders", "milk");

        time.advance(ofSeconds(3));
        script.rejected = "";
        time.advance(ofDays(1));

        assertThat(script.journal()).containsExactly("tea 0S", "milk 0S", "tea 1S", "tea 3S", "tea 7S", "sugar 7S");
    }

    @Test
    void anEventIsRetriedByItsPolicyAndThenADeadLetter() {
        script.rejected = "tea";
        publisher.blocking().publish("retrying", "orders", "tea");

        time.advance(Duration.ofHours(1));

        assertThat(script.journal()).containsExactly("tea 0S", "tea 10S", "tea 20S", "tea 30S");
        assertThat(events.published("retrying", "rejected", String.class)).containsExactly("tea");
    }

    @Test
    void aWrongNameIsRejectedWithTheRightOnes() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> faults.fail("store"))
                .withMessageContaining(
                        "guarded, imported, keys, lockstore, patient, pubsub, retrying, settings, statestore, stubborn");
    }
}
