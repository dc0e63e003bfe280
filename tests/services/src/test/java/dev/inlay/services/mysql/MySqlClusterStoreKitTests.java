package dev.inlay.services.mysql;

import dev.inlay.cluster.internal.ClusterStore;
import dev.inlay.testkit.cluster.internal.ClusterStoreKit;
import dev.inlay.testkit.internal.server.MySqlServer;
import dev.inlay.testkit.internal.server.MySqlServer.Vendor;
import dev.inlay.time.TimeSource;
import org.junit.jupiter.api.Nested;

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

    abstract static class OnServer extends ClusterStoreKit {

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

        @Override
        protected void setFormat(String name, int version) {
            server.execute("INSERT INTO " + database + "." + name + "cluster_version VALUES (" + version + ")");
        }
    }
}
