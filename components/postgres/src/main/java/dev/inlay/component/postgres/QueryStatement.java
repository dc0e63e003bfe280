package dev.inlay.component.postgres;

import dev.inlay.error.StateError;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.And;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Filter;
import dev.inlay.state.StateQuery.In;
import dev.inlay.state.StateQuery.Operator;
import dev.inlay.state.StateQuery.Or;
import dev.inlay.state.StateStoreException;
import dev.inlay.state.internal.QueryTimes;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A query of Dapr's API as SQL for a table of v1. It has literals instead of parameters: an index on {@code value->>'city'} only serves a
 * statement with that text, and the driver would keep a prepared statement for every form of query.
 *
 * @param sql returns the columns of {@link StateStatements#selectAll}, and one row more than the limit if there is a further page
 * @param offset the rows on earlier pages
 */
record QueryStatement(String sql, long offset) {

    /**
     * @param byTime whether timestamps are sorted by time, and not as text
     * @throws StateStoreException if the query is malformed
     */
    static QueryStatement of(StateTable table, StateQuery query, boolean byTime) {
        StateLayout layout = table.layout();
        long offset = offset(query);
        Filter filter = query.filter();
        String order = query.sort().stream()
                .map(sort ->
                        (byTime ? paddedJson(sort.key()) : json(sort.key())) + (sort.descending() ? " desc, " : ", "))
                .collect(Collectors.joining());
        return new QueryStatement(
                "select " + layout.content + ", " + layout.isBinary + ", " + layout.etag
                        + ", t." + layout.expiry + ", t.key from " + table.name() + " t where " + layout.isAlive()
                        + (filter == null ? "" : " and " + condition(filter)) + " order by " + order + "t.key"
                        + (query.limit() > 0 ? " limit " + (query.limit() + 1L) : "") + " offset " + offset,
                offset);
    }

    private static long offset(StateQuery query) {
        String token = query.token();
        if (token == null || token.isEmpty()) {
            return 0;
        }
        if (!token.matches("\\d{1,18}")) {
            throw malformed("the token is not one of this store (expected: that of the previous page)");
        }
        return Long.parseLong(token);
    }

    private static String condition(Filter filter) {
        if (filter instanceof Compare compare) {
            QueryTimes.Bound time = QueryTimes.bound(compare);
            return time == null
                    ? comparison(compare.operator(), compare.key(), compare.value())
                    : timeComparison(compare.operator(), compare.key(), time);
        }
        if (filter instanceof In in) {
            return joined(in.values().stream().map(value -> comparison(Operator.EQ, in.key(), value)), " or ", "false");
        }
        List<Filter> parts = filter instanceof And and ? and.filters() : ((Or) filter).filters();
        Stream<String> conditions = parts.stream().map(QueryStatement::condition);
        return filter instanceof And ? joined(conditions, " and ", "true") : joined(conditions, " or ", "false");
    }

    private static String joined(Stream<String> conditions, String operator, String ifNone) {
        String all = conditions.collect(Collectors.joining(operator));
        return all.isEmpty() ? ifNone : "(" + all + ")";
    }

    /** Dapr compares everything as text, so that 9 is greater than 10. Numbers are compared as numbers here. */
    private static String comparison(Operator operator, String key, Object value) {
        String sign = sign(operator);
        String operand = literal(String.valueOf(value));
        String asText = text(key) + sign + operand;
        if (!(value instanceof Number)) {
            return asText;
        }
        return "case when jsonb_typeof(" + json(key) + ") = 'number' then " + json(key) + sign + operand
                + "::jsonb else " + (operator == Operator.EQ || operator == Operator.NEQ ? asText : "false") + " end";
    }

    /** The first condition follows from the second one, and lets an index on the text serve the query. */
    private static String timeComparison(Operator operator, String key, QueryTimes.Bound time) {
        String range = operator == Operator.GT || operator == Operator.GTE
                ? " >= " + literal(time.low())
                : " <= " + literal(time.high());
        return "(" + text(key) + range + " and case when " + isTimestamp(key) + " then " + padded(key) + " else "
                + text(key) + " end" + sign(operator) + literal(time.padded()) + ")";
    }

    private static String paddedJson(String key) {
        return "case when " + isTimestamp(key) + " then to_jsonb(" + padded(key) + ") else " + json(key) + " end";
    }

    private static String isTimestamp(String key) {
        return "(" + text(key) + ") ~ " + literal(QueryTimes.PATTERN);
    }

    /** As {@link QueryTimes#padded}, for a key that has a timestamp. */
    private static String padded(String key) {
        return "left(" + text(key) + ", 19) || '.' || rpad(rtrim(substr(" + text(key) + ", 21), 'Z'), 9, '0') || 'Z'";
    }

    private static String sign(Operator operator) {
        return switch (operator) {
            case EQ -> " = ";
            case NEQ -> " <> ";
            case GT -> " > ";
            case GTE -> " >= ";
            case LT -> " < ";
            case LTE -> " <= ";
        };
    }

    private static String json(String key) {
        return Stream.of(key.split("\\.", -1))
                .map(QueryStatement::literal)
                .collect(Collectors.joining("->", "t.value->", ""));
    }

    private static String text(String key) {
        int dot = key.lastIndexOf('.');
        return (dot < 0 ? "t.value" : json(key.substring(0, dot))) + "->>" + literal(key.substring(dot + 1));
    }

    private static String literal(String text) {
        if (text.indexOf(0) >= 0) {
            throw malformed("the query contains the character U+0000, which no text in PostgreSQL can have");
        }
        return ServerSettings.literal(text);
    }

    private static StateStoreException malformed(String message) {
        return new StateStoreException(StateError.MALFORMED, message, null);
    }
}
