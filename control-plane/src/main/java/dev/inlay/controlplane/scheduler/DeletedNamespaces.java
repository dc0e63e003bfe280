package dev.inlay.controlplane.scheduler;

import dev.inlay.internal.job.model.JobKeys;
import dev.inlay.internal.job.model.KeyRange;
import dev.inlay.internal.job.model.SchedulerDocuments;
import dev.inlay.internal.job.store.JobStore;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Deletes the jobs of Kubernetes namespaces that are deleted. Thread-safe. */
final class DeletedNamespaces implements ResourceEventHandler<Namespace> {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.scheduler.server");

    private final KubernetesClient client;
    private final JobStore store;
    private @Nullable SharedIndexInformer<Namespace> informer;

    DeletedNamespaces(KubernetesClient client, JobStore store) {
        this.client = client;
        this.store = store;
    }

    /**
     * Starts to watch. Without the permission the jobs stay, with a warning.
     *
     * @return completes when the existing namespaces are known
     */
    synchronized CompletionStage<Void> start() {
        SharedIndexInformer<Namespace> started = client.namespaces().runnableInformer(0);
        started.addEventHandler(this);
        started.exceptionHandler((isStarted, error) -> {
            LOG.warn("Cannot watch namespaces, whose jobs would be deleted with them: {}", error.getMessage());
            return isStarted;
        });
        informer = started;
        return started.start();
    }

    synchronized void stop() {
        if (informer != null) {
            informer.stop();
        }
    }

    @Override
    public void onAdd(Namespace namespace) {}

    @Override
    public void onUpdate(Namespace before, Namespace after) {}

    @Override
    public void onDelete(Namespace namespace, boolean finalStateUnknown) {
        String name = namespace.getMetadata().getName();
        // The event can be wrong after an interruption; a namespace that exists keeps its jobs.
        if (client.namespaces().withName(name).get() != null) {
            return;
        }
        LOG.info("Deleting the jobs of namespace {}, which has been deleted", name);
        Flux.fromArray(JobKeys.ofNamespace(name))
                .concatWithValues(JobKeys.failedOf(name))
                .concatMap(store::deleteAll)
                .thenMany(Flux.fromIterable(SchedulerDocuments.PREFIXES))
                .concatMap(prefix -> store.documents().delete(KeyRange.of(prefix + JobKeys.ofNamespace(name)[0])))
                .then(Mono.defer(() -> SchedulerDocuments.pausesChanged(store.documents())))
                .subscribe(
                        none -> {},
                        error -> LOG.error("The jobs of namespace {} remain: {}", name, error.getMessage()));
    }
}
