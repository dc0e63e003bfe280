package dev.inlay.internal.job.store.local;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoredValue;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A document of the {@link JobIndex}. In version 1 it is an array of keys. A page that may have a successor has version 2, an object
 * with the field {@code keys}, so that a release that would miss the jobs of later pages refuses it.
 */
record IndexPage(List<String> keys, boolean isContinued) {

    /** Each new job rewrites a page. */
    static final int MAX_KEYS = 256;

    private static final int VERSION = 2;

    /** @param key that of the document, for error messages */
    static IndexPage decode(String key, @Nullable StoredValue stored) {
        Object document = stored == null
                ? null
                : JsonCodec.standard().decode(stored.value().bytes(), Object.class);
        if (document == null) {
            return new IndexPage(List.of(), false);
        }
        String name = "the index of jobs with the key '" + key + "'";
        NewerFormatException.checkDocument(name, document, VERSION);
        if (!((document instanceof Map<?, ?> fields ? fields.get("keys") : document) instanceof List<?> keys)) {
            throw new IllegalStateException(name + " has no list of keys");
        }
        return new IndexPage(keys.stream().map(String::valueOf).toList(), document instanceof Map);
    }

    /** Whether new keys belong on a later page. */
    boolean isFull() {
        return isContinued && keys.size() >= MAX_KEYS;
    }

    StateValue encode() {
        return StateValue.json(JsonCodec.standard()
                .encode(isContinued ? new TreeMap<>(Map.of("version", VERSION, "keys", keys)) : keys));
    }
}
