package dev.inlay.benchmarks.jdbcworkflow;

import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Pace;
import dev.inlay.benchmarks.load.Replicas;
import dev.inlay.benchmarks.rig.DatabaseServer;
import dev.inlay.benchmarks.rig.MySql;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.SpringApplications;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares Inlay with DBOS, as "raw", on one PostgreSQL server with fsync and added latency. Each instance has 16 connections. */
public final class JdbcWorkflowBenchmark {

    /** Inlay writes its search index about a second after a workflow. */
    private static final Pace PACE = new Pace(5, Duration.ofMillis(1200));

    private JdbcWorkflowBenchmark() {}

    public static void onOneInstance(Rig rig, Consumer<Row> rows) throws IOException {
        if (Stream.of(Workload.values()).noneMatch(each -> rig.settings().includes(each.work(1)))) {
            return;
        }
        Comparison comparison = withDbos(rig, rows, 1, false);
        comparison.measure(Workload.PLAIN.work(1));
        comparison.measureWithVariant(Workload.TRANSACTIONAL.work(1), Workload.DIRECT_START.work(1));
        comparison.measureWithVariant(Workload.QUEUED.work(1), Workload.WITHOUT_QUEUE.work(1));
    }

    /** Has no queued work, because an instance of DBOS has a queue of its own, which is no limit across instances. */
    public static void onThreeInstances(Rig rig, Consumer<Row> rows) throws IOException {
        String[] alone = IntStream.rangeClosed(1, 3)
                .mapToObj(instance -> Replicas.alone(Workload.TRANSACTIONAL.work(3), instance))
                .toArray(String[]::new);
        if (!rig.settings().includes(Workload.PLAIN.work(3), Workload.TRANSACTIONAL.work(3))
                && !rig.settings().includes(alone)) {
            return;
        }
        Comparison comparison = withDbos(rig, rows, 3, false);
        comparison.measureFirstMinuteAndSteady(Workload.PLAIN.work(3), false);
        comparison.measureWithVariant(Workload.TRANSACTIONAL.work(3), Workload.DIRECT_START.work(3));
        comparison.measure(alone);
    }

    /** The control for {@link #onThreeInstances}: what three JVMs cost that exchange nothing. */
    public static void inThreeApplications(Rig rig, Consumer<Row> rows) throws IOException {
        String work = Workload.PLAIN.work(3) + Replicas.SEPARATE;
        if (rig.settings().includes(work)) {
            withDbos(rig, rows, 3, true).measure(work);
        }
    }

    /** Compares three instances that call each other through the database with three that have a network, as "raw". */
    public static void withoutNetwork(Rig rig, Consumer<Row> rows) throws IOException {
        String suffix = ", no network, Inlay with a network as raw";
        String[] works = {Workload.PLAIN.work(3) + suffix, Workload.TRANSACTIONAL.work(3) + suffix};
        if (rig.settings().includes(works)) {
            Postgres postgres = rig.own(Postgres.withFsync());
            Comparison comparison = new Comparison(rig, rows, PACE);
            comparison.add(Contender.RAW, inlay(postgres, 3, false, suffix));
            comparison.add(Contender.EMBEDDED, inlay(postgres, 3, false, suffix, "--inlay.cluster.calls=database"));
            comparison.measure(works);
        }
    }

    /** Compares Inlay on MySQL or MariaDB with Inlay on PostgreSQL, as "raw". */
    public static void onMySql(Rig rig, Consumer<Row> rows, Vendor vendor) throws IOException {
        String suffix = ", " + MySql.label(vendor) + ", Inlay on PostgreSQL as raw";
        String[] works = {Workload.PLAIN.work(1) + suffix, Workload.TRANSACTIONAL.work(1) + suffix};
        if (!rig.settings().includes(works)) {
            return;
        }
        Comparison comparison = new Comparison(rig, rows, PACE);
        comparison.add(Contender.RAW, inlay(rig.own(Postgres.withFsync()), 1, false, suffix));
        comparison.add(Contender.EMBEDDED, inlay(rig.own(new MySql(rig, vendor)), 1, false, suffix));
        comparison.measure(works);
    }

    private static Comparison withDbos(Rig rig, Consumer<Row> rows, int instances, boolean areSeparate)
            throws IOException {
        Postgres postgres = rig.own(Postgres.withFsync());
        Comparison comparison = new Comparison(rig, rows, PACE);
        comparison.add(
                Contender.RAW,
                (its, contender) -> new Replicas(its, postgres, instances, areSeparate, DbosApplication::start));
        comparison.add(Contender.EMBEDDED, inlay(postgres, instances, areSeparate, ""));
        return comparison;
    }

    private static Comparison.Start inlay(
            DatabaseServer server, int instances, boolean areSeparate, String suffix, String... more) {
        return (its, contender) -> new Replicas(
                its,
                server,
                instances,
                areSeparate,
                (rig, url, all) -> startInlay(rig, server, url, all, suffix, more));
    }

    /** Hikari's default of 10 connections and Inlay's default of 6 make 16. */
    private static Driver startInlay(
            Rig rig, DatabaseServer server, String url, int instances, String suffix, String... more)
            throws IOException {
        List<String> own = new ArrayList<>(server.clusterProperties(url));
        own.addAll(List.of(
                "--server.address=127.0.0.1",
                "--server.port=0",
                "--" + MvcApplication.SUFFIX + "=" + suffix,
                "--inlay.workflows.queues." + MvcApplication.QUEUE + ".concurrency=" + Workload.QUEUE_CONCURRENCY));
        own.addAll(List.of(more));
        String[] properties = SpringApplications.arguments("orders", null, own);
        String[] arguments = Stream.concat(Stream.of(Integer.toString(instances)), Stream.of(properties))
                .toArray(String[]::new);
        return new Driver(
                rig,
                Workload.compilers(instances),
                server.libraries(rig.settings()),
                MvcApplication.class,
                List.of(),
                arguments);
    }
}
