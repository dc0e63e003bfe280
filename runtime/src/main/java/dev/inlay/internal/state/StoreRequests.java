package dev.inlay.internal.state;

import dev.inlay.internal.call.CrashGuard;
import dev.inlay.internal.placement.InternalActorTypes;
import dev.inlay.state.StateQueryResult;
import dev.inlay.state.StoreDelete;
import dev.inlay.state.StoreGet;
import dev.inlay.state.StoreGetResult;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Adds key prefixes to requests, and removes them from results. */
final class StoreRequests {

    private StoreRequests() {}

    static StoreGet withPrefix(StoreGet request, KeyPrefix prefix) {
        return new StoreGet(prefix.add(request.key()), request.consistency(), request.metadata());
    }

    static List<StoreGet> readsWithPrefix(List<StoreGet> requests, KeyPrefix prefix) {
        List<StoreGet> full = new ArrayList<>(requests.size());
        for (StoreGet request : requests) {
            full.add(withPrefix(request, prefix));
        }
        return full;
    }

    static StoreSet withPrefix(StoreSet request, KeyPrefix prefix) {
        return new StoreSet(
                prefix.add(request.key()),
                request.value(),
                request.etag(),
                request.concurrency(),
                request.consistency(),
                TtlMetadata.of(request.ttl(), request.metadata()),
                request.metadata());
    }

    static StoreDelete withPrefix(StoreDelete request, KeyPrefix prefix) {
        return new StoreDelete(
                prefix.add(request.key()),
                request.etag(),
                request.concurrency(),
                request.consistency(),
                request.metadata());
    }

    static List<StoreOperation> withPrefix(List<? extends StoreOperation> operations, KeyPrefix prefix) {
        List<StoreOperation> full = new ArrayList<>(operations.size());
        for (StoreOperation operation : operations) {
            full.add(
                    operation instanceof StoreSet set
                            ? withPrefix(set, prefix)
                            : withPrefix((StoreDelete) operation, prefix));
        }
        return full;
    }

    /** Adds default metadata to each operation. */
    static List<StoreOperation> withDefaults(List<StoreOperation> operations, Map<String, String> metadata) {
        if (metadata.isEmpty()) {
            return operations;
        }
        List<StoreOperation> complete = new ArrayList<>(operations.size());
        for (StoreOperation operation : operations) {
            complete.add(withDefaults(operation, metadata));
        }
        return complete;
    }

    private static StoreOperation withDefaults(StoreOperation operation, Map<String, String> metadata) {
        Map<String, String> merged = new HashMap<>(metadata);
        if (operation instanceof StoreSet set) {
            merged.putAll(set.metadata());
            return new StoreSet(
                    set.key(), set.value(), set.etag(), set.concurrency(), set.consistency(), set.ttl(), merged);
        }
        StoreDelete delete = (StoreDelete) operation;
        merged.putAll(delete.metadata());
        return new StoreDelete(delete.key(), delete.etag(), delete.concurrency(), delete.consistency(), merged);
    }

    static StoreGetResult withoutPrefix(StoreGetResult result, KeyPrefix prefix) {
        return new StoreGetResult(prefix.remove(result.key()), result.value(), result.error());
    }

    /** For a store that ignores the {@link QueryScope}. */
    static StateQueryResult ofApplication(StateQueryResult result, KeyPrefix prefix) {
        List<StoreGetResult> own = result.items().stream()
                .filter(item -> item.key().startsWith(prefix.addToBeginning(""))
                        || !item.key().contains(KeyPrefix.SEPARATOR))
                .toList();
        return new StateQueryResult(own, result.token(), result.metadata());
    }

    static StateQueryResult withoutPrefix(StateQueryResult result, KeyPrefix prefix) {
        List<StoreGetResult> items = new ArrayList<>(result.items().size());
        for (StoreGetResult item : result.items()) {
            if (!isRecordOfCrashes(item.key())) {
                items.add(withoutPrefix(item, prefix));
            }
        }
        return new StateQueryResult(items, result.token(), result.metadata());
    }

    /** An application without actors has these too, and its queries expect only its own values. */
    private static boolean isRecordOfCrashes(String key) {
        return key.endsWith(KeyPrefix.SEPARATOR + CrashGuard.KIND)
                && key.contains(KeyPrefix.SEPARATOR + InternalActorTypes.PREFIX);
    }
}
