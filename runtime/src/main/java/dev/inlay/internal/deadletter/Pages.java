package dev.inlay.internal.deadletter;

import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Reads the waiting messages of a broker page by page, as they are requested. */
public final class Pages {

    private Pages() {}

    /**
     * The items up to the limit or the first empty page.
     *
     * @param pageAfter reads the page after an item; the first page after null
     */
    public static <T> Flux<T> read(int limit, Function<@Nullable T, Mono<List<T>>> pageAfter) {
        return Mono.defer(() -> pageAfter.apply(null))
                .expand(page ->
                        page.isEmpty() ? Mono.empty() : Mono.defer(() -> pageAfter.apply(page.get(page.size() - 1))))
                .concatMapIterable(page -> page, 1)
                .take(limit);
    }
}
