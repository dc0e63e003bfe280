package dev.inlay.internal.endpoint;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.state.RawStateClient;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** If a store encrypts its values, Dapr's HTTP API stores JSON strings without their quotes. This does the same. */
record StringValueConverter(JsonCodec codec) {

    List<StoreSet> convertSets(List<StoreSet> writes, RawStateClient store) {
        return store.encrypts() ? writes.stream().map(this::withoutQuotes).toList() : writes;
    }

    List<StoreOperation> convertOperations(List<StoreOperation> operations, RawStateClient store) {
        return store.encrypts()
                ? operations.stream()
                        .map(operation -> operation instanceof StoreSet set ? withoutQuotes(set) : operation)
                        .toList()
                : operations;
    }

    private StoreSet withoutQuotes(StoreSet set) {
        byte[] json = set.value().bytes();
        if (json.length == 0 || json[0] != '"') {
            return set;
        }
        String text = String.valueOf(codec.<String>decode(json, String.class));
        return new StoreSet(
                set.key(),
                StateValue.raw(text.getBytes(StandardCharsets.UTF_8)),
                set.etag(),
                set.concurrency(),
                set.consistency(),
                set.ttl(),
                set.metadata());
    }
}
