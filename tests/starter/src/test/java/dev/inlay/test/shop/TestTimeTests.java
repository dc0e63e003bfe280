package dev.inlay.test.shop;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.invoke.InvokeClient;
import dev.inlay.job.JobOptions;
import dev.inlay.scheduler.FailurePolicy;
import dev.inlay.state.StateOptions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import reactor.core.publisher.Mono;

@ShopTest
class TestTimeTests extends ShopFixture {

    @Test
    void allThatIsDueHappensInOrderAndAtItsTime() {
        basket.remindIn(30);
        basket.tickEvery(20);
        jobs.blocking().schedule("blocking", JobOptions.after(ofMinutes(25)));
        jobs.blocking().schedule("reactive", JobOptions.every(ofMinutes(21)));

        time.advance(ofMinutes(42));

        assertThat(script.journal())
                .containsExactly(
                        "timer 20M",
                        "reactive 21M",
                        "blocking 25M",
                        "reminder 30M",
                        "expired 30M",
                        "timer 40M",
                        "reactive 42M");
    }

    @Test
    void nothingHappensEarly() {
        basket.remindIn(30);
        state.blocking().save("code", "4711", StateOptions.expiringAfter(ofMinutes(30)));

        time.advance(ofMinutes(30).minusMillis(1));
        assertThat(script.journal()).isEmpty();
        assertThat(state.blocking().get("code", String.class)).isPresent();

        time.advance(ofMillis(1));
        assertThat(script.journal()).containsExactly("reminder 30M", "expired 30M");
        assertThat(state.blocking().get("code", String.class)).isEmpty();
    }

    @Test
    void anIdleActorIsDeactivatedAndKeepsItsState() {
        basket.add();

        time.advance(ofDays(7));

        assertThat(script.journal()).containsExactly("deactivated 1H");
        assertThat(basket.add()).isEqualTo(2);
    }

    @Test
    void everyTriggerOfALongSpanHappens() {
        jobs.blocking().schedule("blocking", JobOptions.every(ofHours(1)));

        time.advance(ofDays(7));

        assertThat(script.journal()).hasSize(7 * 24).endsWith("blocking 168H");
    }

    @Test
    void aDeclaredJobFollowsTheCalendarOverYears() {
        time.advanceTo(Instant.parse("2040-01-01T00:00:00Z"));

        assertThat(script.journal())
                .filteredOn(entry -> entry.startsWith("invoices"))
                .hasSize(120);
    }

    @Test
    void aJobThatIsDueAtTheEndRunsTheJobThatItSchedulesForNow() {
        script.blocking = () -> jobs.blocking().scheduleIfAbsent("reactive", JobOptions.after(Duration.ZERO), null);
        jobs.blocking().schedule("blocking", JobOptions.after(ofMinutes(1)));

        time.advance(ofMinutes(1));

        assertThat(script.journal()).containsExactlyInAnyOrder("blocking 1M", "reactive 1M");
    }

    @Test
    void timeStandsStillWhileMethodsWaitForOtherThreads() {
        script.blocking = () -> elsewhere().join();
        script.reactive = Mono.fromFuture(TestTimeTests::elsewhere);
        jobs.blocking().schedule("blocking", JobOptions.after(ofMinutes(1)));
        jobs.blocking().schedule("reactive", JobOptions.after(ofMinutes(2)));

        time.advance(ofMinutes(3));

        assertThat(script.journal()).containsExactly("blocking 1M", "reactive 2M");
    }

    /** As the response of a server, of which the runtime knows nothing. */
    private static CompletableFuture<String> elsewhere() {
        return new CompletableFuture<String>().completeOnTimeout("", 30, TimeUnit.MILLISECONDS);
    }

    @Test
    void aJobIsRetriedByItsFailurePolicy() {
        script.blocking = () -> {
            script.note("attempt");
            throw new IllegalStateException("not yet");
        };
        jobs.blocking()
                .schedule(
                        "blocking",
                        JobOptions.after(ofHours(1)).withFailurePolicy(new FailurePolicy.Constant(ofMinutes(5), 2)));

        time.advance(ofDays(1));

        assertThat(script.journal()).containsExactly("attempt 1H", "attempt 1H5M", "attempt 1H10M");
    }

    @Test
    void aBatchOfEventsIsDeliveredWhenItsWaitIsOver() {
        publisher.blocking().publish("pubsub", "visits", "a");
        publisher.blocking().publish("pubsub", "visits", "b");
        time.advance(ofSeconds(2));

        events.deliver("pubsub", "visits", "c");

        assertThat(script.journal()).containsExactly("[a, b] 2S", "[c] 4S");
    }

    @Test
    void theClockOfTheApplicationHasTheVirtualTimeInItsOwnZone(@Autowired Clock clock) {
        time.advanceTo(Instant.parse("2030-01-09T12:00:00Z"));

        assertThat(LocalDateTime.now(clock)).isEqualTo("2030-01-09T13:00:00");
        assertThat(time.clock().instant()).isEqualTo(time.now());
    }

    @Test
    void aMethodThatDoesNotReturnIsNamedWithItsStack() throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(1);
        CompletableFuture<String> never = new CompletableFuture<>();
        script.blocking = () -> {
            begun.countDown();
            return never.join();
        };
        jobs.blocking().schedule("blocking", JobOptions.after(Duration.ZERO));
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        time.setTimeout(ofMillis(20));
        try {
            assertThatIllegalStateException()
                    .isThrownBy(() -> time.advance(ofDays(1)))
                    .withMessageContainingAll("still busy at 2030-01-07T08:00:00Z", "the job 'blocking'")
                    .satisfies(error -> assertThat(error.getSuppressed())
                            .anySatisfy(thread -> assertThat(thread).hasStackTraceContaining("Shop$Script.blocking")));
        } finally {
            time.setTimeout(ofMinutes(1));
            never.complete("");
        }
    }

    @Test
    void aCallOfAnotherApplicationFailsAsWithoutVirtualTime(@Autowired InvokeClient invoke) {
        assertThatThrownBy(() -> invoke.blocking().get("shipping", "/parcels", String.class))
                .hasMessageContaining("shipping")
                .hasMessageNotContaining("real time");
    }

    @Test
    void aMethodOfTheApplicationCannotAdvanceTheTime() {
        script.blocking = () -> {
            time.advance(ofDays(1));
            return "";
        };

        assertThatThrownBy(basket::run).hasMessageContaining("advance it in the test method");
    }

    @Test
    void timeGoesNeitherBackNorBeyondItsEnd() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> time.advanceTo(Instant.EPOCH))
                .withMessageContaining("startTime");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> time.advanceTo(Instant.MAX))
                .withMessageContaining("200 years");
        assertThat(time.now()).isEqualTo(Shop.START);
    }
}
