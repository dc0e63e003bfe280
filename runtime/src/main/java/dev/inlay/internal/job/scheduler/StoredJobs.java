package dev.inlay.internal.job.scheduler;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.job.model.JobSource;
import dev.inlay.internal.job.model.MovableJob;
import dev.inlay.internal.job.store.local.JobStorage;
import dev.inlay.internal.job.store.local.StateJobStorage;
import dev.inlay.internal.state.ActorStore;
import java.util.function.Function;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** The jobs that a {@link LocalJobScheduler} has left in the state store. */
public final class StoredJobs implements JobSource {

    private final ActorStore store;
    private final AppIdentity app;

    public StoredJobs(ActorStore store, AppIdentity app) {
        this.store = store;
        this.app = app;
    }

    @Override
    public <T> Flux<T> forEach(Function<MovableJob, Mono<T>> action) {
        return Flux.defer(() -> {
            JobStorage storage = new StateJobStorage(store, app);
            return storage.load()
                    .map(stored -> new MovableJob(
                            stored.job(),
                            stored.created(),
                            stored.due(),
                            stored.triggered(),
                            Mono.defer(() -> storage.delete(stored.job().key()))))
                    .concatMap(action, 0);
        });
    }
}
