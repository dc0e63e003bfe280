package dev.inlay.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class SessionsTests {

    private static final Duration FIRST = Duration.ofSeconds(1);
    private static final Duration MAX = Duration.ofSeconds(8);

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final TimeSource time = TimeSource.of(clock);
    private final List<Long> starts = new ArrayList<>();

    private Disposable open(Mono<Void> session) {
        Mono<Void> recorded = Mono.defer(() -> {
            starts.add(time.now().toEpochMilli());
            return session;
        });
        return Sessions.keepOpen(recorded, FIRST, MAX, time).subscribe();
    }

    private List<Long> pauses() {
        List<Long> pauses = new ArrayList<>();
        for (int i = 1; i < starts.size(); i++) {
            pauses.add(starts.get(i) - starts.get(i - 1));
        }
        return pauses;
    }

    @Test
    void thePauseDoublesWhileSessionsFailAndHasALimit() {
        open(Mono.error(new IllegalStateException("refused")));
        clock.advanceTimeBy(Duration.ofMinutes(2));

        assertThat(pauses().get(0)).isBetween(500L, 1000L);
        assertThat(pauses().get(1)).isBetween(1000L, 2000L);
        assertThat(pauses().get(2)).isBetween(2000L, 4000L);
        assertThat(pauses().subList(3, pauses().size()))
                .allSatisfy(pause -> assertThat(pause).isBetween(4000L, 8000L));
    }

    @Test
    void afterALongSessionThePauseIsShortAgain() {
        open(Mono.delay(Duration.ofSeconds(20), clock).then());
        clock.advanceTimeBy(Duration.ofMinutes(5));

        assertThat(pauses())
                .hasSizeGreaterThan(10)
                .allSatisfy(pause -> assertThat(pause).isBetween(20_500L, 21_000L));
    }

    @Test
    void cancellingEndsTheSession() {
        boolean[] cancelled = new boolean[1];
        Disposable sessions = open(Mono.<Void>never().doOnCancel(() -> cancelled[0] = true));

        sessions.dispose();
        clock.advanceTimeBy(Duration.ofMinutes(1));

        assertThat(cancelled[0]).isTrue();
        assertThat(starts).hasSize(1);
    }
}
