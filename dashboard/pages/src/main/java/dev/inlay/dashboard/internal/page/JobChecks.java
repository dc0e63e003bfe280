package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.page.WorkChecks.Result;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Those of the {@link WorkChecks} that concern jobs and tasks. */
record JobChecks(JobApi jobs, Texts texts, Instant now) {

    /** The failures of this time show whether their number still grows. */
    private static final Duration RECENT = Duration.ofHours(1);

    private static final int MAX_RECENT = 100;
    private static final int MAX_METHODS = 3;

    /** The checks, each of which can fail without the others. */
    List<Flux<Result>> all() {
        Mono<TaskApi.Count> retrying = jobs.tasks()
                .count("retrying")
                .defaultIfEmpty(TaskApi.Count.NONE)
                .cache();
        // The check of the retries reports that error.
        Mono<TaskApi.Count> known = retrying.onErrorReturn(TaskApi.Count.NONE);
        return List.of(
                failedTriggers().map(Result::of),
                retrying.map(this::ofRetries).flux(),
                known.flatMapMany(this::methods).map(Result::of));
    }

    private Flux<Problem> failedTriggers() {
        return jobs.failed(MAX_RECENT)
                .filter(failed -> !failed.latest().isEmpty())
                .map(this::ofFailures)
                .flux();
    }

    private Problem ofFailures(FailedTriggerList failed) {
        FailedTriggerList.Trigger latest = failed.latest().get(0);
        long recent = failed.latest().stream()
                .filter(trigger -> trigger.failed().plus(RECENT).isAfter(now))
                .count();
        String growth = recent == 0 || failed.count() == 1
                ? ""
                : (recent == MAX_RECENT && failed.count() > recent ? "At least " : "") + recent + " in the last hour. ";
        String methods = failed.methods().entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .limit(MAX_METHODS)
                .map(method -> texts.backlog(method.getValue()) + " of " + method.getKey())
                .collect(Collectors.joining(", "));
        return new Problem(
                jobs.app() + " has " + texts.number(failed.count(), failed.isComplete())
                        + (failed.count() == 1 ? " failed job or reminder" : " failed jobs or reminders"),
                growth + (failed.methods().size() > 1 ? methods + ". " : "") + "The latest is "
                        + texts.methodOrJob(latest.name()) + ": " + latest.reason(),
                Links.to(JobListPage.PATH, "app", jobs.app(), "view", "failed"));
    }

    /** The methods that are late, and those whose failing job the count has missed. */
    private Flux<Problem> methods(TaskApi.Count retrying) {
        return jobs.methods("")
                .flatMapIterable(all -> all)
                .mapNotNull(method -> ofMethod(method, retrying.methods().containsKey(method.name())));
    }

    private Result ofRetries(TaskApi.Count retrying) {
        return new Result(
                retrying.methods().keySet().stream()
                        .map(method -> ofRetries(method, retrying))
                        .toList(),
                retrying.isComplete()
                        ? List.of()
                        : List.of(jobs.app() + " has more than 10,000 scheduled jobs. Jobs that wait for a retry"
                                + " were sought only among the 10,000 that are due first."),
                List.of());
    }

    private Problem ofRetries(String method, TaskApi.Count retrying) {
        long waiting = retrying.methods().getOrDefault(method, 0L);
        return new Problem(
                method + " of " + jobs.app() + " is failing",
                waiting == 1 && retrying.isComplete()
                        ? "1 job has failed, and will be retried."
                        : texts.number(waiting, retrying.isComplete()) + " jobs have failed, and will be retried.",
                Links.to(JobListPage.PATH, "app", jobs.app(), "view", "retrying", "text", method));
    }

    private @Nullable Problem ofMethod(JobApi.Method method, boolean isKnownToFail) {
        String subject = method.name() + " of " + jobs.app();
        String link = JobPage.link(jobs.app(), method.name());
        Instant since = method.waitingSinceTime();
        if (since != null && since.plus(WorkChecks.LATE).isBefore(now)) {
            return new Problem(
                    subject + (method.paused() ? " is paused" : " is late"),
                    "A job has been due for "
                            + texts.span(Duration.between(since, now).toMillis()) + ". Backlog: "
                            + texts.backlog(method.backlog()),
                    link);
        }
        return method.retrying() && !isKnownToFail
                ? new Problem(subject + " is failing", "Its latest run has failed, and will be retried.", link)
                : null;
    }
}
