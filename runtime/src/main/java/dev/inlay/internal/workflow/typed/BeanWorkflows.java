package dev.inlay.internal.workflow.typed;

import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.call.AnnotationReader;
import dev.inlay.internal.workflow.EmbeddedWorker;
import dev.inlay.internal.workflow.LazyWorkflows;
import dev.inlay.internal.workflow.core.StuckException;
import dev.inlay.internal.workflow.typed.activity.ActivityBean;
import dev.inlay.internal.workflow.typed.activity.ActivityRunner;
import dev.inlay.internal.workflow.typed.activity.StopPolicy;
import dev.inlay.internal.workflow.typed.activity.StoredRepetitions;
import dev.inlay.internal.workflow.typed.client.ChildCancellation;
import dev.inlay.internal.workflow.typed.client.DefaultWorkflowClient;
import dev.inlay.internal.workflow.typed.client.Deliveries;
import dev.inlay.internal.workflow.typed.client.MessageActivities;
import dev.inlay.internal.workflow.typed.client.QueueActivities;
import dev.inlay.internal.workflow.typed.client.Recorder;
import dev.inlay.internal.workflow.typed.client.SignalCheck;
import dev.inlay.internal.workflow.typed.client.WorkflowOutbox;
import dev.inlay.internal.workflow.typed.declaration.Catalog;
import dev.inlay.internal.workflow.typed.declaration.Proxies;
import dev.inlay.internal.workflow.typed.declaration.QueueSettings;
import dev.inlay.internal.workflow.typed.declaration.Values;
import dev.inlay.internal.workflow.typed.declaration.WorkflowClass;
import dev.inlay.internal.workflow.typed.declaration.WorkflowContracts;
import dev.inlay.internal.workflow.typed.executor.Executions;
import dev.inlay.internal.workflow.typed.executor.Replay;
import dev.inlay.internal.workflow.typed.history.ExportedHistory;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.workflow.Workflow;
import dev.inlay.workflow.WorkflowClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Scheduler;

/** Connects the workflow classes and activity beans of an application with the engine. Thread-safe. */
public final class BeanWorkflows {

    private final LazyWorkflows block;
    private final Catalog catalog;
    private final Executions executions;
    private final Recorder recorder;

    /** @param threads starts a thread for each task, or has an idle one */
    public BeanWorkflows(LazyWorkflows block, Proxies proxies, Executor threads) {
        this(block, proxies, threads, ReplayMode.ON_CACHE_MISS, AnnotationReader.PLAIN);
    }

    public BeanWorkflows(
            LazyWorkflows block, Proxies proxies, Executor threads, ReplayMode replays, AnnotationReader annotations) {
        BlockContext context = block.context();
        this.block = block;
        Values codec = new Values(context.json(), context.app().appId());
        this.catalog =
                new Catalog(proxies, codec, threads, annotations, new WorkflowContracts(block.contracts(), codec));
        this.executions =
                new Executions(catalog, replays == ReplayMode.ON_CACHE_MISS, context.maxBodySize(), context.time());
        this.recorder = new Recorder(catalog, context.maxBodySize() / 2);
    }

    /** The name by which the dashboard and the commands show the workflows of a class with {@link Workflow}. */
    public static String nameOf(Class<?> type) {
        return WorkflowClass.nameOf(type, type.getAnnotation(Workflow.class));
    }

    /**
     * Checks the classes and beans. The engine runs nothing until it {@linkplain dev.inlay.internal.workflow.WorkflowEngine#embed gets} the result.
     *
     * @param queues by their names
     * @param threads for activities that may block
     * @param stops what becomes of the attempts that are stopped
     * @param outbox what the signals of workflows must not overtake
     * @throws InvalidWorkflowException if one cannot be used
     */
    public EmbeddedWorker worker(
            List<Class<?>> workflows,
            List<ActivityBean> beans,
            Map<String, QueueSettings> queues,
            Scheduler threads,
            StopPolicy stops,
            @Nullable WorkflowOutbox outbox) {
        List<ActivityBean> all = new ArrayList<>(beans);
        all.add(ChildCancellation.bean(block, client(null)));
        all.add(new ActivityBean(
                MessageActivities.class,
                new MessageActivities(new Deliveries(block, outbox), new SignalCheck(catalog)),
                method -> null));
        all.add(QueueActivities.bean(block));
        ActivityRunner activities = new ActivityRunner(all, threads, stops, block.context(), catalog);
        catalog.host(workflows, beans.stream().map(ActivityBean::declaration).collect(Collectors.toSet()), queues);
        block.setQueueRoutes(catalog::queueRouteOf);
        block.setQueues(queues.entrySet().stream()
                .map(queue -> queue.getValue().definition(queue.getKey()))
                .toList());
        workflows.forEach(recorder::proxy);
        return new BeanWorker(catalog, executions, activities, StoredRepetitions.counter(block.context()), block);
    }

    /** @param outbox null if transactions are ignored */
    public WorkflowClient client(@Nullable WorkflowOutbox outbox) {
        return new DefaultWorkflowClient(block, catalog, executions, recorder, new Deliveries(block, outbox, true));
    }

    /** Sends what a {@link WorkflowOutbox} has stored. A repetition has no effect. */
    public static Mono<Void> relay(LazyWorkflows block, PublishRequest stored) {
        return Mono.defer(() -> new Deliveries(block, null).relay(stored));
    }

    /**
     * Runs today's code on an exported history, on this thread. Returns why it would stall; null if it fits.
     *
     * @throws IllegalArgumentException if the document is no history
     */
    public @Nullable String replay(byte[] exported) {
        ExportedHistory history = ExportedHistory.parse(exported);
        try {
            Replay.ask(catalog, history.run(), history.events(), code -> "");
            return null;
        } catch (StuckException stall) {
            return stall.getMessage();
        }
    }
}
