package dev.inlay.dashboard.internal.page;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.traffic.Edge;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.ApplicationViewer;
import dev.inlay.time.TimeSource;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OverviewPageTests {

    private static InstanceState calling(int number, int failures) {
        Instance instance = new Instance("", "app" + number, "" + number, Instant.EPOCH, "127.0.0.1", 0, 1, 1, null);
        Edge call = new Edge("app" + number, "app" + (number + 1), false, 1, 60, failures, 4.0);
        return new InstanceState(
                instance, InstanceState.Health.READY, true, null, List.of(call), List.of(), List.of(), List.of());
    }

    private static InstanceState silent(String appId, boolean hasOpenedPort) {
        Instance instance = new Instance("", appId, appId, Instant.EPOCH, "127.0.0.1", 0, 1, 1, null);
        return new InstanceState(
                instance, InstanceState.Health.SILENT, hasOpenedPort, null, List.of(), List.of(), List.of(), List.of());
    }

    @Test
    void aSlowStartIsNotCalledAHang() {
        assertThat(Problem.find(List.of(silent("slow", false), silent("stuck", true)), List.of(), TimeSource.system()))
                .extracting(Problem::title)
                .containsExactly("slow is still starting", "stuck does not answer");
    }

    /** The time for a page grows with its length: 200 applications in full take twenty times as long as this. */
    @Test
    void theOverviewOfManyApplicationsStaysShortAndBeginsWithWhatFails() {
        List<InstanceState> states = IntStream.range(0, 200)
                .mapToObj(number -> calling(number, number < 10 ? number : 0))
                .toList();
        TimeSource time = TimeSource.system();
        ApplicationViewer viewer = new ApplicationViewer("ann", true, false);

        OverviewPage.Model model = OverviewPage.model(states, WorkChecks.Result.NONE, viewer, time);

        assertThat(model.count()).isEqualTo(200);
        assertThat(model.problems()).hasSize(5).first().satisfies(problem -> assertThat(problem.title())
                .isEqualTo("Calls of app10 fail"));
        assertThat(model.moreProblems()).isEqualTo(4);
        assertThat(model.applications()).hasSize(20).first().satisfies(app -> assertThat(app.failures())
                .isPositive());
        Templates templates = new Templates(
                new ObjectMapper(), new Texts(ZoneOffset.UTC, TimeSource.system()), anyone -> Set.of("telemetry"));
        assertThat(templates.page("overview", model, new Access.Visit(viewer, ""), ""))
                .contains("all 200")
                .hasSizeLessThan(30_000);
    }
}
