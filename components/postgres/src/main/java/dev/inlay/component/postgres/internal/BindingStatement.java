package dev.inlay.component.postgres.internal;

import dev.inlay.binding.BindingException;
import dev.inlay.internal.sql.Session;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The SQL of a call of the binding, with its parameters. */
record BindingStatement(String sql, ScriptText text, JsonParameters parameters) {

    /** The only statement with parameters that {@code PREPARE} refuses. */
    private static final Pattern CALL = Pattern.compile("(?i)\\s*call\\b");
    /** Has rows, and can run in a transaction, which the driver needs to read a result in parts. */
    private static final Pattern QUERY = Pattern.compile("(?is)(?:[\\s(]|--[^\\n]*+|/\\*[^*]*+\\*/)*+"
            + "(?:select|with|values|table|(?:insert|update|delete|merge)\\b.*?\\breturning)\\b");
    /** The driver closes a connection on which a script has left these changed. {@code ALTER SYSTEM} must stand alone. */
    private static final Pattern DRIVERS_SETTINGS =
            Pattern.compile("(?is)(?!\\s*alter\\s+system\\b).*?\\b(?:datestyle|client_encoding)\\b");

    private static final List<String> RESTORE = List.of("set datestyle = iso", "set client_encoding = utf8");

    private static final String ARRAY_TYPES = """
            select t.typcategory = 'A' from pg_prepared_statements s
            cross join unnest(s.parameter_types) with ordinality p (type, place) join pg_type t on t.oid = p.type
            where s.name = 'inlay_types' order by p.place""";

    /** @throws BindingException if the metadata is invalid */
    static BindingStatement of(Map<String, String> metadata) {
        String sql = metadata.getOrDefault("sql", "");
        if (sql.isBlank() || sql.indexOf(0) >= 0) {
            throw BindingException.invalidRequest(
                    "required metadata not set: sql (expected: a statement without U+0000)");
        }
        JsonParameters parameters = JsonParameters.of(metadata.getOrDefault("params", ""));
        ScriptText text = ScriptText.of(sql);
        int count = parameters.size();
        boolean usesEach = text.indexes().size() == count
                && text.indexes().stream().allMatch(index -> index >= 0 && index < count);
        if (count > 0 && !(usesEach && text.isOneStatement())) {
            throw BindingException.invalidRequest("sql does not match its " + count
                    + " params (expected: one statement with closed quotes, and a value for each of $1, $2, …)");
        }
        return new BindingStatement(sql, text, parameters);
    }

    /** About how much memory it takes. */
    long size() {
        return 2L * sql.length() + parameters.bytes();
    }

    /**
     * Executes the SQL, and returns the number of rows that its last statement has changed or returned.
     *
     * @param rows gets each row as a JSON array
     */
    long execute(Session session, Consumer<byte[]> rows) throws SQLException {
        boolean restores =
                parameters.size() == 0 && DRIVERS_SETTINGS.matcher(sql).lookingAt();
        boolean isQuery = text.isOneStatement() && QUERY.matcher(sql).lookingAt();
        if (isQuery && !restores && text.indexes().size() == parameters.size()) {
            return Objects.requireNonNull(session.transaction(open -> executePrepared(open, rows)));
        }
        return parameters.size() > 0
                ? executePrepared(session, rows)
                : executeScript(session, restores ? RESTORE : List.of(), rows);
    }

    /** @param after statements whose results do not count */
    private long executeScript(Session session, List<String> after, Consumer<byte[]> rows) throws SQLException {
        StringBuilder script = new StringBuilder(sql);
        after.forEach(each -> script.append("\n; ").append(each));
        try (Statement statement = session.connection().createStatement()) {
            statement.setEscapeProcessing(false);
            List<Long> counts = read(statement, statement.execute(script.toString()), rows);
            int last = counts.size() - after.size() - 1;
            return last < 0 ? 0 : counts.get(last);
        }
    }

    private long executePrepared(Session session, Consumer<byte[]> rows) throws SQLException {
        List<Boolean> arrays = arrayTypes(session);
        try (PreparedStatement statement = session.connection().prepareStatement(text.jdbc())) {
            int position = 1;
            for (int index : text.indexes()) {
                // Lets the server infer the type from the statement.
                statement.setObject(position++, parameters.text(index, arrays.get(index)), Types.OTHER);
            }
            statement.setFetchSize(Session.FIRST_FETCH_ROWS);
            return read(statement, statement.execute(), rows).get(0);
        }
    }

    /** For each result the number of its rows. */
    private static List<Long> read(Statement statement, boolean firstHasRows, Consumer<byte[]> rows)
            throws SQLException {
        List<Long> counts = new ArrayList<>();
        for (boolean hasRows = firstHasRows;
                hasRows || statement.getLargeUpdateCount() >= 0;
                hasRows = statement.getMoreResults()) {
            counts.add(hasRows ? read(statement.getResultSet(), rows) : statement.getLargeUpdateCount());
        }
        return counts;
    }

    private static long read(ResultSet result, Consumer<byte[]> rows) throws SQLException {
        return Session.readInParts(result, () -> {
            byte[] row = RowJson.of(result);
            rows.accept(row);
            return row.length;
        });
    }

    /** For each parameter whether it is an array. The driver does not know that of a domain. */
    private List<Boolean> arrayTypes(Session session) throws SQLException {
        if (!parameters.needTypes() || CALL.matcher(sql).lookingAt()) {
            return Collections.nCopies(parameters.size(), true);
        }
        session.execute("prepare inlay_types as " + sql);
        List<Boolean> arrays = session.query(ARRAY_TYPES, row -> row.require(0, Boolean.class));
        session.execute("deallocate inlay_types");
        return arrays;
    }
}
