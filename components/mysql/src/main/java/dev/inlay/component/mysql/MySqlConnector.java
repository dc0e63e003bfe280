package dev.inlay.component.mysql;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.sql.Connector;
import dev.inlay.internal.sql.Session;
import dev.inlay.time.Durations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Properties;
import org.mariadb.jdbc.Driver;

/** Opens connections, whose sessions are the same whatever the server's defaults are. Blocks. */
final class MySqlConnector implements Connector {

    private static final String AUTHENTICATION = "mysql_native_password,caching_sha2_password,client_ed25519,parsec";
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----";

    /** Without strict mode the server would cut keys and change their characters. UTC has no hour that occurs twice. */
    private static final String SESSION =
            "SET sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION', time_zone = '+00:00', autocommit = 1";

    private final ConnectionSettings settings;
    private final String schema;
    private final Duration timeout;

    /** @param timeout that of a call, for messages */
    MySqlConnector(ConnectionSettings settings, String schema, Duration timeout) {
        this.settings = settings;
        this.schema = schema;
        this.timeout = timeout;
    }

    @Override
    public String address() {
        return settings.dsn() + "/" + schema;
    }

    /** Fails if the server is read-only. Creates the schema if there is none. */
    @Override
    public Session open() throws SQLException {
        Session session = new Session(connect());
        try {
            // Otherwise a statement would go on waiting for a lock after its caller has given up.
            session.execute(
                    "SET innodb_lock_wait_timeout = " + (settings.readTimeout().toSeconds() + 1));
            for (String variable : settings.variables()) {
                session.execute("SET " + variable);
            }
            session.execute(SESSION);
            // Repeatable read locks the gaps between keys, so that writers of new keys deadlock.
            session.execute("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED");
            long maxPacket = session.query("SELECT @@max_allowed_packet", row -> row.require(0, Long.class))
                    .get(0);
            session.markAs(new PacketLimit(Math.min(settings.maxPacket(), maxPacket)));
            checkWritable(session);
            useSchema(session);
            return session;
        } catch (SQLException | RuntimeException e) {
            session.close();
            throw e;
        }
    }

    /** Fails as a write would on a read-only server. Amazon Aurora marks its replicas by the second variable. */
    static void checkWritable(Session session) throws SQLException {
        List<String> flags = session.query(
                "SELECT CONCAT(@@global.read_only, ' ', @@global.innodb_read_only)",
                row -> row.require(0, String.class));
        if (!flags.get(0).matches("(0|OFF) (0|OFF)")) {
            throw MySqlException.readOnly();
        }
    }

    private void useSchema(Session session) throws SQLException {
        if (session.query("SELECT 1 FROM information_schema.schemata WHERE schema_name = ?", row -> true, schema)
                .isEmpty()) {
            session.execute("CREATE DATABASE IF NOT EXISTS `" + schema + "`");
        }
        session.execute("USE `" + schema + "`");
    }

    @Override
    public Fault classify(SQLException error) {
        return MySqlException.classify(error);
    }

    @Override
    public MySqlException failure(SQLException error, boolean isBeforeWork) {
        boolean isCallTimeout = error instanceof SQLTimeoutException && "08006".equals(error.getSQLState());
        SQLException cause = isCallTimeout
                ? new SQLTimeoutException(
                        "no response within " + Durations.format(timeout) + " (timeoutInSeconds)", "08006")
                : error;
        return new MySqlException(address(), cause, isBeforeWork);
    }

    private Connection connect() throws SQLException {
        try {
            return connect(settings.tls());
        } catch (SQLException e) {
            // The driver has neither a mode nor a code for this.
            if (settings.isTlsOptional() && String.valueOf(e.getMessage()).contains("ssl not enabled in the server")) {
                return connect(ConnectionSettings.Tls.OFF);
            }
            throw e;
        }
    }

    /** Not through {@code DriverManager}, which does not see the drivers of a child class loader. */
    private Connection connect(ConnectionSettings.Tls tls) throws SQLException {
        Properties options = new Properties();
        options.setProperty("user", settings.dsn().user());
        options.setProperty("password", settings.dsn().password());
        options.setProperty(
                "sslMode",
                switch (tls) {
                    case OFF -> "disable";
                    case UNVERIFIED -> "trust";
                    case VERIFIED -> "verify-full";
                });
        options.setProperty(
                "restrictedAuth",
                AUTHENTICATION + (settings.allowsCleartextPasswords() ? ",mysql_clear_password" : ""));
        // MySQL's caching_sha2_password needs it without TLS. The Go driver does the same.
        options.setProperty("allowPublicKeyRetrieval", "true");
        options.setProperty("allowLocalInfile", "false");
        options.setProperty("permitRedirect", "false");
        options.setProperty("useAffectedRows", "true");
        options.setProperty("connectTimeout", millis(settings.connectTimeout()));
        options.setProperty("socketTimeout", millis(settings.readTimeout()));
        String attributes = settings.attributes();
        if (attributes != null) {
            options.setProperty("connectionAttributes", attributes);
        }
        Path authorities = settings.authorities();
        if (authorities != null) {
            options.setProperty("serverSslCert", certificates(authorities));
        }
        return Objects.requireNonNull(new Driver().connect("jdbc:mariadb://" + settings.dsn() + "/", options));
    }

    private static String millis(Duration duration) {
        return Long.toString(Math.min(duration.toMillis(), Integer.MAX_VALUE));
    }

    /** The text, because the driver would take a name for a URL. Read for each connection, so that the file can be replaced. */
    private static String certificates(Path file) {
        String fault;
        try {
            String pem = TextFiles.decodeLeniently(Files.readAllBytes(file));
            if (pem.contains(CERTIFICATE)) {
                return pem.substring(pem.indexOf(CERTIFICATE));
            }
            fault = file + " has no certificate";
        } catch (IOException e) {
            fault = ErrorMessages.of(e);
        }
        throw new InvalidComponentException(
                "metadata field 'pemPath': " + fault + " (expected: a PEM file with the certificates to trust)");
    }
}
