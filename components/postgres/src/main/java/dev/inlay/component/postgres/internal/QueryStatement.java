package dev.inlay.component.postgres.internal;

import dev.inlay.error.StateError;
import dev.inlay.internal.state.QueryScope;
import dev.inlay.internal.state.QueryTimes;
import dev.inlay.internal.state.TimeOrder;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.And;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Filter;
import dev.inlay.state.StateQuery.In;
import dev.inlay.state.StateQuery.Operator;
import dev.inlay.state.StateQuery.Or;
import dev.inlay.state.StateStoreException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A query of Dapr's API as SQL for a table of v1. It has literals instead of parameters: an index on {@code value->>'city'} only serves a
 * statement with that text, and the driver would keep a prepared statement for every form of query.
 *
 * @param offset the rows on earlier pages
 */
record QueryStatement(StateTable table, StateQuery query, long offset) {

    /** @throws StateStoreException if the token is malformed. The methods throw it for other parts of the query */
    static QueryStatement of(StateTable table, StateQuery query) {
        return new QueryStatement(table, query, offsetOf(query));
    }

    /** Returns the columns of {@link StateStatements#selectAll}, and one row more than the limit if there is a further page. */
    String sortedAsText() {
        return select() + matching() + order(QueryStatement::json) + range(offset, pageSize());
    }

    /** The same page, with timestamps in the order of time. */
    String sortedByTime(TimeOrder.Window window) {
        return select() + " from " + table.name() + " t where t.key in (select t.key" + matching()
                + order(QueryStatement::json) + range(window.start(), window.size()) + ")"
                + order(QueryStatement::paddedJson) + range(window.pageStart(), pageSize());
    }

    /** Compares JSON as the sort does, so that the same index serves both. */
    String count(List<TimeOrder.Second> seconds) {
        return "select count(*)" + matching() + " and "
                + joined(seconds.stream().map(QueryStatement::within), " or ", "false");
    }

    private static String within(TimeOrder.Second second) {
        String earlier = second.equal().entrySet().stream()
                .map(entry -> json(entry.getKey()) + " = " + literal(entry.getValue()) + "::jsonb and ")
                .collect(Collectors.joining());
        return earlier + json(second.key()) + " between "
                + jsonText(second.time().low()) + " and "
                + high(second.time(), QueryStatement::jsonText);
    }

    /** The greatest timestamp of a second depends on the collation of the database: in Czech, digits follow letters. */
    private static String high(QueryTimes.Bound time, UnaryOperator<String> literal) {
        return "greatest(" + literal.apply(time.high()) + ", " + literal.apply(time.low() + ".999999999Z") + ")";
    }

    private static String jsonText(String time) {
        return literal('"' + time + '"') + "::jsonb";
    }

    private String select() {
        ValueLayout layout = table.layout();
        return "select " + layout.content + ", " + layout.isBinary + ", " + layout.etag + ", t." + layout.expiry
                + ", t.key";
    }

    private String matching() {
        Filter filter = query.filter();
        String prefix = QueryScope.keyPrefixOf(query);
        return " from " + table.name() + " t where " + table.layout().isAlive()
                + (prefix.isEmpty() ? "" : " and starts_with(t.key, " + literal(prefix) + ")")
                + (filter == null ? "" : " and " + condition(filter));
    }

    private String order(UnaryOperator<String> expression) {
        return query.sort().stream()
                .map(sort -> expression.apply(sort.key()) + (sort.descending() ? " desc, " : ", "))
                .collect(Collectors.joining("", " order by ", "t.key"));
    }

    private long pageSize() {
        return query.limit() > 0 ? query.limit() + 1L : 0;
    }

    private static String range(long start, long size) {
        return (size > 0 ? " limit " + size : "") + " offset " + start;
    }

    private static long offsetOf(StateQuery query) {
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
        return switch (filter) {
            case Compare compare -> {
                QueryTimes.Bound time = QueryTimes.bound(compare);
                yield time == null
                        ? comparison(compare.operator(), compare.key(), compare.value())
                        : timeComparison(compare.operator(), compare.key(), time);
            }
            case In in ->
                joined(in.values().stream().map(value -> comparison(Operator.EQ, in.key(), value)), " or ", "false");
            case And and -> joined(and.filters().stream().map(QueryStatement::condition), " and ", "true");
            case Or or -> joined(or.filters().stream().map(QueryStatement::condition), " or ", "false");
        };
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
                : " <= " + high(time, QueryStatement::literal);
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
