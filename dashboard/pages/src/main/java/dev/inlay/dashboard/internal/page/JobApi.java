package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.databind.JsonNode;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Reads the methods, jobs, runs and failed triggers of an application. */
record JobApi(ApplicationApi api, Viewer viewer, String app) {

    /** The most runs or failed triggers that a runtime lists. */
    static final int MAX_LISTED = 1000;

    static final int PAGE_SIZE = 50;
    private static final String JOBS = "/v1.0-alpha1/jobs/";
    static final String RUNNING = JOBS + "-/running";

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Method(
            String name,
            boolean paused,
            long backlog,
            @Nullable Instant waitingSinceTime,
            long running,
            boolean retrying,
            List<Job> jobs,
            List<Run> runs) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Job(
            String name,
            @Nullable String schedule,
            @Nullable Integer repeats,
            String state,
            Instant nextTime,
            int failedAttempts,
            @Nullable String pausedMethod,
            boolean declared) {}

    /** @param next the token of the next page; empty on the last page */
    record Jobs(List<Job> jobs, String next) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Run(
            String id,
            String job,
            String method,
            String state,
            int attempt,
            Instant dueTime,
            Instant startTime,
            long durationMillis,
            String instance,
            @Nullable Progress progress,
            @Nullable String failure,
            @Nullable List<Line> log) {
        boolean hasFailed() {
            return state.equals("FAILED") || state.equals("LOST");
        }

        boolean hasEnded() {
            return !state.equals("RUNNING");
        }
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Progress(long done, long total, String message) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record Line(Instant time, String level, String message) {}

    /** @param isComplete false if tasks wait for further concurrency keys */
    record KeyBacklogs(List<KeyBacklog> backlogs, boolean isComplete) {}

    @JsonIgnoreProperties(ignoreUnknown = true)
    record KeyBacklog(String key, long waiting) {}

    static JobApi of(ApplicationApi api, PageParameters parameters) {
        return new JobApi(api, parameters.viewer(), api.selectedApp(parameters));
    }

    static String pathOf(String job) {
        return JOBS + Links.segment(job);
    }

    /** @param name empty for all methods */
    Mono<List<Method>> methods(String name) {
        return get(Links.to(JOBS + "-/summary", "method", name))
                .map(answer -> api.listOf(answer.path("methods"), Method.class));
    }

    /** @param key empty for the first concurrency keys that have due tasks */
    Mono<KeyBacklogs> keyBacklogs(String method, String key) {
        return get(Links.to(JOBS + "-/concurrency-keys", "method", method, "key", key))
                .map(answer -> new KeyBacklogs(
                        api.listOf(answer.path("keys"), KeyBacklog.class),
                        answer.path("complete").asBoolean(true)));
    }

    /** @param kind {@code named}, {@code recurring}, or empty for all jobs and tasks */
    Mono<Jobs> search(String kind, String prefix, String pageToken, int limit) {
        return get(Links.to(
                        JOBS + "-/search",
                        "kind",
                        kind,
                        "prefix",
                        prefix,
                        "pageToken",
                        pageToken,
                        "limit",
                        Integer.toString(limit)))
                .map(answer -> new Jobs(
                        api.listOf(answer.path("jobs"), Job.class),
                        answer.path("nextPageToken").asText()));
    }

    /** Empty if no job with this name is stored. */
    Mono<Job> find(String name) {
        return search("", name, "", 1)
                .flatMapIterable(Jobs::jobs)
                .filter(job -> job.name().equals(name))
                .next();
    }

    /** Those that a search has found with a task, or else those of the stored job. The text is empty if there are none. */
    Mono<String> arguments(String name, Optional<ListedTask> task) {
        return Mono.justOrEmpty(task.map(ListedTask::arguments).filter(found -> !found.isEmpty()))
                .switchIfEmpty(Mono.defer(() -> find(name)).flatMap(job -> arguments(name)))
                .defaultIfEmpty("");
    }

    /** The data of a stored job as text. Empty if the job has none. */
    private Mono<String> arguments(String name) {
        return get(pathOf(name))
                .map(job -> job.path("data"))
                .map(data -> data.path("@type").asText().endsWith("google.protobuf.Value") ? data.path("value") : data)
                .filter(data -> !data.isMissingNode())
                .map(Excerpts::ofArguments)
                // The job may have ended since it was found, and that must not hide its runs.
                .onErrorResume(error -> Mono.just("The arguments cannot be read: " + error.getMessage()));
    }

    Mono<List<Run>> running() {
        return runsAt(RUNNING);
    }

    Mono<List<Run>> runs(String name, boolean onlyFailed) {
        return runsAt(pathOf(name) + (onlyFailed ? "/failed-runs" : "/runs"));
    }

    private Mono<List<Run>> runsAt(String path) {
        return get(path + "?limit=" + MAX_LISTED).map(answer -> api.listOf(answer.path("runs"), Run.class));
    }

    Mono<FailedTriggerList> failed(int limit) {
        return FailedTriggerList.read(tasks(), limit);
    }

    /** The names of the methods, jobs and tasks that are paused. */
    Mono<List<String>> paused() {
        return get(JOBS + "-/paused").map(answer -> api.listOf(answer.path("paused"), String.class));
    }

    TaskApi tasks() {
        return new TaskApi(app, this::get);
    }

    private Mono<JsonNode> get(String path) {
        return api.get(viewer, app, path);
    }
}
