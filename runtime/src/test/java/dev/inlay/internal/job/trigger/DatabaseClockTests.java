package dev.inlay.internal.job.trigger;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import dev.inlay.internal.component.LogLines;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class DatabaseClockTests {

    private final VirtualTimeScheduler scheduler = VirtualTimeScheduler.create();
    private final TimeSource database = TimeSource.of(scheduler);
    private final LogLines log = new LogLines(DatabaseClock.class);
    private final Mono<Instant> promptAnswer = Mono.fromSupplier(database::now);
    private Mono<Instant> answer = promptAnswer;
    private Duration skew = Duration.ZERO;
    private final DatabaseClock clock =
            new DatabaseClock(database.withClock(() -> database.now().plus(skew)), Mono.defer(() -> answer), true);

    @AfterEach
    void closeLog() {
        log.close();
    }

    private Duration errorAfter(int seconds) {
        clock.start().subscribe();
        scheduler.advanceTimeBy(Duration.ofSeconds(seconds));
        return Duration.between(database.now(), clock.time().now());
    }

    @ParameterizedTest
    @CsvSource({"5, ahead of", "-5, behind"})
    void aWrongClockIsCorrectedAndReportedOnce(int minutes, String direction) {
        skew = Duration.ofMinutes(minutes);

        assertThat(errorAfter(0)).isZero();
        assertThat(errorAfter(65)).isZero();
        assertThat(log.at(Level.WARN)).singleElement().asString().contains("is 5m", direction, "NTP");
    }

    @Test
    void aClockThatAgreesIsUsedAsItIs() {
        skew = Duration.ofMillis(20);

        assertThat(errorAfter(65)).isEqualTo(skew);
        assertThat(log.at(Level.WARN)).isEmpty();
    }

    @Test
    void aJumpOfTheLocalClockHasNoEffectEvenBeforeTheNextReading() {
        assertThat(errorAfter(1)).isZero();
        for (int minutes : new int[] {5, 0, -5, 0}) {
            skew = Duration.ofMinutes(minutes);

            assertThat(errorAfter(0)).isZero();
            assertThat(errorAfter(10)).isZero();
        }
        assertThat(log.at(Level.WARN)).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 300})
    void slowAnswersAndAnOutageDoNotMoveTheTime(int seconds) {
        skew = Duration.ofSeconds(seconds);
        assertThat(errorAfter(0)).isZero();

        answer = promptAnswer.delayElement(Duration.ofSeconds(4), scheduler);
        assertThat(errorAfter(60)).isZero();
        answer = promptAnswer.delaySubscription(Duration.ofSeconds(4), scheduler);
        assertThat(errorAfter(60)).isZero();
        answer = Mono.error(new IllegalStateException("down"));
        assertThat(errorAfter(60)).isZero();

        assertThat(log.at(Level.WARN)).hasSize(seconds == 0 ? 0 : 1);
    }

    @Test
    void aSilentDatabaseDoesNotStopTheStartAndIsAskedAgainSoon() {
        skew = Duration.ofMinutes(5);
        answer = Mono.never();
        assertThat(errorAfter(5)).isEqualTo(skew);
        assertThat(clock.start().toFuture()).isCompleted();

        answer = promptAnswer;

        assertThat(errorAfter(1)).isZero();
    }

    @Test
    void theClockOfANewPrimaryIsFollowedUntilTheStop() {
        assertThat(errorAfter(0)).isZero();

        answer = promptAnswer.map(time -> time.minusSeconds(30));
        assertThat(errorAfter(10)).hasSeconds(-30);

        clock.stop();
        answer = promptAnswer;
        assertThat(errorAfter(60)).hasSeconds(-30);
    }

    @Test
    void virtualTimeIsLeftAlone() {
        assertThat(DatabaseClock.of(database, Mono.just(Instant.MAX)).time()).isSameAs(database);
    }
}
