package dev.inlay.job.internal.sql;

import com.google.protobuf.Any;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.job.internal.trigger.JobKeys;
import dev.inlay.job.internal.trigger.Micros;
import dev.inlay.job.internal.trigger.Trigger;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.io.IOException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Converts jobs to rows of the table and back. */
public final class JobRows {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.scheduler.server");

    public static final String TRIGGER = "job_key, generation, created_at, tick_at, triggered, failures, definition,"
            + " coalesce(length(data), 0) as data_bytes";
    static final String JOB = "definition, data";
    static final String CLAIMED = "job_key, generation, triggered, failures, data";

    private JobRows() {}

    /** Reads the columns of {@link #TRIGGER}. */
    public static Trigger trigger(Statements.Row row) throws SQLException {
        NamedJob job = parse(row.getBytes("definition"));
        return new Trigger(
                row.getKey("job_key"),
                row.getLong("generation"),
                JobKeys.target(job.getMetadata()),
                new Progress(
                        Micros.toInstant(row.getLong("created_at")),
                        Micros.toInstant(row.getLong("tick_at")),
                        row.getInt("triggered"),
                        row.getInt("failures")),
                job,
                row.getInt("data_bytes"));
    }

    /**
     * Leaves out a row that cannot be read, so that it does not stop the other jobs. It stays claimed until this replica ends.
     *
     * @param reader reads the column {@code job_key}, among others
     */
    static <T> Statements.RowReader<Stream<T>> ifReadable(Statements.RowReader<T> reader) {
        return row -> {
            try {
                return Stream.of(reader.read(row));
            } catch (SQLDataException | IllegalArgumentException e) {
                LOG.error(
                        "Job {} is not triggered: {} (cure: replace or delete it)",
                        row.getKey("job_key"),
                        e.getMessage());
                return Stream.empty();
            }
        };
    }

    /** Reads the columns of {@link #JOB}. */
    static NamedJob job(Statements.Row row) throws SQLException {
        NamedJob job = parse(row.getBytes("definition"));
        byte[] data = row.getBytes("data");
        if (data == null) {
            return job;
        }
        NamedJob.Builder complete = job.toBuilder();
        complete.getJobBuilder().setData(data(data));
        return complete.build();
    }

    /** @param data null for the default instance */
    public static Any data(byte @Nullable [] data) throws SQLException {
        try {
            if (data == null) {
                return Any.getDefaultInstance();
            }
            // Without a copy of the bytes, which can be many.
            CodedInputStream in = UnsafeByteOperations.unsafeWrap(data).newCodedInput();
            in.enableAliasing(true);
            return Any.parseFrom(in);
        } catch (IOException e) {
            throw new SQLDataException("the data of a job cannot be read", e);
        }
    }

    static NamedJob parse(byte @Nullable [] definition) throws SQLException {
        try {
            return NamedJob.parseFrom(Objects.requireNonNull(definition));
        } catch (InvalidProtocolBufferException e) {
            throw new SQLDataException("the definition of a job cannot be read", e);
        }
    }

    /** A claimed job and its data. */
    record Claimed(String key, long generation, int triggered, int failures, Any data) {

        boolean isFor(Trigger trigger) {
            return key.equals(trigger.key())
                    && generation == trigger.generation()
                    && triggered == trigger.progress().triggered()
                    && failures == trigger.progress().failures();
        }
    }

    /** Reads the columns of {@link #CLAIMED}. */
    static Claimed claimed(Statements.Row row) throws SQLException {
        return new Claimed(
                row.getKey("job_key"),
                row.getLong("generation"),
                row.getInt("triggered"),
                row.getInt("failures"),
                data(row.getBytes("data")));
    }

    /** Sets the parameters of a statement that inserts a job. */
    public static void setRow(Statements.Binder statement, Trigger trigger, String queue, @Nullable Any data)
            throws SQLException {
        setTrigger(statement, 1, trigger);
        long due = Micros.of(trigger.progress().due());
        statement.setKey(5, queue);
        statement.setLong(6, due);
        statement.setLong(7, due);
        statement.setLong(8, Micros.of(trigger.progress().created()));
        statement.setBytes(9, trigger.job().toByteArray());
        statement.setBytes(10, data == null ? null : data.toByteArray());
    }

    /** Sets the parameters that identify a trigger, from the given index on: key, generation, triggered, failures. */
    static void setTrigger(Statements.Binder statement, int index, Trigger trigger) throws SQLException {
        statement.setKey(index, trigger.key());
        statement.setLong(index + 1, trigger.generation());
        statement.setInt(index + 2, trigger.progress().triggered());
        statement.setInt(index + 3, trigger.progress().failures());
    }
}
