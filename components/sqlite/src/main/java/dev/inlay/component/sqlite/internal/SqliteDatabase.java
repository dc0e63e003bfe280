package dev.inlay.component.sqlite.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.jni.SqliteLibrary;
import dev.inlay.internal.sql.BlockingMigrator;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SqlDialect;
import dev.inlay.internal.sql.SqlFormat;
import dev.inlay.internal.sql.VersionMark;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;

/**
 * Opens connections to a SQLite database. All methods block.
 *
 * <p>Durability: by default, the journal is a write-ahead log and {@code synchronous} is FULL, so that committed data
 * survives a crash and a power failure. Dapr's driver has the same defaults. {@code _pragma=synchronous(NORMAL)} in the
 * connection string is faster and less safe.
 */
public final class SqliteDatabase {

    private static final Pattern IDENTIFIER = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private final SqliteAddress address;
    private final Duration busyTimeout;
    private final boolean writeAheadLog;

    /**
     * @param address its address
     * @param busyTimeout how long to wait for a lock of another connection or process
     * @param writeAheadLog whether the journal is a write-ahead log, with which readers and writers do not block each
     *     other
     */
    public SqliteDatabase(SqliteAddress address, Duration busyTimeout, boolean writeAheadLog) {
        this.address = address;
        this.busyTimeout = busyTimeout;
        this.writeAheadLog = writeAheadLog;
    }

    public SqliteAddress address() {
        return address;
    }

    /**
     * Creates the folder of the file if it does not exist; only the owner has access.
     *
     * @throws SqliteOpenException if it cannot be created
     */
    public void prepareFolder() {
        Path file = address.file();
        if (file == null || address.readOnly()) {
            return;
        }
        if (Files.isDirectory(file)) {
            throw new SqliteOpenException(address, "it is a folder (cure: name a file in it)", null, true);
        }
        Path folder = file.getParent();
        if (folder == null) {
            return;
        }
        if (Files.isDirectory(folder)) {
            if (!Files.exists(file) && !Files.isWritable(folder)) {
                throw new SqliteOpenException(
                        address,
                        "its folder cannot be written by this user (cure: a path in a folder that can be)",
                        null,
                        true);
            }
            return;
        }
        try {
            createFolder(folder);
        } catch (IOException e) {
            throw new SqliteOpenException(
                    address,
                    "its folder cannot be made: " + ErrorMessages.of(e)
                            + " (cure: a path whose folder exists or can be made by this user)",
                    e,
                    !isPossibleIn(folder));
        }
    }

    /** Whether creating the folder can succeed later, for example after a full disk was cleaned up. */
    private static boolean isPossibleIn(Path folder) {
        Path nearest = folder;
        while (nearest != null && !Files.exists(nearest)) {
            nearest = nearest.getParent();
        }
        return nearest != null && Files.isDirectory(nearest) && Files.isWritable(nearest);
    }

    private static void createFolder(Path folder) throws IOException {
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createDirectories(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(folder);
        }
    }

    /**
     * Opens a connection. The caller begins and ends transactions by statements.
     *
     * @throws SqliteOpenException if it cannot be opened; the message contains the cause and the cure
     */
    public Connection open() {
        SqliteLibrary.load();
        SQLiteConfig config = new SQLiteConfig();
        config.setBusyTimeout(Math.toIntExact(busyTimeout.toMillis()));
        config.setReadOnly(address.readOnly());
        config.setSharedCache(false);
        Connection connection = null;
        try {
            connection = config.createConnection("jdbc:sqlite:" + address.uri());
            configure(new Session(connection));
            return connection;
        } catch (SQLException e) {
            closeQuietly(connection);
            throw new SqliteOpenException(address, cure(e), e, isDamaged(code(e)));
        }
    }

    /**
     * Applies the missing steps, all or none; in a read-only database it only checks the version. As with Dapr, the version is
     * the number of applied steps, in a row of the metadata table. Several processes may call it at the same time.
     *
     * @param metadataTable a checked identifier
     * @param versionKey the key of that row
     * @param steps one statement each, in order
     * @throws SqliteOpenException if the tables have a newer version; the connection is closed then
     */
    public void migrate(Connection connection, String metadataTable, String versionKey, List<String> steps)
            throws SQLException {
        BlockingMigrator migrator =
                new BlockingMigrator(connection, SqlDialect.SQLITE, format(metadataTable, versionKey, steps));
        try {
            if (address.readOnly()) {
                migrator.check();
            } else {
                migrator.migrate();
            }
        } catch (NewerFormatException e) {
            closeQuietly(connection);
            throw new SqliteOpenException(address, ErrorMessages.of(e), e, true);
        }
    }

    static SqlFormat format(String metadataTable, String versionKey, List<String> steps) {
        return new SqlFormat(
                "the row '" + versionKey + "' of its table " + metadataTable,
                VersionMark.metadataRow(metadataTable, versionKey),
                steps.stream().map(List::of).toList());
    }

    private void configure(Session session) throws SQLException {
        if (!address.readOnly()) {
            session.execute("PRAGMA journal_mode=" + journalMode());
            session.execute("PRAGMA synchronous=FULL");
        }
        for (String pragma : address.pragmas()) {
            session.execute("PRAGMA " + pragma);
        }
        // The first thing that reads the file: one that is no database is found out here, not by the first request.
        session.execute("SELECT count(*) FROM sqlite_master");
    }

    private String journalMode() {
        if (address.file() == null) {
            return "MEMORY";
        }
        return writeAheadLog ? "WAL" : "DELETE";
    }

    private static SQLiteErrorCode code(SQLException e) {
        return SQLiteErrorCode.getErrorCode(e.getErrorCode() & 0xff);
    }

    private static boolean isDamaged(SQLiteErrorCode code) {
        return code == SQLiteErrorCode.SQLITE_NOTADB || code == SQLiteErrorCode.SQLITE_CORRUPT;
    }

    private String cure(SQLException e) {
        return switch (code(e)) {
            case SQLITE_NOTADB, SQLITE_CORRUPT ->
                "it is no SQLite database or is damaged (cure: restore it, or move it away and start with an empty one)";
            case SQLITE_CANTOPEN, SQLITE_PERM, SQLITE_AUTH ->
                "the file cannot be opened or made (cure: a path that this user may read and write; with mode=ro, one"
                        + " that exists)";
            case SQLITE_READONLY ->
                "it cannot be written (cure: let this user write the file and its folder, or say mode=ro)";
            case SQLITE_BUSY, SQLITE_LOCKED ->
                "another process has locked it for longer than busyTimeout, " + busyTimeout.toMillis()
                        + "ms (cure: stop that process, or a longer busyTimeout)";
            default -> String.valueOf(e.getMessage());
        };
    }

    /**
     * Checks that a name can be used as an SQL identifier.
     *
     * @throws InvalidComponentException naming the metadata field
     */
    public static String identifier(String field, String name) {
        if (!IDENTIFIER.matcher(name).matches()) {
            throw new InvalidComponentException("metadata field '" + field + "' has '" + name
                    + "' (expected: a table name of letters, digits and underscores that does not begin with a digit)");
        }
        return name;
    }

    /** Closes a connection or statement and ignores failures. */
    public static void closeQuietly(@Nullable AutoCloseable unused) {
        if (unused == null) {
            return;
        }
        try {
            unused.close();
        } catch (Exception ignored) {
            // Nothing was pending on it, and nobody could do anything about it.
        }
    }
}
