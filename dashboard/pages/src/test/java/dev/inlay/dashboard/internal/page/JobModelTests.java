package dev.inlay.dashboard.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.dashboard.internal.viewer.ApplicationViewer;
import dev.inlay.dashboard.internal.viewer.Viewer;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

class JobModelTests {

    private static String cause(String reason) {
        return new FailedTriggerList.Trigger("1", "mail", "", Instant.EPOCH, 1, reason, null, "").cause();
    }

    private static JobApi.Run run(String state, int second) {
        return new JobApi.Run(
                "1", "mail", "mail", state, 1, Instant.EPOCH, Instant.EPOCH, second * 1000L, "", null, null, null);
    }

    @Test
    void failuresThatDifferOnlyInValuesHaveOneCause() {
        assertThat(cause("S3Exception: can't send 'a b' to ann@example.com, order 17 $"))
                .isEqualTo("S3Exception: can't send … to …, order … $");
        assertThat(cause("order 7 has got status 503")).isEqualTo("order … has got status 503");
        assertThat(cause("")).isNotEmpty();
    }

    @Test
    void theChartCountsEachEndedRunOnceAlsoIfTheClockIsBehind() {
        RunChart chart = RunChart.of(
                List.of(run("RUNNING", 0), run("FAILED", 1), run("SUCCEEDED", 9), run("LOST", 61)), Instant.EPOCH);

        assertThat(chart.bars()).extracting(RunChart.Bar::runs).containsExactly(2, 0, 0, 0, 0, 0, 1);
        assertThat(chart.bars()).extracting(RunChart.Bar::failed).containsExactly(1, 0, 0, 0, 0, 0, 1);
        assertThat(RunChart.of(List.of(), Instant.EPOCH)).isNull();
    }

    @Test
    void aTimeHasItsZoneAndAnotherYear() {
        Texts texts = new Texts(ZoneId.of("Europe/Berlin"), TimeSource.of(VirtualTimeScheduler.create()));

        assertThat(texts.day("1970-02-01T00:00:00Z")).isEqualTo("Sun 1 Feb 01:00:00 CET");
        assertThat(texts.day("2026-07-01T00:00:00Z")).isEqualTo("Wed 1 Jul 2026 02:00:00 CEST");
    }

    @Test
    void aPeriodHasNoEmptyUnitsAtItsEnd() {
        Texts texts = new Texts(ZoneId.of("UTC"), TimeSource.system());

        assertThat(List.of("@every 168h0m0s", "@every 1h30m0s", "@every 1m10s", "@every 10s"))
                .map(texts::schedule)
                .containsExactly("@every 168h", "@every 1h30m", "@every 1m10s", "@every 10s");
    }

    @Test
    void checksAreSharedOnlyByOneViewerAndASlowOneDelaysNoPage() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        TimeSource time = TimeSource.of(clock);
        List<Viewer> asked = new ArrayList<>();
        List<WorkChecks.Result> shown = new ArrayList<>();
        WorkCheckCache cache = new WorkCheckCache(
                (viewer, app) -> {
                    asked.add(viewer);
                    return Mono.delay(Duration.ofSeconds(3), clock).thenReturn(WorkChecks.Result.NONE);
                },
                time);
        Viewer one = new ApplicationViewer("one", true, false);
        Viewer other = new ApplicationViewer("other", true, false);

        for (Viewer viewer : List.of(one, one, other, one)) {
            cache.get(viewer, "shop").subscribe(shown::add);
            clock.advanceTimeBy(Duration.ofSeconds(4));
        }

        assertThat(asked).containsExactly(one, other, one);
        assertThat(shown).extracting(result -> result.unchecked().size()).containsExactly(1, 0, 1, 0);
    }
}
