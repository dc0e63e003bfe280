package dev.inlay.benchmarks.job;

import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.FullyCharged;
import dev.inlay.benchmarks.load.Pace;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import dev.inlay.benchmarks.rig.SpringApplications;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Figure;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.TcpProxy;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compares schedulers by jobs that do nothing, from the call that enqueues one until it has run. They share one server. */
public final class JobBenchmark {

    static final String ALONE = "background task, PostgreSQL with fsync at 1 ms, db-scheduler as raw";
    static final String IN_TRANSACTION =
            "background task in a transaction, PostgreSQL with fsync at 1 ms, db-scheduler as raw";
    static final String RESULT = "result: ";

    /** The threads of db-scheduler. With twice as many as callers, it keeps up with them. */
    static final int WORKERS = 32;

    private static final String NAMED = "named job";
    private static final Duration LATENCY = Duration.ofMillis(1);
    private static final Pace PACE = new Pace(3, Duration.ofMillis(500));

    private JobBenchmark() {}

    public static void run(Rig rig, Consumer<Row> rows) throws IOException {
        if (!rig.settings().includes(ALONE, IN_TRANSACTION)) {
            return;
        }
        Postgres postgres = rig.own(Postgres.withFsync());
        TcpProxy network = rig.own(postgres.withLatency(LATENCY, () -> {}));
        Comparison comparison = new Comparison(rig, rows, PACE);
        comparison.add(Contender.RAW, start(postgres, network, DbSchedulerApplication.class, "--inlay.enabled=false"));
        comparison.add(Contender.EMBEDDED, start(postgres, network, TaskApplication.class, "--inlay.defaults=2"));
        if (rig.settings().includes(ALONE + ", " + NAMED, IN_TRANSACTION + ", " + NAMED)) {
            comparison.add(
                    Contender.EMBEDDED,
                    NAMED,
                    start(postgres, network, NamedJobApplication.class, "--inlay.defaults=2"));
        }
        comparison.measure(ALONE, IN_TRANSACTION);
    }

    private static Comparison.Start start(Postgres postgres, TcpProxy network, Class<?> main, String property) {
        return (its, contender) -> {
            List<String> properties = new ArrayList<>(SpringApplications.newCluster(postgres));
            properties.replaceAll(each -> each.replace(":" + postgres.port() + "/", ":" + network.port() + "/"));
            properties.add(property);
            // No caller, worker or poll waits for a connection.
            properties.add("--spring.datasource.hikari.maximum-pool-size="
                    + (its.settings().concurrency() + WORKERS + 2));
            Driver driver = new Driver(its, Rig.Compilers.BOTH, libraries(its), main, List.of(), arguments(properties));
            return new FullyCharged(driver, List.of(postgres.processes()));
        };
    }

    private static String[] arguments(List<String> properties) {
        List<String> all = new ArrayList<>(properties);
        all.add("--spring.main.web-application-type=none");
        return SpringApplications.arguments("jobs", null, all);
    }

    /** The folder with the jars that give an application a {@code DataSource}. */
    public static Path libraries(Rig rig) {
        Path libraries = rig.settings().repository().resolve("tests/benchmarks/target/jdbc");
        if (!Files.isDirectory(libraries)) {
            throw new IllegalStateException("jobs need the jars in " + libraries + ", which the profile bench copies");
        }
        return libraries;
    }

    /** Measures a cluster with a heap of 256 MB at two sizes of its backlog. */
    public static void growth(Rig rig, Consumer<Row> rows) throws IOException {
        int size = Settings.number(System.getenv(), "BENCH_TASKS", 100_000);
        String work = String.format(Locale.ROOT, "%,d → %,d waiting tasks", size, 10 * size);
        if (!rig.settings().includes(work) || !rig.settings().includes(Contender.EMBEDDED)) {
            return;
        }
        Path home = rig.newFolder("backlog");
        List<String> command = new ArrayList<>(ChildProcess.javaCommand(
                List.of("-XX:+UseSerialGC", "-Xmx256m", "-XX:+ExitOnOutOfMemoryError", "-Dtasks=" + size),
                BacklogApplication.class,
                arguments(SpringApplications.newCluster(rig.own(Postgres.withFsync())))));
        int classPath = command.indexOf("-cp") + 1;
        command.set(classPath, libraries(rig).resolve("*") + File.pathSeparator + command.get(classPath));
        ChildProcess application =
                rig.own(ChildProcess.start(command, Map.of("HOME", home.toString()), home.resolve("output.log")));
        double[] usual = awaitResult(application, size);
        double[] tenfold = awaitResult(application, 10 * size);
        List<String> units =
                List.of("µs each, enqueued together", "µs each, enqueued singly", "µs each, run", "MiB of heap");
        for (int row = 0; row < units.size(); row++) {
            rows.accept(new Row(
                    row == 0 ? work : "",
                    units.get(row),
                    Map.of(Contender.EMBEDDED, Figure.growth(usual[row], tenfold[row]))));
        }
    }

    private static double[] awaitResult(ChildProcess application, int size) {
        String prefix = RESULT + size + " ";
        application.awaitReady(() -> application.lines().stream().anyMatch(line -> line.startsWith(prefix)));
        return application.lines().stream()
                .filter(line -> line.startsWith(prefix))
                .flatMap(line -> Stream.of(line.substring(prefix.length()).split(" ", -1)))
                .mapToDouble(Double::parseDouble)
                .toArray();
    }
}
