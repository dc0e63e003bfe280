package dev.inlay.internal.job.scheduler;

import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.app.JobMessages;
import dev.inlay.internal.format.NewerFormatException;
import dev.inlay.internal.jni.SqliteLibrary;
import dev.inlay.internal.job.model.JobSource;
import dev.inlay.internal.job.model.MovableJob;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.protocol.internal.scheduler.Job;
import dev.inlay.protocol.internal.scheduler.JobTargetMetadata;
import dev.inlay.protocol.internal.scheduler.NamedJob;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Properties;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * The jobs of an application in the SQLite file of the scheduler of {@code inlay run}. That scheduler ends with the last run, so the
 * file is read directly. If it is running, it treats a deleted row as one that another replica has deleted.
 */
public final class SchedulerFile implements JobSource {

    /** Of the scheduler's tables. */
    private static final int VERSION = 1;

    private static final int SQLITE_BUSY = 5;

    private final Path file;
    private final AppIdentity app;

    public SchedulerFile(Path file, AppIdentity app) {
        this.file = file;
        this.app = app;
    }

    @Override
    public <T> Flux<T> forEach(Function<MovableJob, Mono<T>> action) {
        Mono<Connection> opened = Mono.fromCallable(this::open).subscribeOn(Schedulers.boundedElastic());
        String namespace = app.namespaceOrDefault();
        return Flux.usingWhen(
                        opened,
                        connection -> Flux.concat(
                                        read(connection, "app||" + namespace + "||" + app.appId() + "||"),
                                        read(connection, "actorreminder||" + namespace + "||"))
                                .concatMap(action, 0),
                        connection -> Mono.fromCallable(() -> {
                                    connection.close();
                                    return true;
                                })
                                .subscribeOn(Schedulers.boundedElastic()))
                .onErrorMap(
                        SchedulerFile::isPermanent,
                        error -> new UnreadableSourceException(ErrorMessages.of(error), error));
    }

    private static boolean isPermanent(Throwable error) {
        return error instanceof NewerFormatException
                || (error instanceof SQLException sql && sql.getErrorCode() != SQLITE_BUSY);
    }

    private Connection open() throws SQLException {
        if (!Files.isRegularFile(file)) {
            throw new UnreadableSourceException("the file does not exist", null);
        }
        SqliteLibrary.load();
        Properties settings = new Properties();
        settings.setProperty("busy_timeout", "10000");
        Connection connection = DriverManager.getConnection("jdbc:sqlite:" + file.toUri(), settings);
        try (Statement statement = connection.createStatement();
                ResultSet version = statement.executeQuery("select max(version) from inlay_scheduler_version")) {
            NewerFormatException.check("the table inlay_jobs", version.next() ? version.getLong(1) : VERSION, VERSION);
            return connection;
        } catch (SQLException | RuntimeException e) {
            connection.close();
            throw e;
        }
    }

    /** Has no statement open between two jobs, which would keep the scheduler from truncating its log. */
    private Flux<MovableJob> read(Connection connection, String prefix) {
        return Flux.<MovableJob, String>generate(() -> prefix, (after, sink) -> {
                    try {
                        Row row = next(connection, prefix, after);
                        if (row == null) {
                            sink.complete();
                            return after;
                        }
                        sink.next(row.job());
                        return row.key();
                    } catch (SQLException e) {
                        sink.error(e);
                        return after;
                    }
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    private record Row(String key, MovableJob job) {}

    /** The next job of this application. The keys of reminders do not name it. */
    private @Nullable Row next(Connection connection, String prefix, String after) throws SQLException {
        try (PreparedStatement select = connection.prepareStatement(
                "select job_key, generation, created_at, tick_at, triggered, definition, data from inlay_jobs"
                        + " where job_key > ? and job_key < ? order by job_key")) {
            select.setString(1, after);
            // The prefix ends with '|', which precedes '}'.
            select.setString(2, prefix.substring(0, prefix.length() - 1) + "}");
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    NamedJob named = NamedJob.parseFrom(rows.getBytes("definition"));
                    if (named.getMetadata().getAppId().equals(app.appId())) {
                        return new Row(rows.getString("job_key"), job(connection, named, rows));
                    }
                }
                return null;
            } catch (InvalidProtocolBufferException e) {
                throw new SQLException("a job cannot be read", e);
            }
        }
    }

    private static MovableJob job(Connection connection, NamedJob named, ResultSet row)
            throws SQLException, InvalidProtocolBufferException {
        byte[] data = row.getBytes("data");
        Job definition = data == null
                ? named.getJob()
                : named.getJob().toBuilder().setData(Any.parseFrom(data)).build();
        JobTargetMetadata target = named.getMetadata().getTarget();
        JobKey key = new JobKey(
                target.hasActor()
                        ? JobTarget.actor(
                                target.getActor().getType(), target.getActor().getId())
                        : JobTarget.APPLICATION,
                named.getName());
        return new MovableJob(
                JobMessages.read(key, definition),
                instant(row.getLong("created_at")),
                instant(row.getLong("tick_at")),
                row.getInt("triggered"),
                delete(connection, row.getString("job_key"), row.getLong("generation")));
    }

    private static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    /** Leaves a job that has been replaced since it was read. */
    private static Mono<Void> delete(Connection connection, String key, long generation) {
        return Mono.fromCallable(() -> {
                    try (PreparedStatement delete = connection.prepareStatement(
                            "delete from inlay_jobs where job_key = ? and generation = ?")) {
                        delete.setString(1, key);
                        delete.setLong(2, generation);
                        return delete.executeUpdate();
                    }
                })
                .subscribeOn(Schedulers.boundedElastic())
                .then();
    }
}
