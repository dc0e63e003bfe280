package dev.inlay.internal.endpoint;

import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.support.PercentEncoding;
import dev.inlay.message.InvokeRequest;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A call of a route.
 *
 * @param values the values of the path parameters, in their order and percent-encoded
 */
public record ApiCall(InvokeRequest request, Route route, List<String> values) {

    /** The decoded value of a path parameter. */
    public String parameter(String name) {
        int index = route.parameters().indexOf(name);
        if (index < 0) {
            throw new IllegalArgumentException("route " + route.pattern() + " has no parameter " + name);
        }
        return PercentEncoding.decodeQuery(values.get(index), StandardCharsets.ISO_8859_1);
    }

    /** The value of a query parameter; null if it is absent. */
    @Nullable String query(String name) {
        return QueryString.first(request.query(), name);
    }

    /** The query parameter {@code limit}. */
    int limit(int otherwise) {
        String limit = query("limit");
        if (limit == null || limit.isEmpty()) {
            return otherwise;
        } else if (!limit.matches("[1-9]\\d{0,4}")) {
            throw InlayException.of(
                    CommonError.BAD_REQUEST, "limit is '" + limit + "' (expected: a number from 1 to 99999)");
        }
        return Integer.parseInt(limit);
    }

    /** The query parameters that start with {@code metadata.}, without that prefix. */
    public Map<String, String> metadata() {
        return QueryString.metadata(request.query());
    }
}
