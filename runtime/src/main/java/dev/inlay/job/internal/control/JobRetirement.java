package dev.inlay.job.internal.control;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.ThreadLocalRandom;
import reactor.core.publisher.Mono;

/**
 * Replaces a job by another one that records its progress, unless the job has gone on since that progress was read.
 *
 * @param schedule tells the job from a successor that has the same name and position
 * @param recordName the name of the other job
 * @param recordDue its due time
 * @param recordData its data
 */
public record JobRetirement(
        String name, String schedule, JobPosition position, String recordName, Instant recordDue, String recordData) {

    /** Returns false if the job has changed or is gone. */
    static Mono<Boolean> execute(ApplicationStore store, JobRetirement request) {
        Any data = Any.newBuilder()
                .setValue(ByteString.copyFromUtf8(request.recordData))
                .build();
        return store.find(request.name)
                .filter(job -> job.trigger().schedule().equals(request.schedule)
                        && JobPosition.of(job).equals(request.position))
                .flatMap(job -> store.jobs().exchange(job, request.recordOf(job.trigger(), data, store), data))
                .defaultIfEmpty(false);
    }

    /** @throws IllegalArgumentException if the name of the record is invalid or too long */
    private Trigger recordOf(Trigger job, Any data, ApplicationStore store) {
        NamedJob definition = job.job().toBuilder()
                .setName(recordName)
                .setJob(Job.newBuilder().setDueTime(recordDue.toString()))
                .build();
        return new Trigger(
                store.jobs().isLocal()
                        ? store.keyOf().apply(recordName)
                        : JobKeys.key(recordName, definition.getMetadata()),
                ThreadLocalRandom.current().nextLong(),
                store.target(),
                new Progress(store.time().now().truncatedTo(ChronoUnit.MICROS), recordDue, 0, 0),
                definition,
                data.getSerializedSize());
    }
}
