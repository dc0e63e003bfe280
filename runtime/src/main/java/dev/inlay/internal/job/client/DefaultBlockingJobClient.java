package dev.inlay.internal.job.client;

import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.job.BlockingJobClient;
import dev.inlay.job.JobClient;
import dev.inlay.job.JobMethodStatus;
import dev.inlay.job.JobOptions;
import dev.inlay.job.JobRun;
import dev.inlay.job.JobStatus;
import dev.inlay.job.ScheduledJob;
import dev.inlay.job.TaskCall;
import dev.inlay.job.TaskCount;
import dev.inlay.job.TaskOptions;
import dev.inlay.job.TaskPage;
import dev.inlay.job.TaskQuery;
import dev.inlay.job.TaskReceipt;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Waits for the results of a {@link JobClient}. */
record DefaultBlockingJobClient(JobClient client) implements BlockingJobClient {

    @Override
    public void schedule(String name, JobOptions options, @Nullable Object data) {
        await(client.schedule(name, options, data));
    }

    @Override
    public boolean scheduleIfAbsent(String name, JobOptions options, @Nullable Object data) {
        return Boolean.TRUE.equals(await(client.scheduleIfAbsent(name, options, data)));
    }

    @Override
    public @Nullable ScheduledJob get(String name) {
        return await(client.get(name));
    }

    @Override
    public List<ScheduledJob> list() {
        return Objects.requireNonNull(await(client.list().collectList()));
    }

    @Override
    public void delete(String name) {
        await(client.delete(name));
    }

    @Override
    public void deleteAll(String namePrefix) {
        await(client.deleteAll(namePrefix));
    }

    @Override
    public <T> String enqueue(Class<T> type, TaskCall<T> call, TaskOptions options) {
        return Objects.requireNonNull(await(client.enqueue(type, call, options)));
    }

    @Override
    public <T> TaskReceipt submit(Class<T> type, TaskCall<T> call, TaskOptions options) {
        return Objects.requireNonNull(await(client.submit(type, call, options)));
    }

    @Override
    public <T, E> void enqueueAll(
            Class<T> type, Iterable<E> items, TaskCall.ForEach<T, E> call, Function<E, TaskOptions> options) {
        await(client.enqueueAll(type, items, call, options));
    }

    @Override
    public void pause(String name) {
        await(client.pause(name));
    }

    @Override
    public void resume(String name) {
        await(client.resume(name));
    }

    @Override
    public List<String> paused() {
        return Objects.requireNonNull(await(client.paused().collectList()));
    }

    @Override
    public boolean runNow(String name) {
        return Objects.requireNonNull(await(client.runNow(name)));
    }

    @Override
    public boolean cancel(String name) {
        return Objects.requireNonNull(await(client.cancel(name)));
    }

    @Override
    public @Nullable JobStatus status(String name) {
        return await(client.status(name));
    }

    @Override
    public List<JobMethodStatus> methods() {
        return Objects.requireNonNull(await(client.methods().collectList()));
    }

    @Override
    public List<JobRun> runs(String name, int limit) {
        return Objects.requireNonNull(await(client.runs(name, limit).collectList()));
    }

    @Override
    public List<JobRun> failedRuns(String name, int limit) {
        return Objects.requireNonNull(await(client.failedRuns(name, limit).collectList()));
    }

    @Override
    public TaskPage search(TaskQuery query) {
        return Objects.requireNonNull(await(client.search(query)));
    }

    @Override
    public TaskCount count(TaskQuery query) {
        return Objects.requireNonNull(await(client.count(query)));
    }

    @Override
    public BlockingJobClient withConnection(Connection connection) {
        return client.withConnection(connection).blocking();
    }

    private static <T> @Nullable T await(Mono<T> call) {
        return BlockingCalls.await(call, "a call for jobs", "JobClient");
    }
}
