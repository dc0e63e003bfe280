package dev.inlay.spring.internal.report;

import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.job.client.DeclaredJobs;
import dev.inlay.internal.job.client.DormantSchedule;
import dev.inlay.internal.job.control.JobInventory;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.model.TaskNames;
import dev.inlay.internal.job.run.JobRegistry;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.spring.internal.report.Finding.Kind;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Finds the tasks, jobs and schedules whose methods are gone. No query reads more than a few keys, however many jobs there are. */
record StrandedJobs(JobScheduler scheduler, JobRegistry registry, DeclaredJobs declared, Contracts contracts) {

    private static final int MAX_METHODS = 1000;

    /** Needs no contract, so it also finds the tasks of a release without one. */
    Flux<Finding> tasks() {
        return firstTask(TaskNames.PREFIX)
                // The keys of a method are neighbours, and the next character after their colon skips them all.
                .expand(task -> firstTask(task.substring(0, task.lastIndexOf(':')) + ";"))
                .take(MAX_METHODS)
                .filter(task -> registry.handlerOf(task) == null)
                .mapNotNull(TaskNames::methodOf)
                .filter(method -> !contracts.isHandledByPeer(WorkKind.TASK, method)
                        && !contracts.isHandledByPeer(WorkKind.SCHEDULE, method))
                .concatMap(this::tasksOf);
    }

    /** A job with the prefix but without a method is no task. */
    private Mono<String> firstTask(String after) {
        return names(JobTarget.APPLICATION, TaskNames.PREFIX, after, 1)
                .flatMapIterable(names -> names)
                .next()
                .flatMap(name -> TaskNames.methodOf(name) == null ? firstTask(name) : Mono.just(name));
    }

    private Mono<Finding> tasksOf(String method) {
        String prefix = TaskNames.PREFIX + method + ":";
        return names(JobTarget.APPLICATION, prefix, prefix, Finding.MAX_COUNT)
                .filter(tasks -> !tasks.isEmpty())
                .map(tasks -> new Finding(
                        Kind.TASKS,
                        method,
                        "No running instance has the method '" + method + "' for "
                                + Finding.count(tasks.size(), "stored task"),
                        "if it was renamed, add @Durable(formerNames = \"" + method
                                + "\"); if it was removed, call JobClient.deleteAll(\"" + prefix
                                + "\"); if a worker has it, start that"));
    }

    /** @param pattern that of a {@code @Job} method which is gone */
    Mono<Finding> jobsOf(String pattern) {
        if (!hasInventory()) {
            return Mono.empty();
        }
        String prefix = pattern.endsWith("*") ? pattern.substring(0, pattern.length() - 1) : "";
        Flux<String> stored = pattern.endsWith("*")
                ? names(JobTarget.APPLICATION, prefix, prefix, Finding.MAX_COUNT)
                        .flatMapIterable(names -> names)
                : scheduler
                        .get(new JobKey(JobTarget.APPLICATION, pattern))
                        .map(job -> pattern)
                        .flux();
        return stored.filter(name -> registry.handlerOf(name) == null && !isInternal(name))
                .count()
                .filter(count -> count > 0)
                .map(count -> new Finding(
                        Kind.JOBS,
                        pattern,
                        "No running instance has a method with @Job(\"" + pattern + "\") for "
                                + Finding.count(count.intValue(), "stored job"),
                        "if it was renamed, add @Job(formerNames = \"" + pattern
                                + "\"); if it was removed, delete the jobs"));
    }

    private static boolean isInternal(String name) {
        return ReservedJobs.contains(name) || name.startsWith(TaskNames.PREFIX);
    }

    /** Those that have missed a due time. */
    Flux<Finding> dormantSchedules(Instant now) {
        return declared.dormant()
                .list()
                .flatMapIterable(all -> all)
                .filter(schedule -> schedule.progress().due().isBefore(now)
                        && !declared.hasSchedule(registry.currentName(schedule.name())))
                .map(StrandedJobs::dormant);
    }

    private static Finding dormant(DormantSchedule schedule) {
        return new Finding(
                Kind.DORMANT_SCHEDULE,
                schedule.name(),
                "No running instance declares the schedule '" + schedule.name() + "', which has been due since "
                        + schedule.progress().due().truncatedTo(ChronoUnit.SECONDS),
                "start the instance that has it; if it was renamed or removed, delete the job '" + schedule.storedName()
                        + "'");
    }

    Mono<Integer> countReminders(String actorType) {
        return names(JobTarget.actor(actorType, ""), "", "", Finding.MAX_COUNT).map(List::size);
    }

    /** Under the control plane, the instances do not know each other's methods either. */
    boolean hasInventory() {
        return scheduler.extension(JobInventory.class) != null;
    }

    private Mono<List<String>> names(JobTarget target, String prefix, String after, int limit) {
        JobInventory inventory = scheduler.extension(JobInventory.class);
        return inventory == null ? Mono.just(List.of()) : inventory.names(target, prefix, after, limit);
    }
}
