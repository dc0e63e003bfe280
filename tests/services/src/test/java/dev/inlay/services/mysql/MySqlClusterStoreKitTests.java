package dev.inlay.services.mysql;

import static dev.inlay.testkit.internal.component.Calls.await;
import static dev.inlay.testkit.internal.component.Calls.result;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.cluster.ClusterStore;
import dev.inlay.internal.cluster.mailbox.MailboxStore;
import dev.inlay.testkit.cluster.internal.SqlClusterStoreKit;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.time.TimeSource;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

/** The store keeps what every store of a cluster promises. Each server gets the driver of its vendor. */
class MySqlClusterStoreKitTests {

    @Nested
    class OnMariaDb extends OnServer {
        OnMariaDb() {
            super(Vendor.MARIADB);
        }
    }

    @Nested
    class OnMySql extends OnServer {
        OnMySql() {
            super(Vendor.MYSQL);
        }
    }

    abstract static class OnServer extends SqlClusterStoreKit {

        private final MySqlServer server;
        private final String database;

        OnServer(Vendor vendor) {
            server = MySqlServer.shared(vendor);
            database = server.createDatabase();
        }

        @Override
        protected ClusterStore createStore(String name, TimeSource time) {
            return Components.manifest("ClusterStore", server.jdbcUrl(database))
                    .with("tablePrefix", name)
                    .at(time)
                    .create(ClusterStore.class);
        }

        @Override
        protected void loseMembers(String name) {
            server.execute("TRUNCATE " + database + "." + name + "cluster_members");
            server.execute("TRUNCATE " + database + "." + name + "cluster_list");
        }

        @Test
        void besideALongTransactionAPollOfTheMailboxReadsNoDeletedRows() throws SQLException {
            MailboxStore table = mailbox(0);
            try (Connection backup = server.connect();
                    Statement statement = backup.createStatement()) {
                statement.execute("SET TRANSACTION ISOLATION LEVEL REPEATABLE READ");
                statement.execute("START TRANSACTION WITH CONSISTENT SNAPSHOT");
                for (int round = 0; round < 30; round++) {
                    await(table.insert(rows(keys(round * 100, 100), 2000)));
                    await(table.delete(keys(round * 100, 100)));
                }

                // The counter is that of the whole server.
                long fewest = Long.MAX_VALUE;
                for (int poll = 0; poll < 10; poll++) {
                    long before = pagesRead();
                    assertThat(result(table.read(keys(3000, 4)))).isEmpty();
                    fewest = Math.min(fewest, pagesRead() - before);
                }

                assertThat(fewest).as("of about 400 pages").isLessThan(50);
            }
        }

        private long pagesRead() throws SQLException {
            try (Connection connection = server.connect();
                    Statement statement = connection.createStatement();
                    ResultSet status =
                            statement.executeQuery("SHOW GLOBAL STATUS LIKE 'Innodb_buffer_pool_read_requests'")) {
                status.next();
                return status.getLong(2);
            }
        }

        @Override
        protected void setFormat(String name, int version) {
            server.execute("INSERT INTO " + database + "." + name + "cluster_version VALUES (" + version + ")");
        }
    }
}
