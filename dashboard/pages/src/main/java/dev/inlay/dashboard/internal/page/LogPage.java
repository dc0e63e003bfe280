package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.log.LogQuery;
import dev.inlay.dashboard.internal.log.OutputLine;
import java.util.List;

/** The output of all applications. */
final class LogPage {

    private static final int MAX_LINES = 500;

    private final Fleet fleet;

    /** The lines, with the search. */
    record Model(String app, String text, boolean warnings, List<String> apps, List<OutputLine> lines) {}

    LogPage(Fleet fleet) {
        this.fleet = fleet;
    }

    Model model(PageParameters parameters) {
        String app = parameters.text("app");
        String text = parameters.text("text");
        boolean isOnlyWarnings = parameters.isSet("warnings");
        return new Model(
                app,
                text,
                isOnlyWarnings,
                fleet.states(parameters.viewer()::sees).stream()
                        .map(state -> state.instance().appId())
                        .distinct()
                        .toList(),
                parameters.viewer().logs().find(new LogQuery(app, isOnlyWarnings, text, null), MAX_LINES));
    }
}
