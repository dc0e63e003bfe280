package dev.inlay.internal.job.store.sql;

import com.google.protobuf.Any;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.Micros;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.job.store.QueueNames;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.internal.sql.Row;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Converts jobs to rows of the table and back. Reading a damaged row throws {@link UncheckedIOException}. */
record JobRows(JobScope scope, JobDialect dialect) {

    /** The queue of the jobs that any replica may claim when they are due. */
    static final String SCHEDULED = QueueNames.SCHEDULED;

    static final String ALL =
            "job_key, generation, triggered, failures, queue, due_at, tick_at, created_at, definition, data";
    static final String TRIGGER = "job_key, generation, created_at, tick_at, triggered, failures, definition,"
            + " coalesce(length(data), 0) as data_bytes";
    static final String JOB = "definition, data";

    /** With what each job needs apart from its content. */
    static final String BYTES = "200 + length(definition) + coalesce(length(data), 0)";

    /** The values of {@link #ALL} for a task that has not been triggered. */
    static final String TASK_VALUES = "(?, ?, 0, 0, ?, ?, ?, ?, ?, ?)";

    static final String IN_RANGE = " where job_key >= ? and job_key < ?";

    JobRows(JobScope scope) {
        this(scope, scope.dialect());
    }

    /** Begins a statement that takes the values of {@link #ALL}. */
    static String insertInto(String table) {
        return "insert into " + table + " (" + ALL + ")";
    }

    /** Ends a statement whose parameters are made by {@link #inQueue}. */
    static String ifInQueue(JobDialect dialect) {
        return " where job_key = ? and generation = ? and triggered = ? and failures = ?" + dialect.queueFilter();
    }

    /** Reads the columns of {@link #TRIGGER}. */
    Trigger trigger(Row row) {
        NamedJob job = definition(row);
        return new Trigger(
                scope.key(row, "job_key"),
                row.require("generation", Long.class),
                JobKeys.target(job.getMetadata()),
                new Progress(
                        Micros.toInstant(row.require("created_at", Long.class)),
                        Micros.toInstant(row.require("tick_at", Long.class)),
                        row.require("triggered", Integer.class),
                        row.require("failures", Integer.class)),
                job,
                row.require("data_bytes", Integer.class));
    }

    /** Reads the columns of {@link #JOB}. */
    static NamedJob job(Row row) {
        NamedJob job = definition(row);
        Any data = data(row);
        if (data == null) {
            return job;
        }
        NamedJob.Builder complete = job.toBuilder();
        complete.getJobBuilder().setData(data);
        return complete.build();
    }

    /** Null for a job without data. */
    static @Nullable Any data(Row row) {
        byte[] data = row.get("data", byte[].class);
        if (data == null) {
            return null;
        }
        // Without a copy of the bytes, which can be many.
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(data).newCodedInput();
        in.enableAliasing(true);
        try {
            return Any.parseFrom(in);
        } catch (IOException e) {
            throw new UncheckedIOException("the data of a job cannot be read", e);
        }
    }

    private static NamedJob definition(Row row) {
        try {
            return NamedJob.parseFrom(row.require("definition", byte[].class));
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException("the definition of a job cannot be read", e);
        }
    }

    /** The values of the columns of {@link #ALL}. */
    @Nullable Object[] values(Trigger trigger, String queue, @Nullable Any data) {
        return values(trigger, queue, trigger.progress().due(), data);
    }

    /** @param at orders the job in its queue */
    @Nullable Object[] values(Trigger trigger, String queue, Instant at, @Nullable Any data) {
        Progress progress = trigger.progress();
        long due = Micros.of(progress.due());
        String key = scope.stored(trigger.key());
        dialect.checkKey(key);
        return new @Nullable Object[] {
            key,
            trigger.generation(),
            progress.triggered(),
            progress.failures(),
            scope.stored(queue),
            Micros.of(at),
            due,
            Micros.of(progress.created()),
            trigger.job().toByteArray(),
            data == null ? null : data.toByteArray()
        };
    }

    /** The leading parameters of a statement, and then those of {@link #ifInQueue}. */
    Object[] inQueue(Trigger trigger, String queue, Object... leading) {
        int index = leading.length;
        Object[] all = Arrays.copyOf(leading, index + 5);
        all[index] = scope.stored(trigger.key());
        all[index + 1] = trigger.generation();
        all[index + 2] = trigger.progress().triggered();
        all[index + 3] = trigger.progress().failures();
        all[index + 4] = scope.stored(queue);
        return all;
    }
}
