package dev.inlay.brokers;

import dev.inlay.state.StateStore;
import dev.inlay.testkit.component.Failover;
import dev.inlay.testkit.postgres.PostgresPair;
import dev.inlay.testkit.state.StateStoreKit;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

class PostgresStateStoreKitTests {

    private static PostgresPair servers;

    @BeforeAll
    static void startServers(@TempDir Path folder) throws IOException, SQLException {
        servers = PostgresServer.startPair(folder);
    }

    @AfterAll
    static void stopServers() throws IOException {
        servers.close();
    }

    private static String execute(String sql) {
        try {
            return servers.execute("postgres", sql);
        } catch (SQLException e) {
            throw new AssertionError(e);
        }
    }

    abstract static class Kit extends StateStoreKit {

        private final String version;

        Kit(String version) {
            this.version = version;
        }

        @Override
        protected StateStore createStore() {
            execute("create schema if not exists " + version + "; do $$ begin if to_regclass('" + version
                    + ".state') is not null then delete from " + version + ".state; end if; end $$");
            return createSecondClient();
        }

        @Override
        protected StateStore createSecondClient() {
            return PostgresStores.create(
                    version,
                    Map.of(
                            "connectionString",
                            "postgres://postgres@127.0.0.1:" + servers.address().port()
                                    + "/postgres?sslmode=disable&search_path=" + version,
                            "maxConns",
                            "3"));
        }

        @Override
        protected Runnable connectionCut() {
            return servers.address()::cut;
        }

        @Override
        protected Failover plannedFailover() throws Exception {
            servers.ensureStandby();
            return servers;
        }

        @Override
        protected void letTimePass(Duration time) {
            execute("update %1$s.state set %2$s = %2$s - interval '%3$d ms' where %2$s is not null"
                    .formatted(version, version.equals("v1") ? "expiredate" : "expires_at", time.toMillis()));
        }

        @Override
        protected @Nullable String malformedEtag() {
            return version.equals("v1") ? "not-a-number" : null;
        }
    }

    @Nested
    class V1 extends Kit {

        V1() {
            super("v1");
        }
    }

    @Nested
    class V2 extends Kit {

        V2() {
            super("v2");
        }
    }
}
