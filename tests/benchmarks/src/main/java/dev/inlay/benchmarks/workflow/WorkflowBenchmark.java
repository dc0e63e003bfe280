package dev.inlay.benchmarks.workflow;

import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.FullyCharged;
import dev.inlay.benchmarks.load.Pace;
import dev.inlay.benchmarks.rig.Manifests;
import dev.inlay.benchmarks.rig.MeasuredProcess;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Redis;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.state.StateBenchmark;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/** Compares engines by workflows of five activities in sequence. The contenders of a row share one server. */
public final class WorkflowBenchmark {

    /** A workflow can take most of a second under load, and Inlay writes its search index about a second later. */
    private static final Pace PACE = new Pace(4, Duration.ofMillis(1200));

    /** The rate leaves out the deferred work of a round's last second, so a round must be much longer. */
    private static final Pace LONG_ROUNDS = new Pace(10, PACE.pause());

    static final String CLASSES = "workflow class, PostgreSQL with fsync, DBOS as raw";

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

    /** Compares an application with the starter with one with DBOS, and with daprd. The CPU time is that of all processes. */
    public static void ofClasses(Rig rig, Consumer<Row> rows) throws IOException {
        if (!rig.settings().includes(CLASSES)) {
            return;
        }
        Postgres postgres = rig.own(Postgres.withFsync());
        List<MeasuredProcess> server = List.of(postgres.processes());
        Comparison comparison = new Comparison(rig, rows, LONG_ROUNDS);
        comparison.add(
                Contender.RAW, (its, contender) -> new FullyCharged(DbosApplication.start(its, postgres), server));
        comparison.add(
                Contender.EMBEDDED,
                (its, contender) -> new FullyCharged(StarterApplication.start(its, postgres), server));
        comparison.add(
                Contender.DAPRD,
                (its, contender) -> new FullyCharged(
                        WorkflowDeployment.start(its, its.settings().program(contender), Manifests.store(postgres), 1),
                        server));
        comparison.measure(CLASSES);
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
