package dev.inlay.formats;

import dev.inlay.testkit.internal.workflow.StoredWorkflowIndex;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.Statement;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The index of workflows in SQLite and Redis. */
class StoredWorkflowIndexTests {

    private static final String SQLITE = "after-cedbf669/workflow-index-sqlite.sql";
    private static final String NOW = "2026-11-02T09:00:00Z";

    @ParameterizedTest
    @ValueSource(strings = {SQLITE, "after-cedbf669/workflow-index.redis"})
    void anIndexOpensWithItsRowsAndTombstones(String fixture, @TempDir Path folder) throws Exception {
        try (LoadedStore store = new LoadedStore(fixture, folder, NOW)) {
            StoredWorkflowIndex.assertOpens(store.direct());
        }
    }

    @Test
    void aNewerIndexIsRefused(@TempDir Path folder) throws Exception {
        try (LoadedStore store = new LoadedStore(SQLITE, folder, NOW);
                Connection connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("stored.db"));
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("INSERT INTO state_workflow_version VALUES (99)");

            StoredWorkflowIndex.assertIsRefused(store.direct());
        }
    }
}
