package dev.inlay.controlplane.scheduler.admin;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.controlplane.scheduler.store.BlockingJobTable;
import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.Trigger;
import dev.inlay.internal.schedule.Progress;
import dev.inlay.internal.schedule.TriggerTimes;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.time.TimeSource;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.sql.SQLException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;

/**
 * Answers one request of {@code inlay scheduler}. Blocks.
 *
 * <p>The protocol uses the types of {@link java.io.DataOutput}, so that the command line needs no gRPC. A request is {@value
 * #PROTOCOL}, the action, the namespace, a number and as many arguments. That of {@code import} continues with {@link
 * JobRecords} and a length of 0. The response is a series of items, each after its tag: {@code job} with ten texts, {@code
 * failed-trigger} with seven, {@code record} with a record, and at the end {@code done} with the number of jobs or
 * {@code failed} with the reason.
 */
public final class JobAdministration {

    /** The first argument of the control plane's program for {@link #run}. */
    public static final String COMMAND = "manage-jobs";

    static final String PROTOCOL = "inlay-jobs/1";

    private static final int MAX_ARGUMENT_CHARACTERS = 1 << 20;
    private static final int MAX_TEXT_LENGTH = 4096;

    /** The schedulers wait while a batch is written to SQLite. */
    private static final int BATCH_BYTES = 64 << 10;

    private final DataInputStream in;
    private final DataOutputStream out;
    private long count;

    private JobAdministration(InputStream in, OutputStream out) {
        this.in = new DataInputStream(new BufferedInputStream(in));
        this.out = new DataOutputStream(new BufferedOutputStream(out));
    }

    /** Serves standard input and output, for a database that the user can open, and returns the exit code. */
    public static int run(String databaseUrl) {
        try {
            serve(databaseUrl, new Properties(), System.in, new FileOutputStream(FileDescriptor.out));
            return 0;
        } catch (IOException e) {
            return 1;
        }
    }

    /** @throws IOException if the caller has gone */
    static void serve(String databaseUrl, Properties credentials, InputStream in, OutputStream out) throws IOException {
        new JobAdministration(in, out).serve(databaseUrl, credentials);
    }

    private void serve(String databaseUrl, Properties credentials) throws IOException {
        try {
            if (!in.readUTF().equals(PROTOCOL)) {
                throw new IllegalArgumentException("the request is not " + PROTOCOL
                        + " (expected: the same version of the command line and the control plane)");
            }
            String action = in.readUTF();
            String namespace = in.readUTF();
            List<String> arguments = readArguments();
            try (BlockingJobTable table = new BlockingJobTable(databaseUrl, credentials)) {
                execute(table, action, namespace, arguments);
            }
            out.writeUTF("done");
            out.writeLong(count);
        } catch (SQLException e) {
            fail("the database of the scheduler failed: " + e.getMessage());
        } catch (InvalidProtocolBufferException | RuntimeException e) {
            fail(String.valueOf(e.getMessage()));
        }
        out.flush();
    }

    private void fail(String reason) throws IOException {
        out.writeUTF("failed");
        writeText(reason + (count == 0 ? "" : "; jobs done before: " + count));
    }

    private List<String> readArguments() throws IOException {
        List<String> arguments = new ArrayList<>();
        int characters = 0;
        for (int left = in.readInt(); left > 0; left--) {
            String argument = in.readUTF();
            characters += argument.length() + 1;
            if (characters > MAX_ARGUMENT_CHARACTERS) {
                throw new IllegalArgumentException("there are too many names (expected: fewer in one command)");
            }
            arguments.add(argument);
        }
        return arguments;
    }

    private void execute(BlockingJobTable table, String action, String namespace, List<String> arguments)
            throws IOException, SQLException {
        FailedTriggerActions failed =
                new FailedTriggerActions(table, namespace, TimeSource.system().now());
        switch (action) {
            case "list" -> list(table, namespace, arguments.get(0));
            case "get" -> {
                for (String path : arguments) {
                    describe(require(table, namespace, path));
                }
            }
            case "delete" -> delete(table, namespace, arguments);
            case "delete-all" -> {
                for (String prefix : JobPaths.prefixes(namespace, arguments.get(0))) {
                    count += table.deleteAll(prefix);
                }
            }
            case "export" -> export(table);
            case "import" -> restore(table);
            case "list-failed" ->
                table.scanFailed(
                        namespace,
                        (trigger, job) -> writeItem("failed-trigger", FailedTriggerActions.describe(trigger, job)));
            case "retry-failed" -> count += failed.retry(arguments);
            case "discard-failed" -> count += failed.discard(arguments);
            default -> throw new IllegalArgumentException("the action '" + action + "' is unknown");
        }
    }

