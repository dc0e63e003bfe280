package dev.inlay.internal.job.control;

import dev.inlay.internal.job.store.QueuedJob;
import dev.inlay.job.JobRun;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;

/** The pauses and the runs in progress of an application, which are read once for the states of many jobs. */
record JobSnapshot(Set<String> paused, List<RunReport.Active> instances, Instant now) {

    static Mono<JobSnapshot> read(ApplicationStore store) {
        return Mono.zip(
                PausedNames.list(store, ""),
                RunningJobs.alive(store).map(RunningJobs.Reported::active).collectList(),
                (paused, active) ->
                        new JobSnapshot(Set.of(paused), active, store.time().now()));
    }

    Stream<JobRun> running() {
        return instances.stream().flatMap(active -> active.running().values().stream());
    }

    /** How many jobs of a method the instances have claimed and not started. */
    long waiting(String method) {
        return instances.stream()
                .mapToLong(active -> active.waiting().getOrDefault(method, 0))
                .sum();
    }

    /** Ignores a pause of the job's method, because only the application knows the method. */
    JobEntry entry(QueuedJob job) {
        String name = job.trigger().name();
        return JobEntry.of(
                job, paused.contains(name), running().anyMatch(run -> run.job().equals(name)), now);
    }
}
