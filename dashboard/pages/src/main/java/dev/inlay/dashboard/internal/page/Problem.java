package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.traffic.Edge;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Something that needs attention.
 *
 * @param title what is wrong
 * @param text what is known about it, and what to do
 * @param link the page with details
 */
record Problem(String title, String text, String link) {

    /** A start takes less time than this. */
    private static final Duration START = Duration.ofSeconds(30);

    /** Finds what is wrong with the applications and their calls. */
    static List<Problem> find(List<InstanceState> states, List<Edge> calls, TimeSource time) {
        List<Problem> problems = new ArrayList<>();
        states.forEach(state -> addInstance(state, time.now(), problems));
        calls.stream()
                .filter(call -> call.failures() > 0)
                .sorted(Comparator.comparing(call -> -call.failures()))
                .map(Problem::ofCalls)
                .forEach(problems::add);
        return problems;
    }

    private static void addInstance(InstanceState state, Instant now, List<Problem> problems) {
        String app = state.instance().appId();
        boolean isStarting = state.instance().started().plus(START).isAfter(now);
        switch (state.health()) {
            case READY -> {}
            case NOT_READY -> {
                if (!isStarting) {
                    problems.add(new Problem(
                            app + " is not ready", "Its log says what it waits for.", Links.to("/logs", "app", app)));
                }
            }
            case SILENT -> {
                if (!isStarting && state.instance().httpPort() > 0) {
                    problems.add(ofSilence(state));
                }
            }
        }
    }

    private static Problem ofSilence(InstanceState state) {
        String app = state.instance().appId();
        int port = state.instance().httpPort();
        String log = Links.to("/logs", "app", app);
        return state.hasOpenedPort()
                ? new Problem(
                        app + " does not answer",
                        "It has opened port " + port
                                + ", but nothing answers there now. The application hangs or is stopping.",
                        log)
                : new Problem(
                        app + " is still starting",
                        "It has not opened port " + port
                                + " yet. If its log says that it has started, it has no API: see"
                                + " inlay.api.enabled.",
                        log);
    }

    private static Problem ofCalls(Edge call) {
        if (call.isDelivery()) {
            return new Problem(
                    call.from() + " fails to handle " + call.to(),
                    call.failures() + " of " + call.calls() + " events of this binding in the last minute",
                    Links.to("/applications/" + Links.encode(call.from())));
        }
        return new Problem(
                (call.isToComponent() ? call.to() + " fails" : "Calls of " + call.to() + " fail"),
                call.failures() + " of " + call.calls() + " calls by " + call.from() + " in the last minute",
                Links.to("/traces", "app", call.from(), "failed", "true"));
    }
}
