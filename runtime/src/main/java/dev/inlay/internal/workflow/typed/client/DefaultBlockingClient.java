package dev.inlay.internal.workflow.typed.client;

import dev.inlay.codec.TypeRef;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.workflow.BlockingWorkflowClient;
import dev.inlay.workflow.StartOptions;
import dev.inlay.workflow.WorkflowClient;
import dev.inlay.workflow.WorkflowCriteria;
import dev.inlay.workflow.WorkflowInfo;
import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

record DefaultBlockingClient(WorkflowClient client) implements BlockingWorkflowClient {

    private static <T> @Nullable T await(Mono<T> call) {
        return BlockingCalls.await(call, "a call of a workflow", "WorkflowClient");
    }

    @Override
    public BlockingWorkflowClient immediately() {
        return client.immediately().blocking();
    }

    @Override
    public BlockingWorkflowClient withConnection(Connection connection) {
        return client.withConnection(connection).blocking();
    }

    @Override
    public <W> String start(Class<W> type, StartOptions options, Consumer<W> run) {
        return Objects.requireNonNull(await(client.start(type, options, run)));
    }

    @Override
    public <W> void signal(Class<W> type, String id, Consumer<W> signal) {
        await(client.signal(type, id, signal));
    }

    @Override
    public <W> String signalWithStart(Class<W> type, StartOptions options, Consumer<W> run, Consumer<W> signal) {
        return Objects.requireNonNull(await(client.signalWithStart(type, options, run, signal)));
    }

    @Override
    public <W, R> @Nullable R updateWithStart(
            Class<W> type, StartOptions options, Consumer<W> run, String updateId, Function<W, @Nullable R> update) {
        return await(client.updateWithStart(type, options, run, updateId, update));
    }

    @Override
    public <W, R> @Nullable R query(Class<W> type, String id, Function<W, @Nullable R> query) {
        return await(client.query(type, id, query));
    }

    @Override
    public <W, R> @Nullable R update(Class<W> type, String id, Function<W, @Nullable R> update) {
        return await(client.update(type, id, update));
    }

    @Override
    public <W, R> @Nullable R update(Class<W> type, String id, String updateId, Function<W, @Nullable R> update) {
        return await(client.update(type, id, updateId, update));
    }

    @Override
    public <R> @Nullable R result(String id, TypeRef<R> type) {
        return await(client.result(id, type));
    }

    @Override
    public @Nullable WorkflowInfo get(String id) {
        return await(client.get(id));
    }

    @Override
    public List<WorkflowInfo> find(WorkflowCriteria criteria, int limit) {
        return Objects.requireNonNull(await(client.find(criteria, limit).collectList()));
    }

    @Override
    public void cancel(String id) {
        await(client.cancel(id));
    }

    @Override
    public void terminate(String id) {
        await(client.terminate(id));
    }

    @Override
    public void suspend(String id) {
        await(client.suspend(id));
    }

    @Override
    public void resume(String id) {
        await(client.resume(id));
    }

    @Override
    public void retry(String id, boolean mayStartOver) {
        await(client.retry(id, mayStartOver));
    }

    @Override
    public void purge(String id) {
        await(client.purge(id));
    }

    @Override
    public long applyRetention() {
        return Objects.requireNonNull(await(client.applyRetention()));
    }
}
