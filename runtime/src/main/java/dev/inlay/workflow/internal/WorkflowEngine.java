package dev.inlay.workflow.internal;

import dev.inlay.actor.ActorHost;
import dev.inlay.actor.ActorRegistry;
import dev.inlay.actor.ActorType;
import dev.inlay.actor.internal.RuntimeActors;
import dev.inlay.block.BlockContext;
import dev.inlay.protocol.internal.workflow.WorkflowMetadata;
import dev.inlay.state.ActorStore;
import dev.inlay.time.TimeSource;
import dev.inlay.workflow.internal.core.Step;
import dev.inlay.workflow.internal.search.Indexer;
import dev.inlay.workflow.internal.search.StoredWorkflows;
import dev.inlay.workflow.internal.search.WorkflowSearch;
import java.time.Duration;
import java.util.List;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;

/** Connects the parts of workflows. This instance hosts their actors while it has a worker. Thread-safe. */
public final class WorkflowEngine {

    /** Longer than the delay of a guard, so a workflow stays active while it owes something. */
    private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(30);

    private final ActorRegistry registry;
    private final ActorTypes types;
    private final WorkflowObserver observer;
    private final Diagnosis diagnosis;
    private final WorkerStreams workers;
    private final LocalActivities activities;
    private final WorkflowHost workflows;
    private final ActivityHost activityHost;
    private final RetentionHost retention;
    private final Workflows client;
    private final WorkflowSearch search;
    private final WorkflowAccess access;
    private final StatusWatchers watchers = new StatusWatchers();
    private final Disposable.Swap registration = Disposables.swap();
    private boolean isRegistered;

    WorkflowEngine(BlockContext context, WorkflowSettings settings, RuntimeActors actors, ActorRegistry registry) {
        TimeSource time = context.time();
        this.registry = registry;
        this.types = new ActorTypes(context.app());
        this.observer = new WorkflowObserver(context.telemetry(), context.maxBodySize(), time);
        this.workers = new WorkerStreams(this::workersChanged, time);
        this.diagnosis = new Diagnosis(actors, types, workers, time);
        Hindrances hindrances = new Hindrances(observer.listener(), time);
        Worker worker = new UnknownNames(
                new LimitedWorker(observer.observe(workers), settings, context.maxBodySize(), time), time);
        Reminders reminders = new Reminders(context.scheduler(), types, settings.writesDaprReminders(), time);
        Messenger messenger = new Messenger(actors, types, reminders, context.maxBodySize(), time);
        this.access = new WorkflowAccess(context.app(), actor -> InstanceStore.peek(actor, actors));
        this.activities =
                new LocalActivities(worker, messenger, hindrances, LimitedWorker.activitySlots(settings), time);
        Effects effects = new Effects(context.app(), settings, reminders, messenger, activities, time);
        Indexer indexer = new Indexer(context.app(), storedWorkflows(context, types, actors), time);
        this.search = new WorkflowSearch(indexer);
        this.workflows = new WorkflowHost(
                actors,
                new WorkflowActor.Parts(
                        new Step.Rules(context.app().appId(), context.maxBodySize()),
                        settings.writesDaprReminders(),
                        worker,
                        effects,
                        reminders,
                        watchers,
                        indexer,
                        hindrances,
                        observer,
                        time),
                activities,
                this::client);
        this.activityHost = new ActivityHost(messenger, reminders, activities, time);
        this.retention = new RetentionHost(messenger);
        this.client = new Workflows(actors, types, messenger, workflows, watchers, observer, time);
    }

    private static StoredWorkflows storedWorkflows(BlockContext context, ActorTypes types, RuntimeActors actors) {
        return new StoredWorkflows(
                new ActorStore(context.components(), context.actors().defaultStore()),
                context.app().appId() + "||" + types.workflows("") + "||",
                id -> InstanceStore.peek(types.workflow(id), actors));
    }

    public WorkflowSearch search() {
        return search;
    }

    public Workflows client() {
        return client;
    }

    WorkflowAccess access() {
        return access;
    }

    public WorkerStreams workers() {
        return workers;
    }

    /**
     * Why a workflow cannot go on, as {@code no_reply: its code has not answered…}. Empty if nothing is known to hinder
     * it. Takes at most a second, and never fails.
     */
    public Mono<String> hindranceOf(WorkflowMetadata status) {
        return diagnosis.of(status);
    }

    private synchronized void workersChanged(int count) {
        observer.listener().workersChanged(count);
        if (count > 0 && !isRegistered && !registration.isDisposed()) {
            registration.update(Disposables.composite(
                    register(types.workflows(""), workflows),
                    register(types.activities(""), activityHost),
                    register(types.retention(), retention)));
        } else if (count == 0) {
            LoggerFactory.getLogger("dapr.runtime.wfengine")
                    .info("The last workflow worker has disconnected. Workflows wait until an instance has one");
            registration.update(Disposables.disposed());
        }
        isRegistered = count > 0;
        if (count > 0) {
            workflows.workerConnected();
        }
    }

    private Disposable register(String type, ActorHost host) {
        return registry.register(
                List.of(new ActorType(type, IDLE_TIMEOUT, ActorType.DEFAULT_DRAIN_TIMEOUT, 0)),
                new CheckedHost(host, access));
    }

    /** Begins no more activities, and completes when the results of those that run are stored. */
    Mono<Void> drain() {
        return activities.drain();
    }

    void close() {
        workers.close();
        watchers.close();
        activities.close();
        registration.dispose();
    }
}
