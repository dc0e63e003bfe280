package dev.inlay.benchmarks.growth;

import dev.inlay.benchmarks.rig.Attempt;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Figure;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.benchmarks.workflow.WorkflowDeployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares the sidecars at two sizes of each work. A time per item that rises with the size shows a cost that is not linear. */
public final class GrowthBenchmark {

    private static final String TIME = "µs each";
    private static final Label MEMORY = new Label("", "MiB");

    private static final List<Scenario> SCENARIOS = List.of(
            new Scenario(Connections::new, 500, new Label("%s connections, two reads on each", TIME), MEMORY),
            new Scenario(
                    IdleActors::new,
                    5000,
                    new Label("%s actors, first call", TIME),
                    MEMORY,
                    new Label("calls of a fifth as many while the host of %s idle actors leaves", TIME)),
            new Scenario(
                    Reminders::new,
                    500,
                    new Label("%s reminders, created", TIME),
                    new Label("%s reminders, due at once", TIME),
                    MEMORY),
            new Scenario(Subscriptions::new, 100, new Label("%s subscriptions on Redis, first event", TIME), MEMORY),
            new Scenario(Backlog::new, 2000, new Label("backlog of %s events on Redis", TIME), MEMORY),
            new Scenario(
                    BulkRequests::new,
                    1000,
                    new Label("bulk save of %s keys on Redis", TIME),
                    new Label("bulk get of %s keys on Redis", TIME),
                    new Label("bulk publish of %s events on Redis", TIME),
                    MEMORY),
            new Scenario(
                    Workflows::start,
                    Map.of(WorkflowDeployment.FAST_MODE, Workflows::startFast),
                    100,
                    List.of(
                            new Label("workflow of %s activities in sequence", TIME),
                            new Label("workflow of %s concurrent activities", TIME),
                            new Label("%s sleeping workflows, started and woken", TIME))));

    private GrowthBenchmark() {}

    /** @param work has {@code %s} for the two sizes */
    private record Label(String work, String unit) {}

    private interface Start {
        Trial start(Rig rig, Path sidecar) throws IOException;
    }

    /** @param sidecarModes other ways to start Inlay's sidecar, by name; each gets rows of its own, which repeat daprd's figures */
    private record Scenario(Start programs, Map<String, Start> sidecarModes, int usualSize, List<Label> labels) {

        Scenario(Start programs, int usualSize, Label... labels) {
            this(programs, Map.of(), usualSize, List.of(labels));
        }

        String work(Label label) {
            return label.work().formatted(String.format(Locale.ROOT, "%,d → %,d", usualSize, 10 * usualSize));
        }

        List<Figure> attempt(Settings settings, Start start, Contender contender) {
            return Attempt.of(
                            "'" + work(labels.get(0)) + "' of " + contender.label(),
                            () -> measure(settings, start, contender))
                    .orElse(Collections.nCopies(labels.size(), Figure.FAILED));
        }

        private List<Figure> measure(Settings settings, Start start, Contender contender) throws IOException {
            try (Rig rig = new Rig(settings, contender)) {
                Trial trial = start.start(rig, settings.program(contender));
                trial.warmUp(usualSize);
                List<Double> usual = trial.run(usualSize);
                List<Double> tenfold = trial.run(10 * usualSize);
                return IntStream.range(0, labels.size())
                        .mapToObj(row -> Figure.growth(usual.get(row), tenfold.get(row)))
                        .toList();
            }
        }
    }

    public static void run(Rig rig, Consumer<Row> rows) {
        Settings settings = rig.settings();
        for (Scenario scenario : SCENARIOS) {
            String[] works = scenario.labels().stream().map(scenario::work).toArray(String[]::new);
            if (!settings.includes(works) || settings.sidecars().isEmpty()) {
                continue;
            }
            Map<Contender, List<Figure>> figures = new EnumMap<>(Contender.class);
            for (Contender contender : settings.sidecars()) {
                figures.put(contender, scenario.attempt(settings, scenario.programs(), contender));
            }
            report(scenario, "", figures, rows);
            List<Contender> inlays = settings.sidecars().stream()
                    .filter(contender -> contender != Contender.DAPRD)
                    .toList();
            if (!inlays.isEmpty()) {
                scenario.sidecarModes().forEach((mode, start) -> {
                    inlays.forEach(contender -> figures.put(contender, scenario.attempt(settings, start, contender)));
                    report(scenario, ", " + mode, figures, rows);
                });
            }
        }
    }

    private static void report(
            Scenario scenario, String suffix, Map<Contender, List<Figure>> figures, Consumer<Row> rows) {
        for (int row = 0; row < scenario.labels().size(); row++) {
            Label label = scenario.labels().get(row);
            rows.accept(new Row(scenario.work(label) + suffix, label.unit(), figuresOf(row, figures)));
        }
    }

    private static Map<Contender, Figure> figuresOf(int row, Map<Contender, List<Figure>> figures) {
        return figures.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue()
                .get(row)));
    }
}
