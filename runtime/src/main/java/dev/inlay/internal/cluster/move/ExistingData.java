package dev.inlay.internal.cluster.move;

import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/**
 * What the cluster had before a move. After a crash it could not be told from the copies, so each name gets a mark before anything is
 * copied.
 *
 * @param count the number of marks
 */
record ExistingData(Marks marks, long count) {

    /**
     * The items that have no name with a mark.
     *
     * @param skipped gets the others
     */
    <T> Mono<List<T>> without(List<T> items, Function<T, List<String>> names, Consumer<T> skipped) {
        if (count == 0) {
            return Mono.just(items);
        }
        Set<String> keys = items.stream()
                .flatMap(item -> names.apply(item).stream())
                .map(marks::key)
                .collect(Collectors.toSet());
        return marks.present(keys)
                .map(found -> items.stream()
                        .filter(item -> {
                            boolean isMarked =
                                    names.apply(item).stream().map(marks::key).anyMatch(found::contains);
                            if (isMarked) {
                                skipped.accept(item);
                            }
                            return !isMarked;
                        })
                        .toList());
    }
}
