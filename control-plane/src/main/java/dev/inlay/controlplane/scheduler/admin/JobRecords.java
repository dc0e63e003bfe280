package dev.inlay.controlplane.scheduler.admin;

import dev.inlay.controlplane.scheduler.store.BlockingJobTable;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.JobTimes;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.ZoneId;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A job in an export: when it was created and is due (microseconds since 1970), the numbers of triggers and of failed attempts,
 * and the {@code NamedJob} of the protocol with its data. Users keep exports, so this format must stay readable.
 */
final class JobRecords {

    /** A record is in memory several times while it is converted, and a scheduler has little. */
    static final int MAX_BYTES = 16 << 20;

    private static final int HEAD_BYTES = 2 * Long.BYTES + 2 * Integer.BYTES;

    private JobRecords() {}

    /** Writes the length and the record. */
    static void write(BlockingJobTable.Entry entry, DataOutputStream out) throws IOException {
        NamedJob.Builder builder = entry.trigger().job().toBuilder();
        if (entry.data() != null) {
            builder.getJobBuilder().setData(entry.data());
        }
        NamedJob job = builder.build();
        Progress progress = entry.trigger().progress();
        out.writeInt(HEAD_BYTES + job.getSerializedSize());
        out.writeLong(Micros.of(progress.created()));
        out.writeLong(Micros.of(progress.due()));
        out.writeInt(progress.triggered());
        out.writeInt(progress.failures());
        job.writeTo(out);
    }

    /** Whether {@link #read} accepts the record of a job. */
    static boolean fits(BlockingJobTable.Entry entry) {
        long data = entry.data() == null ? 0 : entry.data().getSerializedSize();
        // With room for the tags and lengths of the fields around the data.
        return 2L * HEAD_BYTES + entry.trigger().job().getSerializedSize() + data <= MAX_BYTES;
    }

    /** @throws IllegalArgumentException if the scheduler would have rejected the job */
    static BlockingJobTable.Entry read(int length, DataInputStream in) throws IOException {
        if (length < HEAD_BYTES || length > MAX_BYTES) {
            throw new IllegalArgumentException("a job has " + length + " bytes (expected: at most " + MAX_BYTES + ")");
        }
        Progress progress = new Progress(
                Micros.toInstant(in.readLong()), Micros.toInstant(in.readLong()), in.readInt(), in.readInt());
        byte[] message = new byte[length - HEAD_BYTES];
        in.readFully(message);
        NamedJob job = NamedJob.parseFrom(message);
        // Rejects a schedule that this version cannot compute, which would otherwise fail at its trigger.
        new JobTimes(ZoneId.systemDefault()).first(job.getJob(), progress.created());
        Trigger trigger = new Trigger(
                JobKeys.key(job.getName(), job.getMetadata()),
                ThreadLocalRandom.current().nextLong(),
                JobKeys.target(job.getMetadata()),
                progress,
                job.toBuilder().setJob(job.getJob().toBuilder().clearData()).build(),
                job.getJob().getData().getSerializedSize());
        return new BlockingJobTable.Entry(
                trigger, job.getJob().hasData() ? job.getJob().getData() : null);
    }
}
