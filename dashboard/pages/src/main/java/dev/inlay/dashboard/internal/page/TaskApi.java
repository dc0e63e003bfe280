package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Searches and counts the tasks and jobs of an application. A state is in lower case, and empty for all.
 *
 * @param runtime answers a GET of a path
 */
record TaskApi(String app, Function<String, Mono<JsonNode>> runtime) {

    static final List<String> STATES = List.of("scheduled", "due", "running", "retrying", "succeeded", "failed");

    private static final String TASKS = "/v1.0-alpha1/jobs/-/tasks";
    private static final int MAX_PAGE = 100;

    /** A runtime can return a short page although more follows. */
    private static final int MAX_REQUESTS = 10;

    /**
     * @param next the token of the next page; empty on the last page
     * @param isComplete false if a limit has cut the search
     */
    record Found(List<ListedTask> tasks, String next, boolean isComplete) {

        Map<String, ListedTask> byId(Function<ListedTask, String> id) {
            return tasks.stream().collect(Collectors.toMap(id, task -> task, (first, again) -> first));
        }

        Found followedBy(Found more) {
            List<ListedTask> all = new ArrayList<>(tasks);
            all.addAll(more.tasks);
            return new Found(all, more.next, isComplete && more.isComplete);
        }
    }

    /** @param isComplete false if there may be more */
    record Count(long total, Map<String, Long> methods, boolean isComplete) {

        static final Count NONE = new Count(0, Map.of(), true);

        static Count read(JsonNode answer) {
            Map<String, Long> methods = new TreeMap<>();
            answer.path("methods")
                    .properties()
                    .forEach(method ->
                            methods.put(method.getKey(), method.getValue().asLong()));
            return new Count(
                    answer.path("total").asLong(),
                    methods,
                    answer.path("complete").asBoolean(true));
        }
    }

    /** Empty if the runtime or the scheduler is too old to count. */
    Mono<Count> count(String state) {
        return FailedReads.ifOffered(runtime.apply(Links.to(TASKS + "/count", "state", state)))
                .map(Count::read);
    }

    /** Without stack traces. */
    Mono<Found> search(String state, String text, String pageToken, int limit) {
        return page(state, text, pageToken, limit, false)
                .expand(found -> found.next().isEmpty() || found.tasks().size() >= limit
                        ? Mono.empty()
                        : Mono.defer(() -> page(
                                        state,
                                        text,
                                        found.next(),
                                        limit - found.tasks().size(),
                                        false))
                                .map(found::followedBy))
                // Each request for retrying tasks can read 10,000 scheduled ones, and an open list repeats it.
                .take(state.equals("retrying") ? 1 : MAX_REQUESTS)
                .last();
    }

    /** What has this name, with its stack trace. Empty also if the runtime or the scheduler is too old to search. */
    Flux<ListedTask> named(String state, String name) {
        return lookUp(state, name).filter(task -> task.name().equals(name));
    }

    /** As {@link #named}, for the id of a failed trigger. */
    Mono<ListedTask> failure(String id) {
        return lookUp("failed", id).filter(task -> task.failedId().equals(id)).next();
    }

    private Flux<ListedTask> lookUp(String state, String text) {
        return FailedReads.ifOffered(page(state, text, "", JobApi.PAGE_SIZE, true))
                .flatMapIterable(Found::tasks);
    }

    private Mono<Found> page(String state, String text, String pageToken, int limit, boolean withStackTraces) {
        return runtime.apply(Links.to(
                        TASKS,
                        "state",
                        state,
                        "text",
                        text,
                        "pageToken",
                        pageToken,
                        "limit",
                        Integer.toString(Math.min(limit, MAX_PAGE)),
                        "stackTraces",
                        Boolean.toString(withStackTraces)))
                .map(answer -> {
                    List<ListedTask> tasks = new ArrayList<>();
                    answer.path("tasks").forEach(task -> tasks.add(ListedTask.read(app, task)));
                    return new Found(
                            tasks,
                            answer.path("nextPageToken").asText(),
                            answer.path("complete").asBoolean(true));
                });
    }
}
