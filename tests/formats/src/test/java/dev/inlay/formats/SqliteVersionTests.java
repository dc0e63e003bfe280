package dev.inlay.formats;

import static dev.inlay.formats.LoadedStore.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.Component;
import dev.inlay.component.PermanentFailure;
import dev.inlay.testkit.component.TestManifest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@SuppressWarnings("NullAway.Init")
class SqliteVersionTests {

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({
        "state.sqlite, 002a84f9/state.sql, migrations, 1, ''",
        "state.sqlite, 002a84f9/state.sql, migrations, 1, ?mode=ro",
        "nameresolution.sqlite, 002a84f9/names.sql, nr-migrations, 1, ''",
        "pubsub.sqlite, 9b05492e/events-sqlite.sql, pubsub-migrations, 5, ''",
        "lock.sqlite, cedbf669/locks-sqlite.sql, lock-migrations, 4, ''"
    })
    void aNewerFileIsRefusedForGoodAndStaysAsItIs(
            String type, String fixture, String row, int supported, String options) throws Exception {
        Path file = LoadedStore.sqlite(fixture, folder);
        execute(file, "PRAGMA journal_mode=WAL; UPDATE metadata SET value = '99'");
        byte[] before = Files.readAllBytes(file);

        assertThatThrownBy(() -> open(type, file + options))
                .hasMessageContainingAll(file.toString(), row, "format version 99", "up to " + supported, "cure:")
                .isInstanceOfSatisfying(PermanentFailure.class, failure -> assertThat(failure.isPermanent())
                        .isTrue());

        assertThat(file).hasBinaryContent(before);
    }

    /** So the release can open it after a rollback, and daprd finds its own numbers. */
    @ParameterizedTest
    @CsvSource({
        "state.sqlite, 002a84f9/state.sql",
        "nameresolution.sqlite, 002a84f9/names.sql",
        "pubsub.sqlite, 9b05492e/events-sqlite.sql",
        "lock.sqlite, cedbf669/locks-sqlite.sql"
    })
    void aNewFileHasTheTablesAndTheVersionOfTheRelease(String type, String fixture) throws Exception {
        Path file = folder.resolve("new.db");

        open(type, file.toString());

        assertThat(layout(file)).contains("migrations=").isEqualTo(layout(LoadedStore.sqlite(fixture, folder)));
    }

    @ParameterizedTest
    @CsvSource({"state.sqlite, 002a84f9/state.sql", "nameresolution.sqlite, 002a84f9/names.sql"})
    void tablesWithoutAVersionGetVersion1(String type, String fixture) throws Exception {
        Path file = LoadedStore.sqlite(fixture, folder);
        String released = layout(file);
        execute(file, "DROP TABLE metadata");

        open(type, file.toString());

        assertThat(layout(file)).isEqualTo(released);
    }

    private static void open(String type, String address) {
        Component component =
                TestManifest.of(type).with("connectionString", address).create(Component.class);
        try {
            component.init().block(LIMIT);
        } finally {
            component.close().block(LIMIT);
        }
    }

    private static void execute(Path file, String statements) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement()) {
            statement.executeUpdate(statements);
        }
    }

    private static String layout(Path file) throws SQLException {
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(
                        "SELECT group_concat(sql, char(10) ORDER BY sql) FROM (SELECT sql"
                                + " FROM sqlite_master UNION SELECT key || '=' || value FROM metadata WHERE key LIKE '%migrations')")) {
            return row.getString(1);
        }
    }
}
