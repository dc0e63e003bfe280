package dev.inlay.benchmarks.start;

import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.start.Application.Start;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Figure;
import dev.inlay.benchmarks.table.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Measures what the starters add to the start of the web application of {@code tests/startup-applications}. */
public final class StartupBenchmark {

    private static final String SLIM = "start of an application, slim starter";
    private static final String COMPLETE = "start of an application, complete starter";
    private static final String EXTRACTED = "start of an application, slim starter, extracted, class archive";
    private static final String BOOT_4 = "start of an application, slim starter, Spring Boot 4";

    private StartupBenchmark() {}

    private record Pair(String work, Application plain, Application withStarter, int rounds) {}

    public static void run(Rig rig, Consumer<Row> rows) throws IOException {
        if (!rig.settings().includes(Contender.EMBEDDED)) {
            return;
        }
        List<Pair> pairs = pairs(rig);
        Map<Application, List<Start>> starts = new HashMap<>();
        for (int round = 0; round < rig.settings().rounds(); round++) {
            for (Application application : applications(pairs, round)) {
                starts.computeIfAbsent(application, first -> new ArrayList<>()).add(application.start());
            }
        }
        for (Pair pair : pairs) {
            List<Start> plain = Objects.requireNonNull(starts.get(pair.plain()));
            List<Start> withStarter = Objects.requireNonNull(starts.get(pair.withStarter()));
            rows.accept(new Row(pair.work(), "ms", figures(plain, withStarter, Start::millisToResponse)));
            if (pair.work().equals(SLIM)) {
                rows.accept(new Row("", "ms until ready", figures(plain, withStarter, Start::millisToReadiness)));
                rows.accept(new Row("", "MiB", figures(plain, withStarter, Start::mebibytes)));
            }
        }
    }

    private static List<Pair> pairs(Rig rig) throws IOException {
        Application plain = Application.built(rig, "plain");
        Application slim = Application.built(rig, "slim");
        int all = rig.settings().rounds();
        // A round takes half a minute, so the rows that are only for orientation get half of them.
        int half = (all + 1) / 2;
        List<Pair> pairs = new ArrayList<>(List.of(
                new Pair(SLIM, plain, slim, all),
                new Pair(COMPLETE, plain, Application.built(rig, "complete"), half),
                new Pair(BOOT_4, Application.built(rig, "plain-boot4"), Application.built(rig, "slim-boot4"), all)));
        pairs.removeIf(pair -> !rig.settings().includes(pair.work()));
        if (rig.settings().includes(EXTRACTED)) {
            pairs.add(new Pair(EXTRACTED, plain.extracted(), slim.extracted(), half));
        }
        return pairs;
    }

    /** Rows with the same plain application share its starts. */
    private static List<Application> applications(List<Pair> pairs, int round) {
        return pairs.stream()
                .filter(pair -> round < pair.rounds())
                .flatMap(pair -> Stream.of(pair.plain(), pair.withStarter()))
                .distinct()
                .toList();
    }

    private static Map<Contender, Figure> figures(
            List<Start> plain, List<Start> withStarter, ToDoubleFunction<Start> value) {
        return Map.of(
                Contender.RAW,
                        Figure.of(plain.stream().map(value::applyAsDouble).toList()),
                Contender.EMBEDDED,
                        Figure.of(withStarter.stream().map(value::applyAsDouble).toList()));
    }
}
