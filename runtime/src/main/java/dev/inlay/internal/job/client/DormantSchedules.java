package dev.inlay.internal.job.client;

import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.job.control.ControlCall;
import dev.inlay.internal.job.control.JobControl;
import dev.inlay.internal.job.control.JobEntry;
import dev.inlay.internal.job.control.JobPosition;
import dev.inlay.internal.job.control.JobRetirement;
import dev.inlay.internal.job.control.JobSearch;
import dev.inlay.internal.job.model.ReservedJobs;
import dev.inlay.internal.job.store.RecordJob;
import dev.inlay.internal.schedule.JobScheduler;
import dev.inlay.time.TimeSource;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Keeps each {@link DormantSchedule} as the data of a job that is never due. With a job for each, instances do not overwrite each other's
 * records. Thread-safe.
 */
public final class DormantSchedules {

    public static final Duration MAX_AGE = Duration.ofDays(30);

    static final int MAX_COUNT = 500;

    /** Documents of version 1 do not name it. */
    private static final int VERSION = 1;

    private final JobScheduler scheduler;
    private final TimeSource time;

    DormantSchedules(JobScheduler scheduler, TimeSource time) {
        this.scheduler = scheduler;
        this.time = time;
    }

    /** The request that replaces a job at this position by the record of its progress. */
    static JobRetirement retirement(DormantSchedule schedule, JobPosition position) {
        return new JobRetirement(
                schedule.name(),
                schedule.progress().schedule(),
                position,
                new RecordJob(
                        schedule.storedName(),
                        Instant.parse(DeclaredJobs.NEVER),
                        new String(JsonCodec.standard().encode(schedule), StandardCharsets.UTF_8)));
    }

    /** Empty if there is none, or if it is too old. */
    Mono<DormantSchedule> get(String job) {
        return read(ReservedJobs.DORMANT_PREFIX + job).filter(this::isRecent);
    }

    Mono<Void> delete(DormantSchedule schedule) {
        return scheduler.delete(DeclaredJobs.key(schedule.storedName()));
    }

    /** The latest first. Deletes those that are too old or too many. */
    public Mono<List<DormantSchedule>> list() {
        return storedNames()
                .concatMap(name -> read(name).onErrorComplete(NewerFormatException.class))
                .sort(Comparator.comparing(DormantSchedule::since).reversed())
                .index()
                .concatMap(found -> found.getT1() < MAX_COUNT && isRecent(found.getT2())
                        ? Mono.just(found.getT2())
                        : delete(found.getT2()).then(Mono.<DormantSchedule>empty()))
                .collectList();
    }

    private boolean isRecent(DormantSchedule schedule) {
        return schedule.since().plus(MAX_AGE).isAfter(time.now());
    }

    /** A scheduler that cannot search tells no progress either, and so has no records. */
    private Flux<String> storedNames() {
        JobControl control = scheduler.extension(JobControl.class);
        if (control == null) {
            return Flux.empty();
        }
        return page(control, "")
                .expand(page -> page.next().isEmpty() ? Mono.empty() : page(control, page.next()))
                .concatMapIterable(JobSearch.Page::jobs)
                .map(JobEntry::name)
                .take(2L * MAX_COUNT)
                .onErrorComplete(DeclaredJobs::isRefusal);
    }

    private static Mono<JobSearch.Page> page(JobControl control, String after) {
        return control.call(
                ControlCall.SEARCH,
                new JobSearch(JobSearch.Kind.NAMED, ReservedJobs.DORMANT_PREFIX, after, JobSearch.MAX_LIMIT));
    }

    /** A name can be too long for the prefix. */
    private Mono<DormantSchedule> read(String storedName) {
        return scheduler
                .get(DeclaredJobs.key(storedName))
                .onErrorComplete(DeclaredJobs::isRefusal)
                .map(job -> decode(storedName, job.data().value()));
    }

    private static DormantSchedule decode(String storedName, byte[] json) {
        JsonCodec codec = JsonCodec.standard();
        NewerFormatException.checkDocument("the job '" + storedName + "'", codec.decode(json, Object.class), VERSION);
        return Objects.requireNonNull(codec.decode(json, DormantSchedule.class));
    }
}
