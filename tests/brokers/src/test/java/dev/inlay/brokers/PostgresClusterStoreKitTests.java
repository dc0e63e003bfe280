package dev.inlay.brokers;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.postgres.internal.PostgresClusterStoreFactory;
import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.mailbox.MailboxStore;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Key;
import dev.inlay.internal.cluster.mailbox.MailboxStore.Row;
import dev.inlay.testkit.cluster.internal.SqlClusterStoreKit;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.internal.postgres.PgBouncer;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Mono;

/** The PostgreSQL store keeps what every store of a cluster promises. Every second client reaches the server through PgBouncer. */
class PostgresClusterStoreKitTests extends SqlClusterStoreKit {

    private static PostgresServer server;
    private static PgBouncer pooler;
    private static String database;

    private int clients;

    @BeforeAll
    static void startServer(@TempDir Path folder) throws IOException, SQLException {
        server = PostgresServer.start();
        database = server.createDatabase();
        // The store must not depend on the default.
        execute("alter database " + database + " set default_transaction_isolation = 'serializable'");
        pooler = new PgBouncer(server.port(), "transaction", 3, folder);
    }

    @AfterAll
    static void stopServer() throws IOException {
        if (pooler != null) {
            pooler.close();
        }
        server.close();
    }

    private static void execute(String sql) throws SQLException {
        try (Connection connection = server.database(database).getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    @Override
    protected ClusterStore createStore(String name, TimeSource time) {
        return TestManifest.of(new PostgresClusterStoreFactory())
                .with("connectionString", server.url(database))
                .with("port", Integer.toString(clients++ % 2 == 0 ? server.port() : pooler.port()))
                .with("tablePrefix", name)
                .at(time)
                .create(ClusterStore.class);
    }

    @Override
    protected void loseMembers(String name) throws SQLException {
        execute("truncate " + name + "cluster_members, " + name + "cluster_list");
    }

    @Override
    protected void setFormat(String name, int version) throws SQLException {
        execute("insert into " + name + "cluster_version values (" + version + ")");
    }

    private static long number(Statement statement, String query) throws SQLException {
        try (ResultSet result = statement.executeQuery(query)) {
            result.next();
            return result.getLong(1);
        }
    }

    /** 30 MB pass through the table, while one row waits and another client keeps reading it. */
    @Test
    void theMailboxStaysSmallBesideALongTransactionAndLosesNoRow() throws SQLException {
        MailboxStore direct = mailbox(0);
        MailboxStore pooled = mailbox(1);
        List<Row> waiting = rows(keys(0, 1), 20_000);
        await(direct.insert(waiting));
        String size = "select pg_total_relation_size('" + cluster() + "cluster_mailbox')";
        try (Connection report = server.database(database).getConnection();
                Statement statement = report.createStatement()) {
            report.setAutoCommit(false);
            number(statement, "select 1");
            for (int round = 0; round < 300; round++) {
                List<Key> keys = keys(1 + round * 100, 100);
                await(direct.insert(rows(keys, 1000)));
                assertThat(result(pooled.delete(keys))).isEqualTo(100);
                if (round % 10 == 0) {
                    MailboxStore reader = round % 20 == 0 ? direct : pooled;
                    Mono<?> reads = reader.read(keys(0, 1))
                            .doOnNext(found -> assertThat(found).hasSize(1))
                            .repeat(10)
                            .then();
                    await(Mono.when(reads, (round % 20 == 0 ? pooled : direct).compact()));
                }
                assertThat(number(statement, size)).isLessThan(12 << 20);
            }
        }
        assertThat(result(pooled.read(keys(0, 1))).get(0).frames())
                .isEqualTo(waiting.get(0).frames());
    }

    /** The leader of {@code pg_dump --jobs} locks the table. The dump aborts unless a worker then gets the same lock at once. */
    @Test
    void aCompactionOfTheMailboxDoesNotAbortAParallelDump() throws SQLException {
        MailboxStore table = mailbox(0);
        String name = cluster() + "cluster_mailbox";
        try (Connection leader = server.database(database).getConnection();
                Connection worker = server.database(database).getConnection();
                Statement ofLeader = leader.createStatement();
                Statement ofWorker = worker.createStatement()) {
            leader.setAutoCommit(false);
            number(ofLeader, "select count(*) from " + name);
            for (int round = 0; round < 100; round++) {
                await(table.insert(rows(keys(round, 1), 100_000)));
                await(table.delete(keys(round, 1)));
            }

            CompletableFuture<Void> compactions =
                    table.compact().repeat(4).then().toFuture();
            while (!compactions.isDone()) {
                ofWorker.execute("begin; lock table " + name + " in access share mode nowait; commit");
            }

            assertThat(compactions).isCompleted();
            assertThat(number(ofLeader, "select pg_total_relation_size('" + name + "')"))
                    .isGreaterThan(8 << 20);
        }
    }

    /** As pg_dump does, the transaction locks the table, so its dead rows stay. */
    @Test
    void besideADumpAPollOfTheMailboxReadsNoDeadRows() throws SQLException {
        MailboxStore table = mailbox(0);
        String name = cluster() + "cluster_mailbox";
        execute("analyze " + name);
        try (Connection dump = server.database(database).getConnection();
                Statement statement = dump.createStatement()) {
            dump.setAutoCommit(false);
            number(statement, "select count(*) from " + name);
            for (int round = 0; round < 100; round++) {
                await(table.read(keys(round * 100, 4)));
                await(table.insert(rows(keys(round * 100, 100), 1000)));
                await(table.delete(keys(round * 100, 100)));
            }
            await(table.compact());
            statement.execute("create extension pg_stat_statements");
            statement.execute("select pg_stat_statements_reset()");

            assertThat(result(table.read(keys(10_000, 4)))).isEmpty();

            assertThat(number(statement, "select pg_relation_size('" + name + "')"))
                    .isGreaterThan(8 << 20);
            assertThat(number(
                            statement,
                            "select sum(shared_blks_hit + shared_blks_read) from pg_stat_statements"
                                    + " where query like 'select id, frames from " + name + "%'"))
                    .isBetween(1L, 30L);
        }
    }
}
