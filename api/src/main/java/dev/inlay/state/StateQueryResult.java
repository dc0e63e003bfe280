package dev.inlay.state;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A page of query results.
 *
 * @param items the values, in the requested order
 * @param token the token for the next page; null if this is the last one
 * @param metadata other metadata of the store
 */
public record StateQueryResult(
        List<StoreGetResult> items, @Nullable String token, Map<String, String> metadata) {}
