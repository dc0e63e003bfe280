package dev.inlay.state;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A search for values by their JSON content, for {@link StateClient#query}. Only stores with
 * {@link StateFeature#QUERY_API} support it. It corresponds to Dapr's query API, which has alpha status.
 *
 * @param filter the condition that the values must meet, or {@code null} for all values
 * @param sort the sort criteria, the most significant one first
 * @param limit the maximum number of results in a page, or 0 for the default of the store
 * @param token the {@link StatePage#token()} of the previous page, or {@code null} for the first page
 * @param metadata store-specific settings
 */
public record StateQuery(
        @Nullable Filter filter,
        List<Sort> sort,
        int limit,
        @Nullable String token,
        Map<String, String> metadata) {

    /** A condition on the fields of a JSON value. A field is named by its path, with dots between the names. */
    public sealed interface Filter {}

    /** The operator of a {@link Compare} filter. */
    public enum Operator {
        /** The field is equal to the value. */
        EQ,
        /** The field is not equal to the value. */
        NEQ,
        /** The field is greater than the value. */
        GT,
        /** The field is greater than or equal to the value. */
        GTE,
        /** The field is less than the value. */
        LT,
        /** The field is less than or equal to the value. */
        LTE
    }

    /**
     * A filter that compares a field with a value.
     *
     * @param operator the comparison
     * @param key the path of a field in the JSON value, such as {@code address.city}
     * @param value the value with which the field is compared
     */
    public record Compare(Operator operator, String key, Object value) implements Filter {}

    /**
     * A filter that matches if a field is equal to one of several values.
     *
     * @param key the path of a field in the JSON value, such as {@code address.city}
     * @param values the accepted values
     */
    public record In(String key, List<Object> values) implements Filter {}

    /**
     * A filter that matches if all of its filters match.
     *
     * @param filters the filters to combine
     */
    public record And(List<Filter> filters) implements Filter {}

    /**
     * A filter that matches if at least one of its filters matches.
     *
     * @param filters the filters to combine
     */
    public record Or(List<Filter> filters) implements Filter {}

    /**
     * A sort criterion of a query.
     *
     * @param key the path of a field in the JSON value, such as {@code address.city}
     * @param descending whether the greatest value comes first
     */
    public record Sort(String key, boolean descending) {}
}
