package dev.inlay.internal.job.store;

import com.google.protobuf.Any;
import com.google.protobuf.ByteString;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;
import reactor.core.publisher.Mono;

/** A job that only holds a text, and whose due time is too far ahead to be reached. */
public record RecordJob(String name, Instant due, String text) {

    /**
     * Stores this job in place of another one of the same application; see {@link JobStore#exchange}.
     *
     * @param localKeyOf gives the key of a name in a local store
     * @throws IllegalArgumentException if the name is invalid or too long
     */
    public Mono<Boolean> replace(QueuedJob found, JobStore store, UnaryOperator<String> localKeyOf, Instant now) {
        NamedJob definition = found.trigger().job().toBuilder()
                .setName(name)
                .setJob(Job.newBuilder().setDueTime(due.toString()))
                .build();
        Any data = Any.newBuilder().setValue(ByteString.copyFromUtf8(text)).build();
        Trigger first = new Trigger(
                store.isLocal() ? localKeyOf.apply(name) : JobKeys.key(name, definition.getMetadata()),
                ThreadLocalRandom.current().nextLong(),
                JobKeys.target(definition.getMetadata()),
                new Progress(now.truncatedTo(ChronoUnit.MICROS), due, 0, 0),
                definition,
                data.getSerializedSize());
        return store.exchange(found, first, data);
    }
}
