package dev.inlay.component.mysql;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.ErrorMessages;
import dev.inlay.internal.file.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Objects;
import java.util.Properties;
import org.mariadb.jdbc.Driver;

/** Opens connections, whose sessions are the same whatever the server's defaults are. Blocks. */
final class Connector {

    private static final String AUTHENTICATION = "mysql_native_password,caching_sha2_password,client_ed25519,parsec";
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----";

    /** Without strict mode the server would cut keys and change their characters. UTC has no hour that occurs twice. */
    private static final String SESSION =
            "SET sql_mode = 'STRICT_ALL_TABLES,NO_ENGINE_SUBSTITUTION', time_zone = '+00:00', autocommit = 1";

    private final ConnectionSettings settings;
    private final String schema;

    Connector(ConnectionSettings settings, String schema) {
        this.settings = settings;
        this.schema = schema;
    }

    String address() {
        return settings.dsn() + "/" + schema;
    }

    /** Fails if the server is read-only. Creates the schema if there is none. */
    Session open() throws SQLException {
        Connection connection = connect();
        try (Statement statement = connection.createStatement()) {
            // Otherwise a statement would go on waiting for a lock after its caller has given up.
            statement.execute(
                    "SET innodb_lock_wait_timeout = " + (settings.readTimeout().toSeconds() + 1));
            for (String variable : settings.variables()) {
                statement.execute("SET " + variable);
            }
            statement.execute(SESSION);
            // Repeatable read locks the gaps between keys, so that writers of new keys deadlock.
            statement.execute("SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED");
            Session session = new Session(connection, Math.min(settings.maxPacket(), maxPacket(statement)));
            session.checkWritable();
            useSchema(statement);
            return session;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    private static long maxPacket(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT @@max_allowed_packet")) {
            row.next();
            return row.getLong(1);
        }
    }

    private void useSchema(Statement statement) throws SQLException {
        try (ResultSet found = statement.executeQuery(
                "SELECT 1 FROM information_schema.schemata WHERE schema_name = '" + schema + "'")) {
            if (!found.next()) {
                statement.execute("CREATE DATABASE IF NOT EXISTS `" + schema + "`");
            }
        }
        statement.execute("USE `" + schema + "`");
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
