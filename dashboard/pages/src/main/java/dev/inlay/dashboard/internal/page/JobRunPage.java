package dev.inlay.dashboard.internal.page;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** One attempt of a job, with its arguments, progress, log and stack trace. */
record JobRunPage(ApplicationApi api) {

    static final String PATH = "/job-run";

    /** The longest time from the end of a last attempt until its failed trigger is stored. */
    private static final Duration MAX_STORING = Duration.ofMinutes(1);

    /**
     * @param run null if the failed trigger has outlasted it
     * @param arguments those of the failed trigger, of the task, or of the stored job
     * @param trigger the failed trigger of the run's due time, which can be retried
     * @param task null if a search does not find it
     * @param problems the parts of the page that cannot be read
     */
    record Model(
            String app,
            String name,
            JobApi.@Nullable Run run,
            String arguments,
            FailedTriggerList.@Nullable Trigger trigger,
            @Nullable ListedTask task,
            boolean isLive,
            List<Problem> problems) {}

    /**
     * The parameter {@code id} names a run, and {@code failure} a failed trigger. Otherwise the run is the latest failed one, or the latest
     * for the due time in the parameter {@code due}.
     */
    Mono<Model> model(PageParameters parameters) {
        JobApi jobs = JobApi.of(api, parameters);
        String name = JobPage.nameIn(parameters);
        if (parameters.isSet("failure")) {
            return ofFailure(jobs, name, parameters.raw("failure"));
        }
        String id = parameters.raw("id");
        String due = parameters.text("due");
        // Failures outlast the other runs, so the list of all runs can lack them.
        return Flux.concat(id.isEmpty() ? Mono.empty() : jobs.runs(name, false), jobs.runs(name, true))
                .concatMap(Flux::fromIterable, 0)
                .filter(run -> id.isEmpty()
                        ? run.job().equals(name)
                                && (due.isEmpty() || run.dueTime().toString().equals(due))
                        : run.id().equals(id))
                .next()
                .switchIfEmpty(
                        notFound(
                                "The history does not have this run. It is limited by inlay.jobs.history.max-age and max-size."))
                .flatMap(run -> ofRun(jobs, run));
    }

    private static Mono<Model> ofFailure(JobApi jobs, String name, String id) {
        return jobs.tasks()
                .failure(id)
                .singleOptional()
                .flatMap(task -> Mono.justOrEmpty(task.map(ListedTask::toTrigger))
                        .switchIfEmpty(
                                newestFailure(jobs, trigger -> trigger.id().equals(id)))
                        .switchIfEmpty(
                                notFound(
                                        "This failure has been retried or discarded. The page Jobs finds the task in every state."))
                        .flatMap(trigger -> lastAttemptOf(jobs, trigger)
                                .singleOptional()
                                .map(run -> new Model(
                                        jobs.app(),
                                        name,
                                        run.orElse(null),
                                        trigger.arguments(),
                                        trigger,
                                        task.orElse(null),
                                        false,
                                        List.of()))));
    }

    private static Mono<JobApi.Run> lastAttemptOf(JobApi jobs, FailedTriggerList.Trigger trigger) {
        return !trigger.actor().isEmpty()
                ? Mono.empty()
                : jobs.runs(trigger.name(), true)
                        .flatMapIterable(runs -> runs)
                        .filter(run -> run.job().equals(trigger.name()) && hasEndedWith(run, trigger.failed()))
                        .next();
    }

    private static boolean hasEndedWith(JobApi.Run run, Instant failure) {
        return !run.startTime().isAfter(failure)
                && run.startTime()
                        .plusMillis(run.durationMillis())
                        .plus(MAX_STORING)
                        .isAfter(failure);
    }

    private static Mono<Model> ofRun(JobApi jobs, JobApi.Run run) {
        FailedReads failed = new FailedReads(JobPage.link(jobs.app(), run.job()));
        return failed.attempt("The task", taskOf(jobs.tasks(), run))
                .singleOptional()
                .flatMap(task -> failed.attempt("The failed jobs", triggerOf(jobs, run, task))
                        .singleOptional()
                        .flatMap(trigger -> Mono.justOrEmpty(trigger.map(FailedTriggerList.Trigger::arguments))
                                .switchIfEmpty(jobs.arguments(run.job(), task))
                                .map(arguments -> new Model(
                                        jobs.app(),
                                        run.job(),
                                        run,
                                        arguments,
                                        trigger.orElse(null),
                                        task.orElse(null),
                                        !run.hasEnded(),
                                        failed.problems()))));
    }

    /** Several tasks have the same name if a key is used again. */
    private static Mono<ListedTask> taskOf(TaskApi tasks, JobApi.Run run) {
        return run.hasFailed()
                ? tasks.named("", run.job())
                        .filter(task -> !task.time().isBefore(run.startTime()))
                        .reduce((one, other) -> one.time().isBefore(other.time()) ? one : other)
                : tasks.named(run.hasEnded() ? "succeeded" : "running", run.job())
                        .filter(task -> task.runId().equals(run.id()))
                        .next();
    }

    private static Mono<FailedTriggerList.Trigger> triggerOf(JobApi jobs, JobApi.Run run, Optional<ListedTask> task) {
        return !run.hasFailed()
                ? Mono.empty()
                : Mono.justOrEmpty(task.filter(found -> !found.failedId().isEmpty() && hasEndedWith(run, found.time()))
                                .map(ListedTask::toTrigger))
                        .switchIfEmpty(newestFailure(
                                jobs,
                                trigger -> trigger.actor().isEmpty()
                                        && trigger.name().equals(run.job())
                                        && run.dueTime().equals(trigger.due())));
    }

    private static Mono<FailedTriggerList.Trigger> newestFailure(
            JobApi jobs, Predicate<FailedTriggerList.Trigger> condition) {
        return Mono.defer(() -> jobs.failed(JobApi.MAX_LISTED))
                .flatMapIterable(FailedTriggerList::latest)
                .filter(condition)
                .next();
    }

    private static <T> Mono<T> notFound(String message) {
        return Mono.error(() -> new Page.NotFoundException(message));
    }
}
