package dev.inlay.internal.job.store.local;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.schedule.JobKey;
import dev.inlay.internal.schedule.JobTarget;
import dev.inlay.internal.state.ActorStore;
import dev.inlay.scheduler.JobSchedulerException;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Keeps each job under a key of its own in the state store for actors. Thread-safe. */
public final class StateJobStorage implements JobStorage {

    private final ActorStore store;
    private final StateDocuments documents;

    public StateJobStorage(ActorStore store, AppIdentity app) {
        this(store, app, Mono.empty());
    }

    /** @param beforeWrite fails if this instance must not change the jobs */
    public StateJobStorage(ActorStore store, AppIdentity app, Mono<Void> beforeWrite) {
        this.store = store;
        this.documents = new StateDocuments(store, app.appId() + "||dapr.internal.jobs", beforeWrite);
    }

    /** As {@link dev.inlay.internal.schedule.JobScheduler#checkStore}. */
    public static void check(ActorStore store) {
        if (store.find() == null) {
            throw new JobSchedulerException(
                    JobSchedulerException.Reason.NO_STORE,
                    "there is no state store for jobs and reminders (cure: set inlay.cluster.store, or add a state store"
                            + " with the metadata actorStateStore: \"true\"; if they may end with the process, its type can"
                            + " be state.in-memory)",
                    null);
        }
    }

    static String name(JobKey job) {
        return job.target() instanceof JobTarget.Actor actor
                ? "actor||" + actor.type() + "||" + actor.id() + "||" + job.name()
                : "app||" + job.name();
    }

    @Override
    public Flux<StoredJob> load() {
        return documents.load(JobDocument::decode);
    }

    @Override
    public Mono<Void> save(StoredJob stored) {
        return Mono.fromRunnable(this::check)
                .then(documents.save(name(stored.job().key()), () -> JobDocument.encode(stored)));
    }

    @Override
    public void check() {
        check(store);
    }

    @Override
    public Mono<Void> delete(JobKey job) {
        return documents.delete(name(job));
    }
}
