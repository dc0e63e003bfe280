package dev.inlay.benchmarks.start;

import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Figure;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.testkit.daprd.Daprd;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Measures the start of a sidecar with a state store on Redis, until {@code /v1.0/healthz/outbound} succeeds, and its memory then. */
public final class FootprintBenchmark {

    private static final String WORK = "start of a sidecar";

    private FootprintBenchmark() {}

    public static void run(Rig rig, Consumer<Row> rows) throws IOException {
        Map<Contender, Path> programs = rig.settings().sidecars();
        if (!rig.settings().includes(WORK) || programs.isEmpty()) {
            return;
        }
        String store = Manifests.store(rig.own(new Redis()));
        Map<Contender, List<Double>> millis = new EnumMap<>(Contender.class);
        Map<Contender, List<Double>> mebibytes = new EnumMap<>(Contender.class);
        // Round 0 fills the cache of the file system.
        for (int round = 0; round <= rig.settings().rounds(); round++) {
            for (Map.Entry<Contender, Path> program : programs.entrySet()) {
                long start = System.nanoTime();
                try (Daprd sidecar =
                        rig.sidecar(program.getValue(), Daprd.withAppId("idle").resource(store))) {
                    if (round > 0) {
                        add(millis, program.getKey(), (System.nanoTime() - start) / 1e6);
                        add(mebibytes, program.getKey(), new MeasuredProcess(sidecar.process()).residentMebibytes());
                    }
                }
            }
        }
        rows.accept(new Row(WORK, "ms", figures(millis)));
        rows.accept(new Row("", "MiB", figures(mebibytes)));
    }

    private static void add(Map<Contender, List<Double>> values, Contender contender, double value) {
        values.computeIfAbsent(contender, first -> new ArrayList<>()).add(value);
    }

    private static Map<Contender, Figure> figures(Map<Contender, List<Double>> values) {
        return values.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, entry -> Figure.of(entry.getValue())));
    }
}
