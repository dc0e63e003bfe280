package dev.inlay.component.mysql.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.support.ErrorMessages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import org.mariadb.jdbc.Driver;

/**
 * Connects as a connection string says, with MariaDB's driver.
 *
 * @param countsFoundRows see {@link ServerAccess#countsFoundRows}
 */
record DsnOpener(ConnectionSettings settings, String schema, boolean countsFoundRows) implements SessionOpener {

    private static final String AUTHENTICATION = "mysql_native_password,caching_sha2_password,client_ed25519,parsec";
    private static final String CERTIFICATE = "-----BEGIN CERTIFICATE-----";

    @Override
    public String address() {
        return settings.dsn() + "/" + schema;
    }

    @Override
    public Session open() throws SQLException {
        Session session = new Session(connect());
        try {
            for (String variable : settings.variables()) {
                session.execute("SET " + variable);
            }
            session.limitPacket(settings.maxPacket());
            return session;
        } catch (SQLException | RuntimeException e) {
            session.close();
            throw e;
        }
    }

    /** The settings contain the password. */
    @Override
    public String toString() {
        return address();
    }

    private Connection connect() throws SQLException {
        try {
            return connect(settings.tls());
        } catch (SQLException e) {
            // The driver has neither a mode nor a code for this.
            if (!String.valueOf(e.getMessage()).contains("ssl not enabled in the server")) {
                throw e;
            } else if (settings.isTlsOptional()) {
                return connect(ConnectionSettings.Tls.OFF);
            }
            throw new SQLException(
                    e.getMessage() + " (cure: enable TLS there, or add tls=false to the connection string)",
                    e.getSQLState(),
                    e.getErrorCode(),
                    e);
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
        options.setProperty("allowMultiQueries", "true");
        options.setProperty("allowLocalInfile", "false");
        options.setProperty("permitRedirect", "false");
        options.setProperty("useAffectedRows", Boolean.toString(!countsFoundRows));
        // The bulk protocol does not count the rows of each statement.
        options.setProperty("useBulkStmtsForInserts", "false");
        options.setProperty("connectTimeout", SessionOpener.millis(settings.connectTimeout()));
        options.setProperty("socketTimeout", SessionOpener.millis(settings.readTimeout()));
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

    /** The text, because the driver would take a name for a URL. Read for each connection, so that the file can be replaced. */
    private static String certificates(Path file) {
        String fault;
        try {
            String pem = Pem.text(Files.readAllBytes(file));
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
