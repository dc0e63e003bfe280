package dev.inlay.internal.state;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.inlay.codec.CodecException;
import dev.inlay.internal.json.JsonText;
import dev.inlay.state.StateQuery;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoredValue;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Sorts a page of a query by time, although an index has only the order of texts. The two orders differ only among the rows of one
 * second. So a store reads the page in the order of texts, widens it by the seconds at its two ends, and sorts only that window by
 * time.
 */
public final class TimeOrder {

    private TimeOrder() {}

    /**
     * Includes all rows that can change places with a certain row. That it may include others does no harm.
     *
     * @param equal the JSON values that these rows have at earlier sort keys
     * @param key the first sort key at which the row has a timestamp, or a text that a timestamp can change places with
     * @param time these rows have a text from its {@code low} to its {@code high} at this key
     */
    public record Second(Map<String, String> equal, String key, QueryTimes.Bound time) {}

    /**
     * The rows to sort by time.
     *
     * @param start the rows before it, in the order of texts
     * @param size its rows; 0 for all that follow
     * @param pageStart its rows before the page, in the order of time
     */
    public record Window(long start, long size, long pageStart) {}

    /**
     * Empty if no row of the page can change its place.
     *
     * @param offset the rows before the page
     * @param page sorted as text; with one row more than the limit if there is a further page
     * @param count counts the rows that match the filter of the query, and are in one of the seconds
     */
    public static Mono<Window> window(
            StateQuery query, long offset, List<StoreGetResult> page, Function<List<Second>, Mono<Long>> count) {
        if (page.stream().allMatch(row -> second(query, row) == null)) {
            return Mono.empty();
        }
        boolean hasMore = query.limit() > 0 && page.size() > query.limit();
        Second first = offset > 0 ? second(query, page.get(0)) : null;
        Second last = hasMore ? second(query, page.get(page.size() - 1)) : null;
        List<Second> ends = new ArrayList<>();
        if (first != null) {
            ends.add(first);
        }
        if (last != null) {
            ends.add(last);
        }
        Mono<Long> neighbours = ends.isEmpty() ? Mono.just(0L) : count.apply(ends);
        return neighbours.map(rows -> {
            long before = Math.min(offset, rows);
            return new Window(offset - before, hasMore ? before + page.size() + rows : 0, before);
        });
    }

    private static @Nullable Second second(StateQuery query, StoreGetResult row) {
        Map<String, String> equal = new LinkedHashMap<>();
        for (StateQuery.Sort sort : query.sort()) {
            byte[] json = valueAt(row.value(), sort.key());
            // For stores, an equal array, object or null does not mean the same as an equal place in the order.
            if (json == null || json[0] == '[' || json[0] == '{' || json[0] == 'n') {
                continue;
            }
            QueryTimes.Bound time = json[0] == '"' ? QueryTimes.secondOf(JsonText.text(json)) : null;
            if (time != null) {
                return new Second(equal, sort.key(), time);
            }
            String value = new String(json, UTF_8);
            // Not each escape is valid in each store.
            if (!value.contains("\\")) {
                equal.put(sort.key(), value);
            }
        }
        return null;
    }

    private static byte @Nullable [] valueAt(@Nullable StoredValue stored, String key) {
        byte[] json = stored == null ? null : stored.value().bytes();
        String[] path = key.split("\\.", -1);
        try {
            for (int i = 0; json != null && i < path.length; i++) {
                json = JsonText.fields(json).get(path[i]);
            }
            return json;
        } catch (CodecException notAnObject) {
            return null;
        }
    }
}
