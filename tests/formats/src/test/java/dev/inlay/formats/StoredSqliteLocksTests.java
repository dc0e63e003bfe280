package dev.inlay.formats;

import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.component.ComponentManifest;
import dev.inlay.internal.lock.RawLockClient;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("NullAway.Init")
class StoredSqliteLocksTests extends StoredLocksKit {

    @TempDir
    Path folder;

    private Path file;

    @Override
    protected ComponentManifest load() throws IOException, SQLException {
        file = LoadedStore.sqlite("cedbf669/locks-sqlite.sql", folder);
        return manifest("lock.sqlite", Map.of("connectionString", file.toString()));
    }

    @Override
    protected long raiseToken(long amount) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "UPDATE lock_token SET token = token + " + amount + " RETURNING token")) {
            return row.getLong(1);
        }
    }

    @ParameterizedTest
    @CsvSource({"2026-11-02T09:00:00Z, false", "2026-11-02T09:00:00.001Z, true"})
    void aLockKeepsItsExpiry(String now, boolean isFree) throws Exception {
        RawLockClient locks = start(load(), now).client(RawLockClient.class);

        assertThat(locks.tryLock("locks", "Zürich", "bob", 60).block(LIMIT)).isEqualTo(isFree);
    }
}
