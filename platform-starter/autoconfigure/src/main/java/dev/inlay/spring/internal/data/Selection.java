package dev.inlay.spring.internal.data;

import dev.inlay.spring.internal.data.KeySpaceEntities.Keyed;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.data.domain.Sort;
import org.springframework.data.keyvalue.core.PathSortAccessor;
import org.springframework.data.keyvalue.core.query.KeyValueQuery;

/** Counts the elements that pass by, and keeps only the first ones of an order. */
final class Selection<E> {

    private final NavigableSet<E> first;
    private final long limit;
    private long total;

    Selection(Comparator<? super E> order, long limit) {
        this.first = new TreeSet<>(order);
        this.limit = limit;
    }

    /** Reads all entities. Those that the sort does not tell apart are in the order of their keys, so that pages do not overlap. */
    static <T> Selection<Keyed<T>> of(
            KeySpaceEntities<T> entities, Predicate<? super T> filter, Sort sort, long limit) {
        Comparator<Keyed<T>> bySort = Comparator.comparing(Keyed::entity, comparator(sort));
        Selection<Keyed<T>> selection = new Selection<>(bySort.thenComparing(Keyed::key), limit);
        entities.forEachPage(keys -> entities.find(keys).stream()
                .filter(found -> filter.test(found.entity()))
                .forEach(selection::add));
        return selection;
    }

    @SuppressWarnings("unchecked") // It compares any objects that have the properties.
    private static Comparator<Object> comparator(Sort sort) {
        if (sort.stream().anyMatch(Sort.Order::isIgnoreCase)) {
            throw new InvalidDataAccessApiUsageException(
                    "a sort cannot ignore case (cure: sort by a property that is in lower case)");
        }
        Comparator<?> comparator = new PathSortAccessor().resolve(new KeyValueQuery<>(sort));
        return comparator == null ? (unusedOne, unusedOther) -> 0 : (Comparator<Object>) comparator;
    }

    void add(E element) {
        total++;
        first.add(element);
        if (first.size() > limit) {
            first.pollLast();
        }
    }

    long total() {
        return total;
    }

    List<E> from(long offset) {
        return first.stream().skip(offset).toList();
    }
}
