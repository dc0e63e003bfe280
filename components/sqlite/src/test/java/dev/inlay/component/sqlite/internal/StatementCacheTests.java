package dev.inlay.component.sqlite.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.internal.sql.Session;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatementCacheTests {

    private SqliteDatabase database;
    private Session session;

    @BeforeEach
    void open(@TempDir Path folder) throws SQLException {
        // Without a write-ahead log, a reader keeps writers out.
        database = new SqliteDatabase(SqliteAddress.of(folder.resolve("test.db")), Duration.ZERO, false);
        session = Session.withStatementCache(database.open());
        session.execute("CREATE TABLE numbers (n INTEGER PRIMARY KEY)");
        session.execute("INSERT INTO numbers VALUES (1), (2)");
    }

    @AfterEach
    void close() {
        session.close();
    }

    @Test
    void aResultThatWasNotReadToItsEndKeepsNoLock() throws SQLException {
        List<Long> read = new ArrayList<>();
        session.execute("SELECT * FROM numbers");
        session.queryWhile("SELECT n FROM numbers ORDER BY n", row -> !read.add(row.require(0, Long.class)));

        assertThat(read).containsExactly(1L);
        try (Session other = new Session(database.open())) {
            assertThat(other.update("DELETE FROM numbers")).isEqualTo(2);
        }
    }

    @Test
    void aStatementWorksAgainAfterAFailure() throws SQLException {
        String absolute = "SELECT abs(?)";
        assertThatExceptionOfType(SQLException.class)
                .isThrownBy(() -> session.query(absolute, row -> row.require(0, Long.class), Long.MIN_VALUE))
                .withMessageContaining("overflow");

        assertThat(session.query(absolute, row -> row.require(0, Long.class), -1))
                .containsExactly(1L);
    }

    @Test
    void batchesAndSingleExecutionsOfAStatementLeaveNothingToEachOther() throws SQLException {
        String insert = "INSERT INTO numbers VALUES (?)";

        assertThat(session.batch(insert, List.of(new Object[] {3}, new Object[] {4})))
                .containsExactly(1, 1);
        assertThat(session.update(insert, 5)).isEqualTo(1);
        assertThatExceptionOfType(SQLException.class)
                .isThrownBy(() -> session.batch(insert, List.of(new Object[] {1}, new Object[] {99})));
        assertThat(session.update(insert, 6)).isEqualTo(1);
        assertThat(session.batch(insert, List.of(new Object[] {7}, new Object[] {8})))
                .containsExactly(1, 1);
        assertThat(session.batch(insert, List.of())).isEmpty();
        assertThat(session.batch(insert, List.of(new Object[] {9}, new Object[] {10})))
                .containsExactly(1, 1);

        assertThat(session.query("SELECT n FROM numbers ORDER BY n", row -> row.require(0, Integer.class)))
                .containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
    }

    @Test
    void onlyMarkersAreTakenForParameters() throws SQLException {
        assertThat(session.query("SELECT '$1?'", row -> row.require(0, String.class)))
                .containsExactly("$1?");
        assertThat(session.query("SELECT $2 || $1 || $2 AS a$1", row -> row.require("a$1", String.class), "a", "b"))
                .containsExactly("bab");
    }
}
