package dev.inlay.brokers;

import dev.inlay.cluster.internal.ClusterStore;
import dev.inlay.component.postgres.PostgresClusterStoreFactory;
import dev.inlay.testkit.cluster.internal.ClusterStoreKit;
import dev.inlay.testkit.component.TestManifest;
import dev.inlay.testkit.postgres.PgBouncer;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;

/** The PostgreSQL store keeps what every store of a cluster promises. Every second client reaches the server through PgBouncer. */
class PostgresClusterStoreKitTests extends ClusterStoreKit {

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
}
