package dev.inlay.brokers;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.postgres.internal.PostgresClusterStoreFactory;
import dev.inlay.formats.ReleasedClusterTasksKit;
import dev.inlay.formats.StoredClusterKit;
import dev.inlay.formats.StoredClusterTasksKit;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(SharedPostgres.class)
class StoredPostgresClusterTests extends StoredClusterKit {

    private final PostgresServer server;

    StoredPostgresClusterTests(PostgresServer server) {
        this.server = server;
    }

    @Override
    protected Chosen chosen() {
        return new Chosen(
                1798370105565431L,
                "2fa8cdbd-397b-4d9a-8f1d-26dbb8d033d8",
                32975,
                "2eea68ab-5dbd-4949-a78d-6c28e589ba8f",
                "a29b744c9b41ca2f");
    }

    @Override
    protected ComponentFactory factory() {
        return new PostgresClusterStoreFactory();
    }

    @Override
    protected Map<String, String> load() throws IOException, SQLException {
        return LoadedDatabase.of(server, "cedbf669/cluster-postgresql.sql").metadata();
    }

    @Nested
    class Tasks extends StoredClusterTasksKit {

        @Override
        protected Failure failure() {
            return new Failure(Instant.parse("2026-11-02T08:51:34.336682Z"), "d41e368810d09a71", "vm:23458");
        }

        @Override
        protected ComponentFactory factory() {
            return new PostgresClusterStoreFactory();
        }

        @Override
        protected Map<String, String> load() throws IOException, SQLException {
            return LoadedDatabase.of(server, "after-89d4ba38/cluster-tasks-postgresql.sql")
                    .metadata();
        }
    }

    @Nested
    class ReleasedTasks extends ReleasedClusterTasksKit {

        @Override
        protected Failure failure() {
            return new Failure(Instant.parse("2026-11-02T08:59:04.985622Z"), "562f6cf6aaddc385", "vm:15321");
        }

        @Override
        protected ComponentFactory factory() {
            return new PostgresClusterStoreFactory();
        }

        @Override
        protected Map<String, String> load() throws IOException, SQLException {
            return LoadedDatabase.of(server, "29c4e4d7/cluster-tasks-postgresql.sql")
                    .metadata();
        }
    }
}
