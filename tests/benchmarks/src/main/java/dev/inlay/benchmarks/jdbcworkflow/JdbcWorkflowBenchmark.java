package dev.inlay.benchmarks.jdbcworkflow;

import dev.inlay.benchmarks.job.JobBenchmark;
import dev.inlay.benchmarks.load.Comparison;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Pace;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.SpringApplications;
import dev.inlay.benchmarks.table.Contender;
import dev.inlay.benchmarks.table.Row;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Compares Inlay with DBOS, as "raw", on one PostgreSQL server with fsync and added latency. Each instance has 16 connections. */
public final class JdbcWorkflowBenchmark {

    /** Inlay writes its search index about a second after a workflow. */
    private static final Pace PACE = new Pace(5, Duration.ofMillis(1200));

    private JdbcWorkflowBenchmark() {}

    public static void onOneInstance(Rig rig, Consumer<Row> rows) throws IOException {
        run(rig, rows, 1);
    }

    public static void onThreeInstances(Rig rig, Consumer<Row> rows) throws IOException {
        run(rig, rows, 3);
    }

    private static void run(Rig rig, Consumer<Row> rows, int instances) throws IOException {
        if (Stream.of(Workload.values()).noneMatch(each -> rig.settings().includes(each.work(instances)))) {
            return;
        }
        Postgres postgres = rig.own(Postgres.withFsync());
        Comparison comparison = new Comparison(rig, rows, PACE);
        comparison.add(
                Contender.RAW, (its, contender) -> new Replicas(its, postgres, instances, DbosApplication::start));
        comparison.add(
                Contender.EMBEDDED,
                (its, contender) -> new Replicas(its, postgres, instances, JdbcWorkflowBenchmark::startInlay));
        comparison.measure(Workload.PLAIN.work(instances));
        comparison.measureWithVariant(Workload.TRANSACTIONAL.work(instances), Workload.DIRECT_START.work(instances));
        // An instance of DBOS has a queue of its own, which is no limit across instances.
        if (instances == 1) {
            comparison.measureWithVariant(Workload.QUEUED.work(instances), Workload.WITHOUT_QUEUE.work(instances));
        }
    }

    /** Hikari's default of 10 connections and Inlay's default of 6 make 16. */
    private static Driver startInlay(Rig rig, String url, int instances) throws IOException {
        String[] properties = SpringApplications.arguments(
                "orders",
                null,
                List.of(
                        "--server.address=127.0.0.1",
                        "--server.port=0",
                        "--spring.datasource.url=" + url,
                        "--spring.datasource.username=" + Postgres.USER,
                        "--inlay.defaults=2",
                        "--inlay.workflows.compact-history=true",
                        "--inlay.cluster.store=postgresql",
                        "--inlay.workflows.queues." + MvcApplication.QUEUE + ".concurrency="
                                + Workload.QUEUE_CONCURRENCY));
        String[] arguments = Stream.concat(Stream.of(Integer.toString(instances)), Stream.of(properties))
                .toArray(String[]::new);
        return new Driver(
                rig, Rig.Compilers.BOTH, JobBenchmark.libraries(rig), MvcApplication.class, List.of(), arguments);
    }
}
