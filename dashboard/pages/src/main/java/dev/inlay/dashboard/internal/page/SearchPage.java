package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.log.LogQuery;
import dev.inlay.dashboard.internal.log.OutputLine;
import dev.inlay.dashboard.internal.trace.SpanQuery;
import dev.inlay.dashboard.internal.trace.TraceStore;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.util.List;
import java.util.Locale;

/** Everything that contains a text: applications, traces and log lines. */
final class SearchPage {

    private static final int MAX_TRACES = 20;
    private static final int MAX_LINES = 100;

    private final Fleet fleet;
    private final TraceStore traces;

    /** What was found; all lists are empty without a text. */
    record Model(
            String text,
            List<ApplicationSummary> applications,
            List<TracePages.Summary> traces,
            List<OutputLine> lines) {}

    SearchPage(Fleet fleet, TraceStore traces) {
        this.fleet = fleet;
        this.traces = traces;
    }

    Model model(PageParameters parameters) {
        Viewer viewer = parameters.viewer();
        String text = parameters.text("text");
        if (text.isEmpty()) {
            return new Model(text, List.of(), List.of(), List.of());
        }
        List<InstanceState> states = fleet.states(viewer::sees);
        String lowerCase = text.toLowerCase(Locale.ROOT);
        return new Model(
                text,
                ApplicationSummary.of(states, Traffic.merged(states)).stream()
                        .filter(app -> app.id().toLowerCase(Locale.ROOT).contains(lowerCase))
                        .toList(),
                traces.find(new SpanQuery("", text, 0, false), MAX_TRACES, viewer::sees).stream()
                        .map(TracePages.Summary::of)
                        .toList(),
                viewer.logs().find(new LogQuery("", false, text, null), MAX_LINES));
    }
}
