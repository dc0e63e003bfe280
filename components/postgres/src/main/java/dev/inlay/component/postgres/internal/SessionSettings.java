package dev.inlay.component.postgres.internal;

import dev.inlay.internal.sql.PostgresProcessLimit;
import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SessionSetup;
import dev.inlay.internal.sql.Work;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The server's settings for the statements of one component. Components share connections, so a session is switched when another one has
 * used it last. Behind a pooler they are set for each transaction: settings of the session would be missing in the next transaction, and
 * would reach the pooler's other clients.
 */
final class SessionSettings implements SessionSetup {

    private final PostgresConnector connector;
    private final Map<String, String> ofUser;
    private final TableLocation location;
    private final Map<String, String> ofStatements;

    /** With those of the location, once that is known. */
    private volatile @Nullable Map<String, String> own;

    /** @param ofUser the settings of the connection string, which a pooler does not pass on */
    SessionSettings(
            PostgresConnector connector,
            Map<String, String> ofUser,
            TableLocation location,
            Map<String, String> ofStatements) {
        this.connector = connector;
        this.ofUser = ofUser;
        this.location = location;
        this.ofStatements = ofStatements;
    }

    @Override
    public <T> @Nullable T run(Session session, Work<T> work) throws SQLException {
        connector.checkUrl(session);
        try {
            return connector.isPooled() ? runBehindPooler(session, work) : runDirectly(session, work);
        } catch (SQLException e) {
            // A revoked user stays logged in, but has no rights and finds no tables.
            if (String.valueOf(e.getSQLState()).startsWith("42")
                    && session.isOpen()
                    && connector.hasFormerUser(session)) {
                throw new SessionLogins.OutdatedException(e);
            }
            throw e;
        }
    }

    private <T> @Nullable T runDirectly(Session session, Work<T> work) throws SQLException {
        Map<String, String> wanted = own(session);
        Map<String, String> former = session.setup() instanceof SessionSettings other ? other.own(session) : Map.of();
        if (!former.equals(wanted)) {
            StringBuilder change = new StringBuilder();
            former.keySet()
                    .forEach(name -> change.append(connector.initialSettings().reset(name))
                            .append("; "));
            session.execute(change + ServerSettings.statement(wanted, false));
        }
        session.markAs(this);
        return work.run(session);
    }

    private <T> @Nullable T runBehindPooler(Session session, Work<T> work) throws SQLException {
        Map<String, String> all = new LinkedHashMap<>(ofUser);
        all.putAll(connector.initialSettings().settings());
        all.putAll(own(session));
        return session.transaction(open -> {
            try (Statement statement = open.connection().createStatement()) {
                statement.setEscapeProcessing(false);
                statement.execute("set transaction isolation level read committed; select "
                        + PostgresProcessLimit.OF_TRANSACTION + "; " + ServerSettings.statement(all, true));
                statement.getMoreResults();
                ResultSet process = statement.getResultSet();
                process.next();
                open.identify(process.getString(1));
            }
            return work.run(open);
        });
    }

    private Map<String, String> own(Session session) throws SQLException {
        Map<String, String> known = own;
        if (known == null) {
            known = new HashMap<>(location.settings(session, connector.initialSettings()));
            known.putAll(ofStatements);
            own = known;
        }
        return known;
    }
}
