package dev.inlay.benchmarks.jdbcworkflow;

import dev.dbos.transact.DBOS;
import dev.dbos.transact.StartWorkflowOptions;
import dev.dbos.transact.config.DBOSConfig;
import dev.dbos.transact.txstep.JdbcStepFactory;
import dev.dbos.transact.workflow.Workflow;
import dev.inlay.benchmarks.load.Driver;
import dev.inlay.benchmarks.rig.DbosSetup;
import dev.inlay.benchmarks.rig.Rig;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import javax.sql.DataSource;

/** The driver with DBOS and its transactional steps on plain JDBC, without Spring's context and without metrics. */
final class DbosApplication {

    private static final int CONNECTIONS = 16;

    /** The only start that DBOS has for the transaction of a caller. */
    private static final String ENQUEUE =
            "SELECT dbos.enqueue_workflow('inserting', ?, ARRAY[to_json(?::text)], class_name => ?, workflow_id => ?)";

    private DbosApplication() {}

    static Driver start(Rig rig, String url, int instances) throws IOException {
        return new Driver(
                rig,
                Workload.compilers(instances),
                DbosSetup.libraries(rig),
                DbosApplication.class,
                List.of(),
                Integer.toString(instances),
                url);
    }

    public static void main(String[] arguments) throws SQLException {
        DataSource pool = DbosSetup.pool(arguments[1], CONNECTIONS);
        commit(pool, connection -> execute(connection, Workload.TABLE));
        DBOS dbos =
                new DBOS(DBOSConfig.defaults("benchmark").withDataSource(pool).withExecutorId(DbosQueue.NAME));
        DbosQueue queue = new DbosQueue(dbos);
        Orders orders = dbos.registerProxy(Orders.class, new Steps(dbos, new JdbcStepFactory(dbos, pool), queue));
        dbos.launch();
        queue.pauseIfIdle();

        // The handle of a direct start has the future of the workflow, and does not poll.
        Workload.Caller plain = id -> dbos.startWorkflow(() -> orders.plain(id), new StartWorkflowOptions(id))
                .getResult();
        Workload.Caller queued = id -> queue.resultOf(
                id,
                () -> dbos.startWorkflow(
                        () -> orders.plain(id), new StartWorkflowOptions(id).withQueue(DbosQueue.NAME)));
        Workload.Caller transactional = id -> queue.resultOf(
                id,
                () -> commit(pool, connection -> {
                    execute(connection, Workload.INSERT, id, 0);
                    execute(connection, ENQUEUE, DbosQueue.unlimitedFor(id), id, Steps.class.getName(), id);
                }));
        Workload.Caller direct = id -> {
            commit(pool, connection -> execute(connection, Workload.INSERT, id, 0));
            return dbos.startWorkflow(() -> orders.inserting(id), new StartWorkflowOptions(id))
                    .getResult();
        };
        Workload.serve(
                arguments,
                Map.of(
                        Workload.PLAIN, plain,
                        Workload.QUEUED, queued,
                        Workload.WITHOUT_QUEUE, plain,
                        Workload.TRANSACTIONAL, transactional,
                        Workload.DIRECT_START, direct));
    }

    private static void commit(DataSource pool, Consumer<Connection> work) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            connection.setAutoCommit(false);
            work.accept(connection);
            connection.commit();
        }
    }

    private static void execute(Connection connection, String sql, Object... parameters) {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            statement.execute();
        } catch (SQLException e) {
            throw new IllegalStateException("'" + sql + "' has failed", e);
        }
    }

    /** DBOS makes proxies of interfaces. */
    public interface Orders {
        int plain(String id);

        int inserting(String id);
    }

    private record Steps(DBOS dbos, JdbcStepFactory transactions, DbosQueue queue) implements Orders {

        @Workflow
        @Override
        public int plain(String id) {
            return queue.complete(id, Workload.sum(number -> dbos.runStep(() -> 2 * number, "twice")));
        }

        @Workflow
        @Override
        public int inserting(String id) {
            return queue.complete(id, Workload.sum(number -> insert(id, number)));
        }

        private int insert(String id, int number) {
            return transactions.txStep(
                    connection -> {
                        execute(connection, Workload.INSERT, id, number);
                        return 2 * number;
                    },
                    "insert");
        }
    }
}
