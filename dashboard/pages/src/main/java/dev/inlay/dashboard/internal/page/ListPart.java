package dev.inlay.dashboard.internal.page;

import java.util.List;

/**
 * One page of a list that is in memory.
 *
 * @param next the token of the next page; empty on the last page
 */
record ListPart<T>(List<T> items, String next) {

    static <T> ListPart<T> of(List<T> all, PageParameters parameters) {
        int from = (int) Math.min(all.size(), parameters.number("page"));
        int to = Math.min(all.size(), from + JobApi.PAGE_SIZE);
        return new ListPart<>(all.subList(from, to), to < all.size() ? Integer.toString(to) : "");
    }
}
