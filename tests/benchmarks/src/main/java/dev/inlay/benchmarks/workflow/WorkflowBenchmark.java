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
import java.time.Duration;
import java.util.function.Consumer;

/** Compares engines by workflows of five activities in sequence. The contenders of a row share one server. */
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

    private static void run(Rig rig, Consumer<Row> rows, String server, String store) {
        Comparison comparison = new Comparison(rig, rows, PACE);
        comparison.addSidecars(
                (its, contender) -> WorkflowDeployment.start(its, its.settings().program(contender), store));
        comparison.add(
                Contender.SIDECAR,
                WorkflowDeployment.FAST_MODE,
                (its, contender) ->
                        WorkflowDeployment.startFast(its, its.settings().program(contender), store));
        comparison.measure(work(server));
    }
}
