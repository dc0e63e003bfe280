package dev.inlay.dashboard.internal.page;

import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One attempt of a job, with its arguments, progress, log and stack trace. */
record JobRunPage(ApplicationApi api) {

    static final String PATH = "/job-run";

    /**
     * @param arguments the history has none, so they are those of the failed trigger or of the stored job
     * @param trigger the failed trigger of the run's due time, which can be retried
     */
    record Model(
            String app, JobApi.Run run, String arguments, FailedTriggers.@Nullable Trigger trigger, boolean isLive) {}

    /** Without an id, the run is the latest failed one for the due time in the parameter {@code due}. */
    Mono<Model> model(Parameters parameters) {
        JobApi jobs = JobApi.of(api, parameters);
        String name = JobPage.nameIn(parameters);
        String id = parameters.raw("id");
        // Failures outlast the other runs, so the list of all runs can lack them.
        return Flux.concat(id.isEmpty() ? Mono.empty() : jobs.runs(name, false), jobs.runs(name, true))
                .concatMap(Flux::fromIterable, 0)
                .filter(run -> id.isEmpty()
                        ? run.job().equals(name) && run.dueTime().toString().equals(parameters.text("due"))
                        : run.id().equals(id))
                .next()
                .switchIfEmpty(
                        Mono.error(
                                () -> new Page.NotFoundException(
                                        "The history does not have this run. It is limited by inlay.jobs.history.max-age and max-size.")))
                .flatMap(run -> failedTriggerOf(jobs, run)
                        .map(trigger -> new Model(jobs.app(), run, trigger.arguments(), trigger, false))
                        .switchIfEmpty(jobs.find(run.job())
                                .flatMap(job -> jobs.arguments(job.name()))
                                .defaultIfEmpty("")
                                .map(arguments -> new Model(jobs.app(), run, arguments, null, !run.hasEnded()))));
    }

    private static Mono<FailedTriggers.Trigger> failedTriggerOf(JobApi jobs, JobApi.Run run) {
        return !run.hasFailed()
                ? Mono.empty()
                : jobs.failed(JobApi.MAX_LISTED)
                        .flatMapIterable(FailedTriggers::latest)
                        .filter(trigger -> trigger.actor().isEmpty()
                                && trigger.name().equals(run.job())
                                && run.dueTime().equals(trigger.due()))
                        .next();
    }
}
