package dev.inlay.internal.state;

import dev.inlay.state.StateQuery;
import java.util.HashMap;
import java.util.Map;

/** Tells a store which keys a query may find, so that its pages have no values of other applications. */
public final class QueryScope {

    private static final String KEY_PREFIX = "inlay.keyPrefix";

    private QueryScope() {}

    public static StateQuery restrict(StateQuery query, String keyPrefix) {
        Map<String, String> metadata = new HashMap<>(query.metadata());
        metadata.put(KEY_PREFIX, keyPrefix);
        return new StateQuery(query.filter(), query.sort(), query.limit(), query.token(), metadata);
    }

    /** Empty if the query may find all keys. */
    public static String keyPrefixOf(StateQuery query) {
        return query.metadata().getOrDefault(KEY_PREFIX, "");
    }
}
