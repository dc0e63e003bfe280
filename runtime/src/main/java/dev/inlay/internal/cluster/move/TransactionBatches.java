package dev.inlay.internal.cluster.move;

import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import reactor.core.publisher.Flux;

/** Divides what is copied into transactions. */
final class TransactionBatches {

    /** Small enough for a single statement of MySQL's state store. */
    private static final long MAX_BYTES = 192 << 10;

    /** What is assumed for an item beside its content. So this also limits their number. */
    private static final long ITEM_BYTES = 256;

    private TransactionBatches() {}

    /** A batch ends with the item that reaches the limit. */
    static <T> Flux<List<T>> of(Flux<T> items, ToLongFunction<T> size) {
        return Flux.defer(() -> items.bufferUntil(new Predicate<>() {
            private long bytes;

            @Override
            public boolean test(T item) {
                bytes += ITEM_BYTES + size.applyAsLong(item);
                boolean isFull = bytes >= MAX_BYTES;
                bytes = isFull ? 0 : bytes;
                return isFull;
            }
        }));
    }
}
