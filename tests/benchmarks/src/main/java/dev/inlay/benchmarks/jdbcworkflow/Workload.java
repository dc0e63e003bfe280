package dev.inlay.benchmarks.jdbcworkflow;

import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.load.Operation;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;
import reactor.core.scheduler.Schedulers;

/** The ways to run a workflow of five activities, each of which doubles a number. */
enum Workload {
    PLAIN("plain"),
    /** The transaction of the start and that of each activity insert a row. */
    TRANSACTIONAL("transactional"),
    DIRECT_START("transactional, DBOS starting after the commit"),
    /** The queue is never full. */
    QUEUED("queued"),
    WITHOUT_QUEUE("queued, DBOS without a queue");

    static final String TABLE =
            "CREATE TABLE IF NOT EXISTS entries (workflow varchar(36), step int, PRIMARY KEY (workflow, step))";
    static final String INSERT = "INSERT INTO entries VALUES (?, ?)";
    static final int QUEUE_CONCURRENCY = 1000;

    private static final int ACTIVITIES = 5;
    private static final int TIMES_THE_CALLERS = 2;

    private final String label;

    Workload(String label) {
        this.label = label;
    }

    /** Starts a workflow, and waits for its result. */
    interface Caller {
        @Nullable Integer run(String id) throws Exception;
    }

    String work(int instances) {
        return "JDBC workflow, " + (instances == 1 ? "1 instance, " : instances + " instances, ") + label;
    }

    /** The compilers C2 of several JVMs would have the cores of a small machine for longer than any warm-up. */
    static Rig.Compilers compilers(int instances) {
        return instances == 1 ? Rig.Compilers.BOTH : Rig.Compilers.C1;
    }

    /** The code of each workflow. */
    static int sum(IntUnaryOperator activity) {
        int sum = 0;
        for (int number = 1; number <= ACTIVITIES; number++) {
            sum += activity.applyAsInt(number);
        }
        return sum;
    }

    /** Runs this instance's share of the callers, each on a thread. The first argument is the number of instances. */
    static void serve(String[] arguments, Map<Workload, Caller> callers) {
        serve(arguments, "", callers);
    }

    /** The same for works whose names have a suffix. */
    static void serve(String[] arguments, String suffix, Map<Workload, Caller> callers) {
        int instances = Integer.parseInt(arguments[0]);
        Scheduler threads = Schedulers.fromExecutorService(Executors.newCachedThreadPool());
        Map<String, Operation> operations = new HashMap<>();
        callers.forEach((workload, caller) ->
                operations.put(workload.work(instances) + suffix, () -> Mono.fromCallable(() -> runAndCheck(caller))
                        .subscribeOn(threads)));
        int all = TIMES_THE_CALLERS * Settings.from(System.getenv()).concurrency();
        Driver.serveWithCallers(arguments, operations, (all + instances - 1) / instances);
    }

    private static int runAndCheck(Caller caller) throws Exception {
        int expected = ACTIVITIES * (ACTIVITIES + 1);
        Integer result = caller.run(UUID.randomUUID().toString());
        if (result == null || result != expected) {
            throw new IllegalStateException("a workflow has the result " + result + " (expected: " + expected + ")");
        }
        return result;
    }
}
