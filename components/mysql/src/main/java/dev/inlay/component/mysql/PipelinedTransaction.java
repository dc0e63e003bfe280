package dev.inlay.component.mysql;

import dev.inlay.internal.sql.Connector;
import dev.inlay.internal.sql.Session;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;

/**
 * A transaction that sends its statements together, with the next query or with the commit. The server skips those that follow a failed one.
 * Values are {@link Literals}. Blocks.
 */
final class PipelinedTransaction {

    private static final int PACKET_HEADER_BYTES = 64;

    /** A session has no place for what only this component knows about it. */
    private static final Map<Session, Abilities> SESSIONS = Collections.synchronizedMap(new WeakHashMap<>());

    private final Session session;
    private final boolean joinsStatements;
    private final List<String> unsent = new ArrayList<>();

    private record Abilities(AutoCommitSwitch control, boolean joinsStatements) {}

    /** The statements of a transaction. */
    interface Body<T> {
        T run(PipelinedTransaction transaction) throws SQLException;
    }

    /** Reads the row on which a result stands. */
    interface RowReader {
        void read(ResultSet row) throws SQLException;
    }

    private PipelinedTransaction(Session session, boolean joinsStatements) {
        this.session = session;
        this.joinsStatements = joinsStatements;
    }

    /** For each new session. A proxy may refuse several statements in one text, and a data source ignores {@code allowMultiQueries}. */
    static void prepare(Session session, AutoCommitSwitch control) throws SQLException {
        boolean joinsStatements = true;
        try {
            session.execute("DO 1; DO 1");
        } catch (SQLException e) {
            if (MySqlException.classify(e) != Connector.Fault.OTHER) {
                throw e;
            }
            joinsStatements = false;
        }
        SESSIONS.put(session, new Abilities(control, joinsStatements));
    }

    /** Commits all statements of the body, or none. */
    static <T> T run(Session session, Body<T> body) throws SQLException {
        Abilities abilities = Objects.requireNonNull(SESSIONS.get(session), "the session is not prepared");
        PipelinedTransaction transaction = new PipelinedTransaction(session, abilities.joinsStatements());
        try {
            transaction.update(abilities.control().begin());
            T result = body.run(transaction);
            transaction.query(abilities.control().afterwards(), row -> {});
            return result;
        } catch (SQLException | RuntimeException | Error e) {
            try {
                abilities.control().rollBack(session);
            } catch (SQLException broken) {
                session.close();
            }
            throw e;
        }
    }

    /** A failure of the statement is that of the next query, or of the commit. */
    void update(String sql) {
        unsent.add(sql);
    }

    void query(String sql, RowReader reader) throws SQLException {
        unsent.add(sql);
        if (joinsStatements) {
            send(unsent, reader);
        } else {
            for (String each : unsent) {
                send(List.of(each), reader);
            }
        }
        unsent.clear();
    }

    private void send(List<String> statements, RowReader reader) throws SQLException {
        String sql = String.join("; ", statements);
        // The server would close the connection.
        if (sql.length() + PACKET_HEADER_BYTES > session.maxPacket()) {
            throw new SQLException("the statements do not fit into max_allowed_packet");
        }
        try (Statement statement = session.connection().createStatement()) {
            statement.setEscapeProcessing(false);
            boolean hasRows = statement.execute(sql);
            for (int more = statements.size() - 1; more > 0; more--) {
                hasRows = statement.getMoreResults();
            }
            if (hasRows) {
                ResultSet rows = statement.getResultSet();
                while (rows.next()) {
                    reader.read(rows);
                }
            }
        }
    }
}
