package dev.inlay.job;

import dev.inlay.job.internal.control.ControlCall;
import dev.inlay.job.internal.control.TaskFilter;
import dev.inlay.job.internal.run.JobRegistry;
import dev.inlay.scheduler.JobSchedulerException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import reactor.core.publisher.Mono;

/** The part of {@link JobClient} that finds tasks. It adds what only the application knows: its methods, and which jobs they handle. */
record TaskSearches(JobRegistry registry) {

    Mono<TaskPage> search(TaskQuery query) {
        return call(ControlCall.SEARCH_TASKS, query);
    }

    Mono<TaskCount> count(TaskQuery query) {
        return call(ControlCall.COUNT_TASKS, query);
    }

    /** The caller finds what its own instance has enqueued and run, without a delay. */
    private <A> Mono<A> call(ControlCall<TaskFilter, A> operation, TaskQuery query) {
        return Mono.when(registry.report(), Mono.defer(registry.tasks()::flushLabels))
                .then(Mono.defer(() -> registry.control(operation, filter(query))))
                .onErrorMap(JobSchedulerException.class, DefaultJobInspection::failure);
    }

    private TaskFilter filter(TaskQuery query) {
        boolean namesMethod =
                query.method().isEmpty() && registry.methodNames().contains(registry.currentName(query.text()));
        String method = namesMethod ? query.text() : query.method();
        Map<String, String> methodsOfJobs = new HashMap<>();
        registry.definitions().forEach(each -> each.jobs().stream()
                .flatMap(job -> registry.allNamesOf(job).stream())
                .forEach(job -> methodsOfJobs.put(job, each.name())));
        return new TaskFilter(
                query.state(),
                method.isEmpty() ? List.of() : registry.allNamesOf(method),
                namesMethod ? "" : query.text(),
                query.hasArguments(),
                query.limit(),
                query.pageToken(),
                methodsOfJobs,
                registry.history().maxAge());
    }
}
