package dev.inlay.dashboard.internal.page;

import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** One job method, job or task, with the history of its runs. */
record JobPage(ApplicationApi api, TimeSource time) {

    static final String PATH = "/job";

    private static final Pattern NAME = Pattern.compile("(?!\\.{1,2}$)\\P{Cc}{1,512}");

    /**
     * @param method null unless a method has the name
     * @param job null unless a job with the name is stored
     * @param task null unless a search finds a task with the name, which may have ended
     * @param concurrencyKeys null unless tasks of the method wait for their keys, or the viewer has asked for a key
     * @param retried the failed triggers that the viewer has just retried
     * @param problems the parts of the page that cannot be read
     */
    record Model(
            String app,
            String name,
            JobApi.@Nullable Method method,
            JobApi.@Nullable Job job,
            @Nullable ListedTask task,
            String arguments,
            boolean onlyFailed,
            @Nullable RunChart chart,
            ListPart<JobApi.Run> runs,
            JobApi.@Nullable KeyBacklogs concurrencyKeys,
            String concurrencyKey,
            boolean isLive,
            long retried,
            List<Problem> problems) {}

    static String link(String app, String name) {
        return Links.to(PATH, "app", app, "name", name);
    }

    static String nameIn(PageParameters parameters) {
        if (!NAME.matcher(parameters.raw("name")).matches()) {
            throw new Page.NotFoundException("The address names no job. The page Jobs lists them.");
        }
        return parameters.raw("name");
    }

    Mono<Model> model(PageParameters parameters) {
        JobApi jobs = JobApi.of(api, parameters);
        String name = nameIn(parameters);
        boolean onlyFailed = parameters.text("failed").equals("true");
        FailedReads failed = new FailedReads(link(jobs.app(), name));
        Mono<ListedTask> task = TaskNames.methodOf(name) == null
                ? Mono.empty()
                : failed.attempt("The task", jobs.tasks().named("", name).next());
        String key = parameters.raw("concurrencyKey");
        Mono<List<JobApi.Method>> methods = jobs.methods(name).cache();
        Mono<JobApi.KeyBacklogs> keys = methods.filter(found -> !found.isEmpty())
                .flatMap(found -> failed.attempt("The concurrency keys", jobs.keyBacklogs(name, key)))
                .filter(found -> !found.backlogs().isEmpty());
        return Mono.zip(
                        methods,
                        jobs.find(name).singleOptional(),
                        jobs.runs(name, onlyFailed),
                        task.singleOptional(),
                        keys.singleOptional())
                .flatMap(found -> {
                    JobApi.Job job = found.getT2().orElse(null);
                    List<JobApi.Run> runs = found.getT3();
                    // Only while the job is about to change, because each update reads the history again.
                    boolean isLive = job != null
                            && (job.state().equals("DUE") || job.state().equals("RUNNING"));
                    return jobs.arguments(name, found.getT4())
                            .map(arguments -> new Model(
                                    jobs.app(),
                                    name,
                                    found.getT1().stream().findFirst().orElse(null),
                                    job,
                                    found.getT4().orElse(null),
                                    arguments,
                                    onlyFailed,
                                    RunChart.of(runs, time.now()),
                                    ListPart.of(runs, parameters),
                                    found.getT5().orElse(null),
                                    key,
                                    isLive,
                                    parameters.number("retried"),
                                    failed.problems()));
                });
    }
}
