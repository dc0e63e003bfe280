package dev.inlay.benchmarks.start;

import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.testkit.internal.daprd.Daprd;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Measures the start of a sidecar with a state store on Redis, until {@code /v1.0/healthz/outbound} succeeds, and its memory then. */
public final class FootprintBenchmark {

    private static final String WORK = "start of a sidecar";

    private FootprintBenchmark() {}

    private record Start(double millis, double mebibytes) {}

    public static void run(Rig rig, Consumer<Row> rows) throws IOException {
        List<Contender> sidecars = rig.settings().sidecars();
        if (!rig.settings().includes(WORK) || sidecars.isEmpty()) {
            return;
        }
        String store = Manifests.store(rig.own(new Redis()));
        Starts<Contender, Start> starts = new Starts<>(contender -> () -> start(rig, contender, store));
        // Fills the cache of the file system.
        sidecars.forEach(starts::rehearse);
        for (int round = 0; round < rig.settings().rounds(); round++) {
            sidecars.forEach(starts::measure);
        }
        Map<Contender, Contender> programs = sidecars.stream().collect(Collectors.toMap(same -> same, same -> same));
        rows.accept(new Row(WORK, "ms", starts.figures(programs, Start::millis)));
        rows.accept(new Row("", "MiB", starts.figures(programs, Start::mebibytes)));
    }

    private static Start start(Rig rig, Contender contender, String store) throws IOException {
        long start = System.nanoTime();
        try (Daprd sidecar = rig.sidecar(
                rig.settings().program(contender), Daprd.withAppId("idle").resource(store))) {
            return new Start(
                    (System.nanoTime() - start) / 1e6, new MeasuredProcess(sidecar.process()).residentMebibytes());
        }
    }
}
