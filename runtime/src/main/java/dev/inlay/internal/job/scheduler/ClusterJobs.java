package dev.inlay.internal.job.scheduler;

import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobSource;
import dev.inlay.internal.job.model.MovableJob;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.JobStore;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The jobs that an application has left in the database of a cluster. Failed triggers stay there. */
public record ClusterJobs(Mono<JobStore> store) implements JobSource {

    private static final int PAGE = 256;

    @Override
    public <T> Flux<T> forEach(Function<MovableJob, Mono<T>> action) {
        return store.flatMapMany(jobs -> scan(jobs)
                .takeWhile(trigger -> !JobKeys.isFailed(trigger.key()))
                .concatMap(
                        trigger -> jobs.get(trigger.key()).flatMap(job -> action.apply(movable(jobs, trigger, job))),
                        0));
    }

    /** All jobs. The failed triggers are the last. */
    static Flux<Trigger> scan(JobStore jobs) {
        return Mono.defer(() -> jobs.scan("", PAGE))
                .expand(page -> page.size() < PAGE
                        ? Mono.empty()
                        : jobs.scan(page.get(PAGE - 1).key(), PAGE))
                .concatMapIterable(page -> page, 1);
    }

    private static MovableJob movable(JobStore jobs, Trigger trigger, NamedJob job) {
        Progress progress = trigger.progress();
        return new MovableJob(
                JobMessages.read(JobKeys.jobKey(job.getName(), job.getMetadata()), job.getJob()),
                progress.created(),
                progress.due(),
                progress.triggered(),
                Mono.defer(() -> jobs.delete(trigger.key())));
    }
}
