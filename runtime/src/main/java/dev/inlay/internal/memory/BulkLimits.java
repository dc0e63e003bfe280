package dev.inlay.internal.memory;

import dev.inlay.error.CommonError;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.context.Context;

/**
 * Counts what the size of a request's body does not show: the objects for its items, and a response that is collected.
 * Each may take a sixth of the heap, within the {@link MemoryBudget}; otherwise it fails with {@link
 * MemoryLimitException}.
 */
public final class BulkLimits {

    private static final MemoryBudget BUDGET = MemoryBudget.PROCESS;
    private static final long MAX_SIZE = BUDGET.limit() / 3 * 2;

    /** The objects of one item, and of one entry of a map. */
    private static final int ITEM = 256;

    private static final int ENTRY = 48;

    /** Less is not worth counting. */
    private static final int SMALL = 64 << 10;

    private static final Context FOR_RESPONSE = Context.of(BulkLimits.class, true);

    private BulkLimits() {}

    /**
     * Refuses items before their objects are made.
     *
     * @param shared the metadata of the request, which each item gets a copy of
     */
    public static void checkItems(int count, Map<String, String> shared) {
        if (sizeOf(count, shared) > MAX_SIZE) {
            throw new MemoryLimitException(CommonError.TOO_LARGE, "a request with " + count + " items", MAX_SIZE);
        }
    }

    /** Counts items while an operation works on them; see {@link #checkItems}. */
    public static <T> Mono<T> withItems(int count, Map<String, String> shared, Supplier<Mono<T>> operation) {
        long size = sizeOf(count, shared);
        if (size <= SMALL) {
            return operation.get();
        }
        return reserved(memory -> {
            checkItems(count, shared);
            memory.addStrictly(size);
            return operation.get();
        });
    }

    private static long sizeOf(int count, Map<String, String> shared) {
        return count * (ITEM + (long) ENTRY * shared.size());
    }

    /** Whether a JSON document can be converted to a tree, in which each value of a few bytes becomes several objects. */
    public static boolean fitsAsTree(byte[] json) {
        long remaining = MAX_SIZE / ITEM;
        if (json.length <= remaining) {
            return true;
        }
        boolean isText = false;
        boolean isEscaped = false;
        for (byte next : json) {
            if (isEscaped) {
                isEscaped = false;
            } else if (next == '"') {
                isText = !isText;
            } else if (isText) {
                isEscaped = next == '\\';
            } else if (next == ',' || next == '[' || next == '{') {
                remaining--;
            }
        }
        return remaining >= 0;
    }

    /** Refuses a document that does not {@linkplain #fitsAsTree fit as a tree}. */
    public static void checkTree(String what, byte[] json) {
        if (!fitsAsTree(json)) {
            throw new MemoryLimitException(CommonError.TOO_LARGE, what, MAX_SIZE);
        }
    }

    /** Collects the parts of a response. Stops reading at the limit. */
    public static <T> Mono<List<T>> collect(Flux<T> parts, ToLongFunction<T> sizeOf) {
        return reserved(memory ->
                parts.doOnNext(part -> count(memory, sizeOf.applyAsLong(part))).collectList());
    }

    /**
     * Counts a response body while it is read, as {@link #collect} does. A small one is never refused, so that tokens and secrets can be
     * read under overload.
     */
    public static <T> Mono<T> withBody(Flux<ByteBuffer> body, Function<Flux<ByteBuffer>, Mono<T>> reader) {
        return reserved(memory -> {
            AtomicLong read = new AtomicLong();
            return reader.apply(body.doOnNext(part -> {
                long size = read.addAndGet(part.remaining());
                if (size > SMALL) {
                    count(memory, size - memory.held());
                }
            }));
        });
    }

    private static void count(Reservation memory, long size) {
        if (memory.held() + size > MAX_SIZE) {
            throw new MemoryLimitException(CommonError.TOO_LARGE, "the response", MAX_SIZE);
        }
        memory.addStrictly(size);
    }

    /** Marks an operation whose result becomes a response. An application's own reads have no limit. */
    public static <T> Mono<T> forResponse(Mono<T> operation) {
        return operation.contextWrite(FOR_RESPONSE);
    }

    /** Like {@link #collect} within {@link #forResponse}; otherwise without a limit. */
    public static <T> Mono<List<T>> collectIfResponse(Flux<T> parts, ToLongFunction<T> sizeOf) {
        return Mono.deferContextual(
                context -> context.hasKey(BulkLimits.class) ? collect(parts, sizeOf) : parts.collectList());
    }

    /** Refuses a value that has been read, if the budget is exhausted: its client may be slow to take it. */
    public static void checkValue(long size) {
        if (size > SMALL) {
            Reservation memory = BUDGET.reservation();
            memory.add(size);
            memory.release();
        }
    }

    private static <T> Mono<T> reserved(Function<Reservation, Mono<T>> work) {
        return Mono.using(BUDGET::reservation, work, Reservation::release);
    }
}
