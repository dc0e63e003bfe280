package dev.inlay.benchmarks.workflow;

import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.Pace;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.state.StateBenchmark;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Consumer;

/** Compares daprd with both modes of Inlay's sidecar, by workflows of five activities in sequence. All three share one store. */
public final class WorkflowBenchmark {

    /** A workflow can take most of a second under load, and Inlay writes its search index about a second later. */
    private static final Pace PACE = new Pace(4, Duration.ofMillis(1200));

    private WorkflowBenchmark() {}

    public static void onRedis(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(work(StateBenchmark.REDIS))) {
            run(rig, rows, StateBenchmark.REDIS, Manifests.store(rig.own(new Redis())));
        }
    }

    public static void onPostgres(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(work(StateBenchmark.POSTGRES))) {
            run(rig, rows, StateBenchmark.POSTGRES, Manifests.store(rig.own(new Postgres())));
        }
    }

    private static String work(String server) {
        return "workflow of five activities, " + server;
    }

    private static void run(Rig rig, Consumer<Row> rows, String server, String store) throws IOException {
        Comparison comparison = new Comparison(rig, rows, PACE);
        for (Map.Entry<Contender, Path> program : rig.settings().sidecars().entrySet()) {
            comparison.add(program.getKey(), () -> WorkflowDeployment.start(rig, program.getValue(), store));
        }
        comparison.addSidecarMode(
                WorkflowDeployment.FAST_MODE,
                () -> WorkflowDeployment.startFast(rig, rig.settings().sidecar(), store));
        comparison.measure(work(server));
    }
}
