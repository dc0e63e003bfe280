package dev.inlay.benchmarks.job;

import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Pace;
import dev.inlay.benchmarks.load.Replicas;
import dev.inlay.benchmarks.rig.DatabaseServer;
import dev.inlay.benchmarks.rig.MySql;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import dev.inlay.benchmarks.rig.SpringApplications;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Figure;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.testkit.process.ChildProcess;
import java.io.File;
import java.io.IOException;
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

    /** The property that tells an application the name of its server. */
    static final String SERVER = "benchmark.server";

    static final String POSTGRESQL = "PostgreSQL";
    static final String RESULT = "result: ";

    /** The threads of db-scheduler. With twice as many as callers, it keeps up with them. */
    static final int WORKERS = 32;

    private static final String NAMED = "named job";
    private static final Pace PACE = new Pace(3, Duration.ofMillis(500));

    private JobBenchmark() {}

    static String alone(String server) {
        return "background task, " + conditions(server);
    }

    static String inTransaction(String server) {
        return "background task in a transaction, " + conditions(server);
    }

    static String transactional(String server) {
        return "@Transactional background task, " + conditions(server);
    }

    private static String conditions(String server) {
        return server + " with fsync at 1 ms, db-scheduler as raw";
    }

    public static void onPostgres(Rig rig, Consumer<Row> rows) throws IOException {
        if (rig.settings().includes(alone(POSTGRESQL), inTransaction(POSTGRESQL), transactional(POSTGRESQL))) {
            run(rig, rows, POSTGRESQL, rig.own(Postgres.withFsync()), List.of());
        }
    }

    public static void onMySql(Rig rig, Consumer<Row> rows, Vendor vendor) throws IOException {
        String name = MySql.label(vendor);
        if (rig.settings().includes(alone(name), inTransaction(name), transactional(name))) {
            run(rig, rows, name, rig.own(new MySql(rig, vendor)), DbSchedulerApplication.MYSQL_TUNING);
        }
    }

    /** @param tuning properties that only db-scheduler gets */
    private static void run(Rig rig, Consumer<Row> rows, String name, DatabaseServer server, List<String> tuning) {
        List<String> raw = Stream.concat(Stream.of("--inlay.enabled=false"), tuning.stream())
                .toList();
        Comparison comparison = new Comparison(rig, rows, PACE);
        comparison.add(Contender.RAW, start(name, server, DbSchedulerApplication.class, raw));
        comparison.add(Contender.EMBEDDED, start(name, server, TaskApplication.class, List.of()));
        if (rig.settings().includes(alone(name) + ", " + NAMED, inTransaction(name) + ", " + NAMED)) {
            comparison.add(Contender.EMBEDDED, NAMED, start(name, server, NamedJobApplication.class, List.of()));
        }
        comparison.measure(alone(name), inTransaction(name), transactional(name));
    }

    private static Comparison.Start start(String name, DatabaseServer server, Class<?> main, List<String> own) {
        Replicas.Application application = (rig, url, instances) -> {
            List<String> properties = new ArrayList<>(server.clusterProperties(url));
            properties.addAll(own);
            properties.add("--" + SERVER + "=" + name);
            // No caller, worker or poll waits for a connection.
            properties.add("--spring.datasource.hikari.maximum-pool-size="
                    + (rig.settings().concurrency() + WORKERS + 2));
            return new Driver(
                    rig, Rig.Compilers.BOTH, server.libraries(rig.settings()), main, List.of(), arguments(properties));
        };
        return (its, contender) -> new Replicas(its, server, 1, application);
    }

    private static String[] arguments(List<String> properties) {
        List<String> all = new ArrayList<>(properties);
        all.add("--spring.main.web-application-type=none");
        return SpringApplications.arguments("jobs", null, all);
    }

    /** The folder with the jars that give an application a {@code DataSource}. */
    public static Path libraries(Rig rig) {
        return rig.settings().libraries("jdbc");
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
