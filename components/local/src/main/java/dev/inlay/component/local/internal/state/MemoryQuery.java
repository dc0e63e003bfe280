package dev.inlay.component.local.internal.state;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.state.QueryTimes;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StateQuery.And;
import dev.inlay.state.StateQuery.Compare;
import dev.inlay.state.StateQuery.Filter;
import dev.inlay.state.StateQuery.In;
import dev.inlay.state.StateQuery.Or;
import dev.inlay.state.StateQuery.Sort;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoredValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a query by comparing every value. Values that are not JSON match only a query without filter. The token of a
 * page is the position of its first value, so values written between two requests can move others to another page.
 */
final class MemoryQuery {

    private final StateQuery query;
    private final JsonCodec json;

    MemoryQuery(StateQuery query, JsonCodec json) {
        this.query = query;
        this.json = json;
    }

    /** A value with its parsed JSON, null if it is not JSON. */
    private record Candidate(
            StoreGetResult result, @Nullable Object document) {}

    /** Runs the query on these values, none of which may have expired. */
    StateQueryResult run(Stream<Map.Entry<String, StoredValue>> values) {
        List<StoreGetResult> found = values.map(this::candidate)
                .filter(candidate -> query.filter() == null || matches(query.filter(), candidate.document()))
                .sorted(order())
                .map(Candidate::result)
                .toList();
        int from = Math.min(offset(query.token()), found.size());
        int limit = query.limit() <= 0 ? found.size() : query.limit();
        int to = Math.min(from + limit, found.size());
        String next = to < found.size() ? Integer.toString(to) : null;
        return new StateQueryResult(found.subList(from, to), next, Map.of());
    }

    private static int offset(@Nullable String token) {
        if (token == null || token.isEmpty()) {
            return 0;
        }
        try {
            return Integer.parseUnsignedInt(token);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException("query token '" + token + "' (expected: the token of a page before)", e);
        }
    }

    private Candidate candidate(Map.Entry<String, StoredValue> entry) {
        StoredValue stored = entry.getValue();
        return new Candidate(StoreGetResult.found(entry.getKey(), stored), document(stored));
    }

    private @Nullable Object document(StoredValue stored) {
        try {
            return json.decode(stored.value().bytes(), Object.class);
        } catch (CodecException e) {
            return null;
        }
    }

    /** The order of the query, then the order of the keys, so that pages do not overlap. */
    private Comparator<Candidate> order() {
        Comparator<Candidate> byKey =
                Comparator.comparing(candidate -> candidate.result().key());
        List<Sort> sorts = new ArrayList<>(query.sort());
        Collections.reverse(sorts);
        Comparator<Candidate> order = byKey;
        for (Sort sort : sorts) {
            Comparator<Candidate> first =
                    (a, b) -> sortOrder(at(a.document(), sort.key()), at(b.document(), sort.key()));
            order = (sort.descending() ? first.reversed() : first).thenComparing(order);
        }
        return order;
    }

    /** Absent values come first, then numbers, text and all others. */
    private static int sortOrder(@Nullable Object a, @Nullable Object b) {
        int kinds = Integer.compare(kind(a), kind(b));
        Integer compared = kinds == 0 && a != null && b != null ? compare(a, b) : null;
        return compared == null ? kinds : compared;
    }

    private static int kind(@Nullable Object value) {
        if (value == null) {
            return 0;
        }
        if (value instanceof Number) {
            return 1;
        }
        return value instanceof String ? 2 : 3;
    }

    private static boolean matches(Filter filter, @Nullable Object document) {
        return switch (filter) {
            case Compare condition -> holds(condition, at(document, condition.key()));
            case In in -> {
                Object actual = at(document, in.key());
                yield in.values().stream().anyMatch(value -> same(actual, QueryTimes.operand(value)));
            }
            case And and -> and.filters().stream().allMatch(part -> matches(part, document));
            case Or or -> or.filters().stream().anyMatch(part -> matches(part, document));
        };
    }

    private static boolean holds(Compare condition, @Nullable Object actual) {
        Object expected = QueryTimes.operand(condition.value());
        return switch (condition.operator()) {
            case EQ -> same(actual, expected);
            case NEQ -> !same(actual, expected);
            case GT -> order(actual, expected, compared -> compared > 0);
            case GTE -> order(actual, expected, compared -> compared >= 0);
            case LT -> order(actual, expected, compared -> compared < 0);
            case LTE -> order(actual, expected, compared -> compared <= 0);
        };
    }

    /** Absent values and values of different types are neither less nor greater. */
    private static boolean order(@Nullable Object actual, Object expected, IntPredicate wanted) {
        Integer compared = actual == null ? null : compare(actual, expected);
        return compared != null && wanted.test(compared);
    }

    private static boolean same(@Nullable Object a, Object b) {
        return a instanceof Number && b instanceof Number ? Objects.equals(compare(a, b), 0) : b.equals(a);
    }

    /** Compares two numbers or two texts; null for everything else. */
    private static @Nullable Integer compare(Object a, Object b) {
        if (a instanceof Number && b instanceof Number) {
            return new BigDecimal(a.toString()).compareTo(new BigDecimal(b.toString()));
        }
        return a instanceof String left && b instanceof String right
                ? Integer.valueOf(QueryTimes.padded(left).compareTo(QueryTimes.padded(right)))
                : null;
    }

    /** The value at a path of field names with dots in between; null if there is none. */
    private static @Nullable Object at(@Nullable Object document, String path) {
        Object at = document;
        for (String name : path.split("\\.")) {
            at = at instanceof Map<?, ?> object ? object.get(name) : null;
        }
        return at;
    }
}
