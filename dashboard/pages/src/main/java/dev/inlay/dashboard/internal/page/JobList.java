package dev.inlay.dashboard.internal.page;

import java.util.List;
import java.util.Map;

/**
 * The rows of one view of {@link JobListPage}.
 *
 * @param next the token of the next page; empty on the last page
 * @param unlisted how many older failed triggers the causes leave out
 * @param tasks of the runs or failed triggers among the items, by their ids
 * @param paused the names of the methods, jobs and tasks that are paused
 * @param isComplete false if a limit has cut the search
 */
record JobList(
        List<?> items,
        String next,
        List<FailureList.Cause> causes,
        long unlisted,
        Map<String, ListedTask> tasks,
        List<String> paused,
        boolean isComplete) {

    JobList(List<?> items, String next) {
        this(items, next, List.of(), 0, Map.of(), List.of(), true);
    }

    JobList(ListPart<?> part, Map<String, ListedTask> tasks) {
        this(part.items(), part.next(), List.of(), 0, tasks, List.of(), true);
    }
}
