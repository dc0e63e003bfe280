package dev.inlay.dashboard.internal.page;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The job methods of an application, or its jobs and tasks: by state, by name, or those that a search finds. */
record JobListPage(ApplicationApi api) {

    static final String PATH = "/jobs";

    private static final List<String> VIEWS = Stream.concat(
                    Stream.of("methods", "recurring", "waiting", "all"), TaskApi.STATES.stream())
            .toList();

    private static final int CONCURRENT_COUNTS = 3;

    /** Those of a runtime or a scheduler that is too old to search. */
    private static final List<String> OLDER_VIEWS = List.of("methods", "recurring", "waiting", "running", "failed");

    /**
     * @param counts by state; only that of the running jobs during a search
     * @param problem why the list cannot be read; empty if it can
     * @param problems the other parts of the page that cannot be read
     * @param retried the failed triggers that the viewer has just retried
     * @param wasLimited whether the viewer's change of a cause has left out older failures
     */
    record Model(
            List<String> apps,
            String app,
            List<String> views,
            String view,
            Map<String, TaskApi.Count> counts,
            String text,
            String cause,
            boolean isFirstPage,
            JobList list,
            String problem,
            List<Problem> problems,
            long retried,
            boolean wasLimited) {}

    Mono<Model> model(PageParameters parameters) {
        JobApi jobs = JobApi.of(api, parameters);
        String view = parameters.isSet("view") ? parameters.text("view") : VIEWS.get(0);
        FailedReads failed = new FailedReads(PATH);
        return counts(jobs.tasks(), parameters.isSet("text") ? List.of("running") : TaskApi.STATES, failed)
                .flatMap(counts -> {
                    boolean canSearch = !counts.isEmpty() || !failed.problems().isEmpty();
                    BiFunction<JobList, String, Model> model = (content, problem) -> new Model(
                            api.apps(parameters.viewer()),
                            jobs.app(),
                            canSearch ? VIEWS : OLDER_VIEWS,
                            view,
                            counts,
                            parameters.text("text"),
                            parameters.raw("cause"),
                            !parameters.isSet("page"),
                            content,
                            problem,
                            problem.isEmpty() ? failed.problems() : List.of(),
                            parameters.number("retried"),
                            parameters.isSet("limited"));
                    return content(jobs, view, parameters, canSearch, failed)
                            .map(content -> model.apply(content, ""))
                            .onErrorResume(
                                    error -> !(error instanceof Page.NotFoundException),
                                    error -> Mono.just(model.apply(
                                            new JobList(List.of(), ""), String.valueOf(error.getMessage()))));
                });
    }

    private static Mono<Map<String, TaskApi.Count>> counts(TaskApi tasks, List<String> states, FailedReads failed) {
        return Flux.fromIterable(states)
                .flatMap(
                        state -> failed.attempt("The numbers of jobs", tasks.count(state))
                                .map(count -> Map.entry(state, count)),
                        CONCURRENT_COUNTS)
                .collectMap(Map.Entry::getKey, Map.Entry::getValue);
    }

    private static Mono<JobList> content(
            JobApi jobs, String view, PageParameters parameters, boolean canSearch, FailedReads failed) {
        return switch (view) {
            case "methods" ->
                jobs.methods("")
                        .map(all -> all.stream()
                                .filter(method -> parameters.searchesIn(method.name()))
                                .toList())
                        .map(methods -> new JobList(ListPart.of(methods, parameters), Map.of()));
            case "recurring" -> recurring(jobs, parameters.text("text"), parameters.raw("page"));
            case "waiting" ->
                jobs.search("", parameters.text("text"), parameters.raw("page"), JobApi.PAGE_SIZE)
                        .map(found -> new JobList(found.jobs(), found.next()));
            case "all" -> tasks(jobs, "", parameters);
            case "scheduled", "due", "retrying", "succeeded" -> tasks(jobs, view, parameters);
            case "running" -> running(jobs, parameters, failed);
            case "failed" -> new FailureList(jobs, parameters).read(canSearch);
            default ->
                throw new Page.NotFoundException("There is no such view of jobs (expected: one of " + VIEWS + ").");
        };
    }

    private static Mono<JobList> tasks(JobApi jobs, String state, PageParameters parameters) {
        return jobs.tasks()
                .search(state, parameters.text("text"), parameters.raw("page"), JobApi.PAGE_SIZE)
                .zipWith(
                        jobs.paused(),
                        (found, paused) -> new JobList(
                                found.tasks(), found.next(), List.of(), 0, Map.of(), paused, found.isComplete()));
    }

    /** Only the runs have the progress, and only the search has labels and arguments. */
    private static Mono<JobList> running(JobApi jobs, PageParameters parameters, FailedReads failed) {
        Mono<Map<String, ListedTask>> byRun = failed.attempt(
                        "The labels and arguments",
                        jobs.tasks().search("running", parameters.text("text"), "", JobApi.MAX_LISTED))
                .map(found -> found.byId(ListedTask::runId))
                .defaultIfEmpty(Map.of());
        return jobs.running().zipWith(byRun, (runs, tasks) -> {
            List<JobApi.Run> matches = runs.stream()
                    .filter(run -> tasks.containsKey(run.id()) || parameters.searchesIn(run.job()))
                    .toList();
            return new JobList(ListPart.of(matches, parameters), tasks);
        });
    }

    /** The jobs that methods name come first, because a search can take many pages to reach them. */
    private static Mono<JobList> recurring(JobApi jobs, String prefix, String pageToken) {
        return jobs.methods("")
                .zipWith(jobs.search("recurring", prefix, pageToken, JobApi.PAGE_SIZE), (methods, found) -> {
                    List<JobApi.Job> first = methods.stream()
                            .flatMap(method -> method.jobs().stream())
                            .filter(job -> job.schedule() != null && job.name().startsWith(prefix))
                            .toList();
                    Set<String> names = first.stream().map(JobApi.Job::name).collect(Collectors.toSet());
                    return new JobList(
                            Stream.concat(
                                            pageToken.isEmpty() ? first.stream() : Stream.empty(),
                                            found.jobs().stream().filter(job -> !names.contains(job.name())))
                                    .toList(),
                            found.next());
                });
    }
}
