package dev.inlay.component.postgres;

import dev.inlay.internal.sql.Session;
import dev.inlay.internal.sql.SessionSetup;
import dev.inlay.internal.sql.Work;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The server's settings for the statements of one component. Components share connections, so a session is switched when another one has
 * used it last. Behind a pooler they are set for each transaction: settings of the session would be missing in the next transaction, and
 * would reach the pooler's other clients.
 */
final class SessionSettings implements SessionSetup {

    private final PostgresConnector connector;
    private final Map<String, String> own;
    private final String ofTransaction;

    /** @param ofUser the settings of the connection string, which a pooler does not pass on */
    SessionSettings(PostgresConnector connector, Map<String, String> ofUser, Map<String, String> own) {
        this.connector = connector;
        this.own = own;
        Map<String, String> all = new HashMap<>(ofUser);
        all.putAll(own);
        this.ofTransaction = "set transaction isolation level read committed; " + ServerSettings.statement(all, true);
    }

    @Override
    public <T> @Nullable T run(Session session, Work<T> work) throws SQLException {
        if (connector.isPooled()) {
            return session.transaction(open -> {
                open.execute(ofTransaction);
                return work.run(open);
            });
        }
        Map<String, String> former = session.setup() instanceof SessionSettings other ? other.own : Map.of();
        if (!former.equals(own)) {
            StringBuilder change = new StringBuilder();
            former.keySet().forEach(name -> change.append("reset ").append(name).append("; "));
            session.execute(change + ServerSettings.statement(own, false));
        }
        session.markAs(this);
        return work.run(session);
    }
}
