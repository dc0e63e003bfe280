package dev.inlay.dashboard.internal.page;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import reactor.core.publisher.Mono;

/** The failed triggers that the parameters of a page select, and the causes of the newest ones. */
record FailureList(JobApi jobs, PageParameters parameters) {

    private static final int MAX_CAUSES = 20;

    record Cause(String key, int count, Instant latest) {}

    /** A search reaches all failures, but knows no causes, and an older runtime has none. */
    Mono<JobList> read(boolean canSearch) {
        return jobs.failed(JobApi.MAX_LISTED).flatMap(newest -> {
            List<FailedTriggerList.Trigger> matches = matching(newest, parameters);
            List<Cause> causes = causesOf(matches);
            long unlisted = newest.unlisted();
            if (!canSearch || parameters.isSet("cause")) {
                ListPart<FailedTriggerList.Trigger> part = ListPart.of(matches, parameters);
                return Mono.just(new JobList(part.items(), part.next(), causes, unlisted, Map.of(), List.of(), true));
            }
            return jobs.tasks()
                    .search("failed", parameters.text("text"), parameters.raw("page"), JobApi.PAGE_SIZE)
                    .map(found -> new JobList(
                            found.tasks().stream()
                                    .map(task -> newest.find(task.failedId()).orElseGet(task::toTrigger))
                                    .toList(),
                            found.next(),
                            causes,
                            unlisted,
                            found.byId(ListedTask::failedId),
                            List.of(),
                            found.isComplete()));
        });
    }

    private static List<Cause> causesOf(List<FailedTriggerList.Trigger> failures) {
        return failures.stream().collect(Collectors.groupingBy(FailedTriggerList.Trigger::cause)).values().stream()
                .map(group -> new Cause(
                        group.get(0).cause(), group.size(), group.get(0).failed()))
                .sorted(Comparator.comparing(Cause::count)
                        .thenComparing(Cause::latest)
                        .reversed())
                .limit(MAX_CAUSES)
                .toList();
    }

    /** The failed triggers with the text and the cause that the parameters name. */
    static List<FailedTriggerList.Trigger> matching(FailedTriggerList failed, PageParameters parameters) {
        return failed.latest().stream()
                .filter(trigger ->
                        parameters.searchesIn(trigger.name() + ' ' + trigger.actor() + ' ' + trigger.reason()))
                .filter(trigger -> !parameters.isSet("cause") || trigger.cause().equals(parameters.raw("cause")))
                .toList();
    }
}