    private static Trigger require(BlockingJobTable table, String namespace, String path) throws SQLException {
        return table.get(JobPaths.key(namespace, path))
                .orElseThrow(() -> new IllegalArgumentException("job '" + path + "' not found in namespace '"
                        + namespace + "' (expected: a name from inlay scheduler list)"))
                .trigger();
    }

    private void list(BlockingJobTable table, String namespace, String kind) throws IOException, SQLException {
        for (String prefix : JobKeys.ofNamespace(namespace)) {
            table.scan(prefix, job -> {
                if (kind.equals("all") || JobPaths.of(job.job()).startsWith(kind + "/")) {
                    describe(job);
                }
            });
        }
    }

    /** A wrong name deletes nothing. */
    private void delete(BlockingJobTable table, String namespace, List<String> paths) throws SQLException {
        for (String path : paths) {
            require(table, namespace, path);
        }
        for (String path : paths) {
            count += table.delete(JobPaths.key(namespace, path)) ? 1 : 0;
        }
    }

    /** Namespace, name, begin, expiration, schedule, due time, TTL, repeats, count, next trigger; empty if not set. */
    private void describe(Trigger trigger) throws IOException {
        Job job = trigger.job().getJob();
        Progress progress = trigger.progress();
        Optional<Instant> begin = job.getDueTime().isEmpty()
                ? Optional.of(progress.created())
                : pointInTime(job.getDueTime(), progress.created());
        Optional<Instant> end =
                job.getTtl().isEmpty() ? Optional.empty() : begin.flatMap(from -> pointInTime(job.getTtl(), from));
        List<Object> fields = List.of(
                trigger.job().getMetadata().getNamespace(),
                JobPaths.of(trigger.job()),
                begin.orElse(progress.created()),
                end.map(Instant::toString).orElse(""),
                job.getSchedule(),
                job.getDueTime(),
                job.getTtl(),
                job.hasRepeats() ? Integer.toUnsignedString(job.getRepeats()) : "",
                progress.triggered(),
                progress.due());
        writeItem("job", fields);
    }

    private void writeItem(String tag, List<Object> fields) throws IOException {
        out.writeUTF(tag);
        for (Object field : fields) {
            writeText(field.toString());
        }
        count++;
    }

    /** A due time and a TTL have the same formats. Empty if another release has accepted what this one cannot compute. */
    private static Optional<Instant> pointInTime(String text, Instant from) {
        try {
            return Optional.ofNullable(TriggerTimes.of(null, text, null, null, from, ZoneOffset.UTC)
                    .first());
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private void writeText(String text) throws IOException {
        out.writeUTF(text.substring(0, Math.min(text.length(), MAX_TEXT_LENGTH)));
    }

    private void export(BlockingJobTable table) throws IOException, SQLException {
        for (String prefix : JobKeys.ofAllNamespaces()) {
            table.scan(prefix, job -> {
                // Data can be large, so a page is without. The job may have ended since.
                Optional<BlockingJobTable.Entry> whole = table.get(job.key());
                if (whole.isPresent()) {
                    export(whole.get());
                }
            });
        }
    }

    private void export(BlockingJobTable.Entry job) throws IOException {
        if (!JobRecords.fits(job)) {
            throw new IllegalArgumentException(
                    "job '" + JobPaths.of(job.trigger().job()) + "' is too large to export" + " (expected: at most "
                            + (JobRecords.MAX_BYTES >> 20) + " MiB; back up the database instead)");
        }
        out.writeUTF("record");
        JobRecords.write(job, out);
        count++;
    }

    private void restore(BlockingJobTable table) throws IOException, SQLException {
        List<BlockingJobTable.Entry> batch = new ArrayList<>();
        int bytes = 0;
        for (int length = in.readInt(); length != 0; length = in.readInt()) {
            batch.add(JobRecords.read(length, in));
            bytes += length;
            if (bytes >= BATCH_BYTES) {
                restore(table, batch);
                bytes = 0;
            }
        }
        restore(table, batch);
    }

    private void restore(BlockingJobTable table, List<BlockingJobTable.Entry> batch) throws SQLException {
        table.restore(batch);
        count += batch.size();
        batch.clear();
    }
}
