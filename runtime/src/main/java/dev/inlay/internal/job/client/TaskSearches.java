package dev.inlay.internal.job.client;

import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.TaskFilter;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.job.JobClient;
import dev.inlay.job.TaskCount;
import dev.inlay.job.TaskPage;
import dev.inlay.job.TaskQuery;
import dev.inlay.scheduler.JobSchedulerException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;

/** The part of {@link JobClient} that finds tasks. It adds what only the application knows: its methods, and which jobs they handle. */
record TaskSearches(JobRegistry registry, Contracts contracts) {

    private static final List<WorkKind> KINDS = List.of(WorkKind.TASK, WorkKind.JOB, WorkKind.SCHEDULE);

    Mono<TaskPage> search(TaskQuery query) {
        return call(ControlCall.SEARCH_TASKS, query, page -> page.tasks().isEmpty());
    }

    Mono<TaskCount> count(TaskQuery query) {
        return call(ControlCall.COUNT_TASKS, query, count -> count.total() == 0);
    }

    private <A> Mono<A> call(ControlCall<TaskFilter, A> operation, TaskQuery query, Predicate<A> isEmpty) {
        return Mono.defer(() -> readSettled(operation, filter(query)))
                .delayUntil(found -> isEmpty.test(found) ? checkMethod(query.method()) : Mono.empty())
                .onErrorMap(JobSchedulerException.class, DefaultJobInspection::failure);
    }

    /**
     * A task that ends during a search can have left its queue before it is in the history, so the search for its text is repeated. A list
     * without a text is not, because some of its tasks always end.
     */
    private <A> Mono<A> readSettled(ControlCall<TaskFilter, A> operation, TaskFilter filter) {
        if (filter.text().isBlank()) {
            return read(operation, filter);
        }
        AtomicBoolean hasEnded = new AtomicBoolean();
        return Mono.using(
                        () -> registry.watchEnds((run, text) -> {
                            if (!hasEnded.get() && filter.isFor(run, text)) {
                                hasEnded.set(true);
                            }
                        }),
                        watch -> read(operation, filter),
                        Disposable::dispose)
                .flatMap(found -> hasEnded.get() ? read(operation, filter) : Mono.just(found));
    }

    /** The caller finds what its own instance has enqueued and run, without a delay. */
    private <A> Mono<A> read(ControlCall<TaskFilter, A> operation, TaskFilter filter) {
        return Mono.when(registry.report(), Mono.defer(registry.tasks()::flushLabels))
                .then(registry.control(operation, filter));
    }

    /** Fails for a name that neither code, in any instance or version, nor stored work has. Those in parentheses stand for work without a method. */
    private Mono<Void> checkMethod(String method) {
        if (method.isEmpty()
                || method.startsWith("(")
                || registry.methodNames().contains(registry.currentName(method))) {
            return Mono.empty();
        }
        return Mono.zip(registry.control(ControlCall.STORED_METHODS, ""), contracts.undeclared())
                .flatMap(others -> {
                    Set<String> known = new TreeSet<>(registry.methodNames());
                    known.addAll(List.of(others.getT1()));
                    others.getT2().stream()
                            .filter(entry -> KINDS.contains(entry.kind()))
                            .forEach(entry -> known.add(entry.name()));
                    return known.contains(method)
                                    || KINDS.stream().anyMatch(kind -> contracts.isHandledByPeer(kind, method))
                            ? Mono.empty()
                            : Mono.error(new JobSchedulerException(
                                    JobSchedulerException.Reason.INVALID,
                                    "there is no job method with the name '" + method + "' (expected: one of " + known
                                            + ", or a method of another instance)",
                                    null));
                });
    }

    private TaskFilter filter(TaskQuery query) {
        boolean namesMethod =
                query.method().isEmpty() && registry.methodNames().contains(registry.currentName(query.text()));
        String method = namesMethod ? query.text() : query.method();
        Map<String, String> methodsOfJobs = new HashMap<>();
        registry.definitions()
                .forEach(each -> each.jobs().stream()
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
