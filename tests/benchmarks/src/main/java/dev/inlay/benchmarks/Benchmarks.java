package dev.inlay.benchmarks;

import dev.inlay.benchmarks.actor.ActorBenchmark;
import dev.inlay.benchmarks.event.EventBenchmark;
import dev.inlay.benchmarks.growth.GrowthBenchmark;
import dev.inlay.benchmarks.invoke.InvokeBenchmark;
import dev.inlay.benchmarks.jdbcworkflow.JdbcWorkflowBenchmark;
import dev.inlay.benchmarks.job.JobBenchmark;
import dev.inlay.benchmarks.rig.Attempt;
import dev.inlay.benchmarks.rig.MySql;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import dev.inlay.benchmarks.soak.SoakBenchmark;
import dev.inlay.benchmarks.start.FootprintBenchmark;
import dev.inlay.benchmarks.start.StartupBenchmark;
import dev.inlay.benchmarks.state.StateBenchmark;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.benchmarks.table.Table;
import dev.inlay.benchmarks.workflow.WorkflowBenchmark;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs the benchmarks whose names are the arguments, or all of them, and prints one table. The exit status is 1 if a row has failed. */
public final class Benchmarks {

    /** Runs only when it is named, because it needs servers that the build does not bring. */
    private static final String MYSQL = "mysql";

    private Benchmarks() {}

    @FunctionalInterface
    private interface Benchmark {
        void run(Rig rig, Consumer<Row> rows) throws IOException;
    }

    private static Map<String, List<Benchmark>> all() {
        Map<String, List<Benchmark>> all = new LinkedHashMap<>();
        all.put(
                "invoke",
                List.of(InvokeBenchmark::onNetty, InvokeBenchmark::onTomcat, InvokeBenchmark::withMtlsAndTracing));
        all.put("state", List.of(StateBenchmark::onRedis, StateBenchmark::onPostgres));
        all.put("actors", List.of(ActorBenchmark::onRedis, ActorBenchmark::onPostgres, ActorBenchmark::inCluster));
        all.put("pubsub", List.of(EventBenchmark::onRedis, EventBenchmark::onKafka));
        all.put("workflows", List.of(WorkflowBenchmark::onRedis, WorkflowBenchmark::onPostgres));
        all.put(
                "jdbc-workflows",
                List.of(
                        JdbcWorkflowBenchmark::onOneInstance,
                        JdbcWorkflowBenchmark::onThreeInstances,
                        JdbcWorkflowBenchmark::inThreeApplications,
                        JdbcWorkflowBenchmark::withoutNetwork));
        all.put("jobs", List.of(JobBenchmark::onPostgres));
        all.put("task-growth", List.of(JobBenchmark::growth));
        all.put("growth", List.of(GrowthBenchmark::run));
        all.put("footprint", List.of(FootprintBenchmark::run));
        all.put("startup", List.of(StartupBenchmark::run));
        all.put(
                MYSQL,
                List.of(
                        (rig, rows) -> JobBenchmark.onMySql(rig, rows, Vendor.MYSQL),
                        (rig, rows) -> JdbcWorkflowBenchmark.onMySql(rig, rows, Vendor.MYSQL),
                        (rig, rows) -> JobBenchmark.onMySql(rig, rows, Vendor.MARIADB),
                        (rig, rows) -> JdbcWorkflowBenchmark.onMySql(rig, rows, Vendor.MARIADB)));
        return all;
    }

    public static void main(String[] arguments) {
        MySql.hideDriver();
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        boolean isComplete = Attempt.of(
                        "the benchmark", () -> print(List.of(arguments), Settings.from(System.getenv()), out))
                .orElse(false);
        // Some clients leave threads that are no daemons.
        System.exit(isComplete ? 0 : 1);
    }

    /** Returns whether no row has failed. */
    private static boolean print(List<String> names, Settings settings, PrintStream out) throws IOException {
        if (names.equals(List.of("soak"))) {
            return SoakBenchmark.run(settings, out);
        }
        Map<String, List<Benchmark>> benchmarks = all();
        if (!benchmarks.keySet().containsAll(names)) {
            throw new IllegalArgumentException(
                    "unknown benchmark in " + names + " (expected: " + benchmarks.keySet() + ", or soak alone)");
        }
        Table table = new Table(settings.predecessor() != null);
        out.printf(
                "Java %s, %s, %d processors, %d callers, %d rounds of %d s. %s%s%n%n%s%n",
                Runtime.version(),
                System.getProperty("os.name"),
                Runtime.getRuntime().availableProcessors(),
                settings.concurrency(),
                settings.rounds(),
                settings.roundLength().toSeconds(),
                settings.daprd() == null ? "DAPR_BIN is not set: daprd is not measured." : "daprd: " + settings.daprd(),
                settings.predecessor() == null ? "" : " Before: " + settings.predecessor(),
                table.header());
        List<Row> rows = new ArrayList<>();
        List<String> usual =
                benchmarks.keySet().stream().filter(name -> !name.equals(MYSQL)).toList();
        for (String name : names.isEmpty() ? usual : names) {
            run(name, settings, row -> {
                rows.add(row);
                out.println(table.line(row));
            });
        }
        long failed = rows.stream().filter(Row::hasFailed).count();
        if (failed > 0) {
            out.printf("%n%d of %d rows have failed. The log says why.%n", failed, rows.size());
        }
        return failed == 0;
    }

    static void run(String name, Settings settings, Consumer<Row> rows) {
        List<Benchmark> benchmarks = all().getOrDefault(name, List.of());
        for (int i = 0; i < benchmarks.size(); i++) {
            Benchmark benchmark = benchmarks.get(i);
            String what = name + ", benchmark " + (i + 1) + " of " + benchmarks.size();
            Optional<Benchmark> completed = Attempt.of(what, () -> {
                try (Rig rig = new Rig(settings)) {
                    benchmark.run(rig, rows);
                }
                return benchmark;
            });
            if (completed.isEmpty()) {
                rows.accept(Row.failed(what));
            }
        }
    }
}
