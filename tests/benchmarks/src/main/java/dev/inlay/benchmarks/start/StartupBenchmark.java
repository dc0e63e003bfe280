package dev.inlay.benchmarks.start;

import dev.inlay.benchmarks.rig.Attempt;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.start.Application.Start;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Measures what the starters add to the start of the web application of {@code tests/startup-applications}. */
public final class StartupBenchmark {

    private static final String SLIM = "start of an application, slim starter";
    private static final String COMPLETE = "start of an application, complete starter";
    private static final String EXTRACTED = "start of an application, slim starter, extracted, class archive";

    private static final String JOBS = "start of an application with jobs in PostgreSQL";
    private static final String JOBS_OF_LIBRARY =
            "start of an application with jobs in PostgreSQL, raw with db-scheduler";

    private StartupBenchmark() {}

    private record Lineup(String work, Map<Contender, Application> applications, int rounds) {

        boolean hasJobs() {
            return work.startsWith(JOBS);
        }
    }

    public static void run(Rig rig, Consumer<Row> rows) throws IOException {
        if (!rig.settings().includes(Contender.EMBEDDED)) {
            return;
        }
        List<Lineup> lineups = lineups(rig, rows);
        Starts<Application, Start> starts = new Starts<>(application -> application::start);
        // The first start creates the tables.
        applications(lineups.stream().filter(Lineup::hasJobs).toList(), 0).forEach(starts::rehearse);
        for (int round = 0; round < rig.settings().rounds(); round++) {
            applications(lineups, round).forEach(starts::measure);
        }
        for (Lineup lineup : lineups) {
            Map<Contender, Application> applications = lineup.applications();
            rows.accept(new Row(lineup.work(), "ms", starts.figures(applications, Start::millisToResponse)));
            if (lineup.work().equals(SLIM)) {
                rows.accept(new Row("", "ms until ready", starts.figures(applications, Start::millisToReadiness)));
                rows.accept(new Row("", "MiB", starts.figures(applications, Start::mebibytes)));
            } else if (lineup.hasJobs()) {
                rows.accept(new Row("", "CPU ms", starts.figures(applications, Start::cpuMillis)));
                rows.accept(new Row("", "threads", starts.figures(applications, Start::threads)));
                rows.accept(new Row("", "connections", starts.figures(applications, Start::connections)));
                rows.accept(new Row("", "lines of log", starts.figures(applications, Start::lines)));
            }
        }
    }

    private static List<Lineup> lineups(Rig rig, Consumer<Row> rows) throws IOException {
        Application plain = Application.built(rig, Contender.RAW, "plain");
        Map<Contender, Application> slim = built(rig, plain, "slim");
        int all = rig.settings().rounds();
        // A round takes half a minute, so the rows that are only for orientation get half of them.
        int half = (all + 1) / 2;
        List<Lineup> lineups = new ArrayList<>(
                List.of(new Lineup(SLIM, slim, all), new Lineup(COMPLETE, built(rig, plain, "complete"), half)));
        lineups.removeIf(lineup -> !rig.settings().includes(lineup.work()));
        if (rig.settings().includes(EXTRACTED)) {
            Attempt.of(EXTRACTED, () -> new Lineup(EXTRACTED, extracted(slim), half))
                    .ifPresentOrElse(lineups::add, () -> rows.accept(Row.failed(EXTRACTED)));
        }
        if (rig.settings().includes(JOBS, JOBS_OF_LIBRARY)) {
            Attempt.of(JOBS, () -> withJobs(rig)).ifPresentOrElse(lineups::addAll, () -> rows.accept(Row.failed(JOBS)));
        }
        return lineups;
    }

    private static List<Lineup> withJobs(Rig rig) throws IOException {
        Postgres postgres = rig.own(new Postgres());
        List<String> properties = new ArrayList<>(postgres.clusterProperties(postgres.newDatabase("start")));
        properties.add("--spring.application.name=shop");
        Application plain = Application.built(rig, Contender.RAW, "jdbc").with(List.copyOf(properties));
        Application inlay = Application.built(rig, Contender.EMBEDDED, "jobs").with(List.copyOf(properties));
        properties.add("--db-scheduler");
        int rounds = rig.settings().rounds();
        return List.of(
                new Lineup(JOBS, new EnumMap<>(Map.of(Contender.RAW, plain, Contender.EMBEDDED, inlay)), rounds),
                new Lineup(
                        JOBS_OF_LIBRARY,
                        new EnumMap<>(Map.of(Contender.RAW, plain.with(properties), Contender.EMBEDDED, inlay)),
                        rounds));
    }

    private static Map<Contender, Application> built(Rig rig, Application plain, String withStarter)
            throws IOException {
        Map<Contender, Application> applications = new EnumMap<>(Map.of(Contender.RAW, plain));
        for (Contender contender : List.of(Contender.EMBEDDED, Contender.EMBEDDED_BEFORE)) {
            if (rig.settings().includes(contender)) {
                applications.put(contender, Application.built(rig, contender, withStarter));
            }
        }
        return applications;
    }

    private static Map<Contender, Application> extracted(Map<Contender, Application> packaged) throws IOException {
        Map<Contender, Application> extracted = new EnumMap<>(Contender.class);
        for (Map.Entry<Contender, Application> application : packaged.entrySet()) {
            extracted.put(application.getKey(), application.getValue().extracted());
        }
        return extracted;
    }

    /** Rows with the same plain application share its starts. */
    private static List<Application> applications(List<Lineup> lineups, int round) {
        return lineups.stream()
                .filter(lineup -> round < lineup.rounds())
                .flatMap(lineup -> lineup.applications().values().stream())
                .distinct()
                .toList();
    }
}
