package dev.inlay.dashboard.internal.page;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** The job methods of an application, or its recurring, waiting, running or failed jobs. */
record JobListPage(ApplicationApi api) {

    static final String PATH = "/jobs";
    private static final List<String> VIEWS = List.of("methods", "recurring", "waiting", "running", "failed");
    private static final int MAX_CAUSES = 20;

    /**
     * @param problem why the list cannot be read; empty if it can
     * @param retried the failed triggers that the viewer has just retried
     */
    record Model(
            List<String> apps,
            String app,
            List<String> views,
            String view,
            String text,
            String cause,
            boolean isFirstPage,
            Content list,
            String problem,
            long retried) {}

    /** @param unlisted how many older failed triggers the runtime does not list */
    record Content(List<?> items, String next, List<Cause> causes, long unlisted) {
        Content(List<?> items, String next) {
            this(items, next, List.of(), 0);
        }

        Content(ListPart<?> part) {
            this(part.items(), part.next());
        }
    }

    record Cause(String key, int count, Instant latest) {}

    Mono<Model> model(Parameters parameters) {
        JobApi jobs = JobApi.of(api, parameters);
        String view = parameters.isSet("view") ? parameters.text("view") : VIEWS.get(0);
        BiFunction<Content, String, Model> model = (content, problem) -> new Model(
                api.apps(parameters.viewer()),
                jobs.app(),
                VIEWS,
                view,
                parameters.text("text"),
                parameters.raw("cause"),
                !parameters.isSet("page"),
                content,
                problem,
                parameters.number("retried"));
        return content(jobs, view, parameters)
                .map(content -> model.apply(content, ""))
                .onErrorResume(
                        error -> !(error instanceof Page.NotFoundException),
                        error ->
                                Mono.just(model.apply(new Content(List.of(), ""), String.valueOf(error.getMessage()))));
    }

    private static Mono<Content> content(JobApi jobs, String view, Parameters parameters) {
        return switch (view) {
            case "methods" ->
                jobs.methods("")
                        .map(all ->
                                new Content(ListPart.of(matching(all, JobApi.Method::name, parameters), parameters)));
            case "recurring" -> recurring(jobs, parameters.text("text"), parameters.raw("page"));
            case "waiting" ->
                jobs.search("", parameters.text("text"), parameters.raw("page"), JobApi.PAGE_SIZE)
                        .map(found -> new Content(found.jobs(), found.next()));
            case "running" ->
                jobs.running()
                        .map(all -> new Content(ListPart.of(matching(all, JobApi.Run::job, parameters), parameters)));
            case "failed" -> jobs.failed(JobApi.MAX_LISTED).map(failed -> failures(failed, parameters));
            default ->
                throw new Page.NotFoundException("There is no such view of jobs (expected: one of " + VIEWS + ").");
        };
    }

    /** The jobs that methods name come first, because a search can take many pages to reach them. */
    private static Mono<Content> recurring(JobApi jobs, String prefix, String pageToken) {
        return jobs.methods("")
                .zipWith(jobs.search("recurring", prefix, pageToken, JobApi.PAGE_SIZE), (methods, found) -> {
                    List<JobApi.Job> first = methods.stream()
                            .flatMap(method -> method.jobs().stream())
                            .filter(job -> job.schedule() != null && job.name().startsWith(prefix))
                            .toList();
                    Set<String> names = first.stream().map(JobApi.Job::name).collect(Collectors.toSet());
                    return new Content(
                            Stream.concat(
                                            pageToken.isEmpty() ? first.stream() : Stream.empty(),
                                            found.jobs().stream().filter(job -> !names.contains(job.name())))
                                    .toList(),
                            found.next());
                });
    }

    private static Content failures(FailedTriggers failed, Parameters parameters) {
        List<FailedTriggers.Trigger> matches = matching(failed, parameters);
        List<Cause> causes =
                matches.stream().collect(Collectors.groupingBy(FailedTriggers.Trigger::cause)).values().stream()
                        .map(group -> new Cause(
                                group.get(0).cause(), group.size(), group.get(0).failed()))
                        .sorted(Comparator.comparing(Cause::count)
                                .thenComparing(Cause::latest)
                                .reversed())
                        .limit(MAX_CAUSES)
                        .toList();
        ListPart<FailedTriggers.Trigger> part = ListPart.of(matches, parameters);
        return new Content(
                part.items(),
                part.next(),
                causes,
                failed.count() - failed.latest().size());
    }

    /** The failed triggers with the text and the cause that the parameters name. */
    static List<FailedTriggers.Trigger> matching(FailedTriggers failed, Parameters parameters) {
        return matching(
                        failed.latest(),
                        trigger -> trigger.name() + ' ' + trigger.actor() + ' ' + trigger.reason(),
                        parameters)
                .stream()
                .filter(trigger -> !parameters.isSet("cause") || trigger.cause().equals(parameters.raw("cause")))
                .toList();
    }

    private static <T> List<T> matching(List<T> all, Function<T, String> textOf, Parameters parameters) {
        String text = parameters.text("text").toLowerCase(Locale.ROOT);
        return all.stream()
                .filter(one -> textOf.apply(one).toLowerCase(Locale.ROOT).contains(text))
                .toList();
    }
}
