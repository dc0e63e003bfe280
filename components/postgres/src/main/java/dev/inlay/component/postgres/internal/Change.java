package dev.inlay.component.postgres.internal;

import dev.inlay.state.ExpectedValue;
import dev.inlay.state.StateValue;
import dev.inlay.state.StoreOperation;
import dev.inlay.state.StoreSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** A single operation or a transaction. It succeeds or fails alone, also if it shares a statement with other changes. */
final class Change {

    final List<StoreOperation> operations;
    final List<ExpectedValue> expected;
    /** Those that are written or checked. */
    final Set<String> keys = new HashSet<>();

    final long bytes;
    volatile @Nullable Throwable failure;

    Change(List<StoreOperation> operations, List<ExpectedValue> expected) {
        this.operations = operations;
        this.expected = expected;
        long size = 0;
        for (StoreOperation each : operations) {
            size += add(each.key(), each instanceof StoreSet set ? set.value() : null);
        }
        for (ExpectedValue each : expected) {
            size += add(each.key(), each.value());
        }
        this.bytes = size;
    }

    static Change of(StoreOperation operation) {
        return new Change(List.of(operation), List.of());
    }

    private long add(String key, @Nullable StateValue value) {
        keys.add(key);
        return key.length() + (value == null ? 0L : value.bytes().length);
    }

    boolean isTransaction() {
        return operations.size() != 1 || !expected.isEmpty();
    }

    /** To be subscribed to when the change has been written. */
    Mono<Void> outcome() {
        return Mono.defer(() -> {
            Throwable error = failure;
            return error == null ? Mono.empty() : Mono.error(error);
        });
    }
}
