package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.dashboard.internal.log.LogQuery;
import dev.inlay.dashboard.internal.log.OutputLine;
import dev.inlay.dashboard.internal.traffic.Edge;
import dev.inlay.dashboard.internal.viewer.Viewer;
import dev.inlay.time.TimeSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** All applications, who calls whom, and what is wrong. */
final class OverviewPage {

    private static final int LOG_LINES = 12;
    private static final int MAX_PROBLEMS = 5;
    private static final int MAX_APPLICATIONS = 20;

    private final Fleet fleet;
    private final TimeSource time;
    private final WorkCheckCache work;

    /**
     * The model.
     *
     * @param count the number of applications
     * @param perSecond the calls between applications and of components
     * @param problems the first problems
     * @param moreProblems how many others there are
     * @param applications the first applications
     */
    record Model(
            int count,
            double perSecond,
            long failures,
            List<Problem> problems,
            int moreProblems,
            Graph graph,
            List<ApplicationSummary> applications,
            List<OutputLine> log,
            List<String> unchecked,
            List<String> scopes) {}

    OverviewPage(Fleet fleet, WorkCheckCache work, TimeSource time) {
        this.work = work;
        this.fleet = fleet;
        this.time = time;
    }

    Mono<Model> model(Viewer viewer) {
        List<InstanceState> states = fleet.states(viewer::sees);
        List<String> apps = states.stream()
                .map(state -> state.instance().appId())
                .distinct()
                .toList();
        WorkChecks.Result rest = apps.size() <= MAX_APPLICATIONS
                ? WorkChecks.Result.NONE
                : WorkChecks.Result.notChecked("Only " + MAX_APPLICATIONS + " of " + apps.size()
                        + " applications are asked for their background work.");
        return Flux.fromIterable(first(apps, MAX_APPLICATIONS))
                .flatMapSequential(app -> work.get(viewer, app), MAX_APPLICATIONS)
                .reduce(rest, WorkChecks.Result::plus)
                // Reading the logs can block.
                .publishOn(Schedulers.boundedElastic())
                .map(found -> model(states, found, viewer, time));
    }

    static Model model(List<InstanceState> states, WorkChecks.Result work, Viewer viewer, TimeSource time) {
        List<Edge> calls = Traffic.merged(states);
        List<ApplicationSummary> applications = ApplicationSummary.of(states, calls);
        Map<String, String> notes = new LinkedHashMap<>();
        applications.forEach(
                app -> notes.put(app.id(), app.instances() == 1 ? "1 instance" : app.instances() + " instances"));
        List<Problem> problems = Problem.find(states, calls, time);
        return new Model(
                applications.size(),
                calls.stream().mapToDouble(Edge::perSecond).sum(),
                calls.stream().mapToLong(Edge::failures).sum(),
                Stream.concat(first(problems, MAX_PROBLEMS).stream(), work.problems().stream())
                        .toList(),
                Math.max(0, problems.size() - MAX_PROBLEMS),
                Graph.of(notes, calls),
                first(applications, MAX_APPLICATIONS),
                viewer.logs().find(new LogQuery("", false, "", null), LOG_LINES),
                work.unchecked(),
                work.scopes());
    }

    private static <T> List<T> first(List<T> all, int limit) {
        return all.subList(0, Math.min(limit, all.size()));
    }

    /** All applications. */
    record Applications(List<ApplicationSummary> applications) {}

    Applications applications(Viewer viewer) {
        List<InstanceState> states = fleet.states(viewer::sees);
        return new Applications(ApplicationSummary.of(states, Traffic.merged(states)));
    }
}
