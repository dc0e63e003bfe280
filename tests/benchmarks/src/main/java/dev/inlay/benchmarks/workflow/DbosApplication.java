package dev.inlay.benchmarks.workflow;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.workflow.Workflow;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.rig.DbosSetup;
import dev.inlay.benchmarks.rig.Postgres;
import dev.inlay.benchmarks.rig.Rig;
import dev.inlay.benchmarks.rig.Settings;
import java.io.IOException;
import java.util.List;

/** The driver with DBOS, without Spring's context and without metrics. The argument is the JDBC URL of its database. */
final class DbosApplication {

    /** For its listener and its polling. */
    private static final int SPARE_CONNECTIONS = 4;

    private DbosApplication() {}

    static Driver start(Rig rig, Postgres postgres) throws IOException {
        return new Driver(
                rig,
                Rig.Compilers.BOTH,
                DbosSetup.libraries(rig),
                DbosApplication.class,
                List.of(),
                postgres.newDatabase("dbos"));
    }

    public static void main(String[] arguments) {
        // A connection for each caller: the pool of DBOS has 10, for which they would wait.
        int connections = Settings.from(System.getenv()).concurrency() + SPARE_CONNECTIONS;
        DBOS dbos =
                new DBOS(DBOSConfig.defaults("benchmark").withDataSource(DbosSetup.pool(arguments[0], connections)));
        Sequence sequence = dbos.registerProxy(Sequence.class, new Steps(dbos));
        dbos.launch();
        // The handle of a start has the future of the workflow, while a look-up by its id would poll.
        BlockingCallers.serve(
                arguments, size -> dbos.startWorkflow(() -> sequence.run(size)).getResult());
    }

    /** DBOS makes proxies of interfaces. */
    public interface Sequence {
        int run(int size);
    }

    private record Steps(DBOS dbos) implements Sequence {

        @Workflow
        @Override
        public int run(int size) {
            int sum = 0;
            for (int number = 1; number <= size; number++) {
                int argument = number;
                sum += dbos.runStep(() -> 2 * argument, "twice");
            }
            return sum;
        }
    }
}
