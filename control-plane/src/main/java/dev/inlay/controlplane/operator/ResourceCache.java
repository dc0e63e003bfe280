package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Caches the resources of the cluster with informers, and notifies listeners of changes. Thread-safe. */
final class ResourceCache {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.operator.informer");

    /** The interval between checks whether a missing kind has been installed. */
    private static final Duration KIND_CHECK_INTERVAL = Duration.ofSeconds(15);

    /** The page size of lists. The client holds a whole page in memory. */
    private static final long PAGE_SIZE = 100;

    private final Map<ServedKind, SharedIndexInformer<GenericKubernetesResource>> informers =
            new EnumMap<>(ServedKind.class);
    private final Map<ServedKind, Set<Listener>> listeners = new EnumMap<>(ServedKind.class);
    private final Map<ServedKind, ProcessReadiness.Condition> conditions = new EnumMap<>(ServedKind.class);
    private final Disposable.Composite pendingKinds = Disposables.composite();
    private final KubernetesClient client;
    private final String watchedNamespace;
    private final Duration resync;
    private final TimeSource time;

    /** Listens to the changes of a kind. Called in the order of changes on a thread of the informer; must not block. */
    interface Listener {
        void created(GenericKubernetesResource resource);

        void updated(GenericKubernetesResource before, GenericKubernetesResource after);

        void deleted(GenericKubernetesResource resource);
    }

    /**
     * Creates an empty cache.
     *
     * @param watchedNamespace empty for all namespaces
     * @param resync the interval between resyncs; zero for none
     */
    ResourceCache(
            KubernetesClient client,
            String watchedNamespace,
            Duration resync,
            ProcessReadiness readiness,
            TimeSource time) {
        this.client = client;
        this.watchedNamespace = watchedNamespace;
        this.resync = resync;
        this.time = time;
        for (ServedKind kind : ServedKind.values()) {
            listeners.put(kind, ConcurrentHashMap.newKeySet());
            if (!kind.isOptional()) {
                conditions.put(kind, readiness.condition("the list of " + kind.plural() + ".dapr.io"));
            }
        }
    }

    /** Starts the informers. The process is ready once all resources are listed. */
    void start() {
        for (ServedKind kind : ServedKind.values()) {
            if (kind.isOptional()) {
                startWhenServed(kind);
            } else {
                start(kind);
            }
        }
    }

    private void startWhenServed(ServedKind kind) {
        pendingKinds.add(Mono.fromCallable(() -> isServed(kind))
                .subscribeOn(Schedulers.boundedElastic())
                .onErrorReturn(false)
                .filter(served -> served)
                .repeatWhenEmpty(
                        Integer.MAX_VALUE, rounds -> rounds.delayElements(KIND_CHECK_INTERVAL, time.scheduler()))
                .subscribe(served -> start(kind)));
    }

    private boolean isServed(ServedKind kind) {
        try {
            client.genericKubernetesResources(kind.context()).inAnyNamespace().list();
            return true;
        } catch (KubernetesClientException e) {
            if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
                LOG.warn("Cannot list {}, trying again: {}", kind.plural(), KubernetesClients.reason(e));
            }
            return false;
        }
    }

    private void start(ServedKind kind) {
        SharedIndexInformer<GenericKubernetesResource> informer = informer(kind);
        synchronized (informers) {
            informers.put(kind, informer);
        }
        ProcessReadiness.Condition condition = conditions.get(kind);
        informer.addEventHandler(new Dispatch(Objects.requireNonNull(listeners.get(kind))));
        informer.exceptionHandler((started, error) -> {
            LOG.warn("Cannot watch {}, trying again: {}", kind.plural(), error.getMessage());
            if (condition != null && !started) {
                condition.notMet(String.valueOf(error.getMessage()));
            }
            return true;
        });
        informer.start().whenComplete((done, error) -> {
            if (error == null && condition != null) {
                condition.met();
            }
        });
    }

    private SharedIndexInformer<GenericKubernetesResource> informer(ServedKind kind) {
        var all = client.genericKubernetesResources(kind.context());
        return watchedNamespace.isEmpty()
                ? all.inAnyNamespace().withLimit(PAGE_SIZE).runnableInformer(resync.toMillis())
                : all.inNamespace(watchedNamespace).withLimit(PAGE_SIZE).runnableInformer(resync.toMillis());
    }

    /** All resources of a kind in a namespace; none if the cluster does not have the kind. */
    List<GenericKubernetesResource> list(ServedKind kind, String namespace) {
        SharedIndexInformer<GenericKubernetesResource> informer = informerOf(kind);
        return informer == null ? List.of() : informer.getIndexer().byIndex(Cache.NAMESPACE_INDEX, namespace);
    }

    /** All resources of a kind that are cached so far. */
    List<GenericKubernetesResource> all(ServedKind kind) {
        SharedIndexInformer<GenericKubernetesResource> informer = informerOf(kind);
        return informer == null ? List.of() : informer.getIndexer().list();
    }

    /** A resource; null if it does not exist. */
    @Nullable GenericKubernetesResource get(ServedKind kind, String namespace, String name) {
        SharedIndexInformer<GenericKubernetesResource> informer = informerOf(kind);
        return informer == null ? null : informer.getIndexer().getByKey(Cache.namespaceKeyFunc(namespace, name));
    }

    private @Nullable SharedIndexInformer<GenericKubernetesResource> informerOf(ServedKind kind) {
        synchronized (informers) {
            return informers.get(kind);
        }
    }

    /** Adds a listener, until the result is disposed. */
    Disposable addListener(ServedKind kind, Listener listener) {
        Set<Listener> all = Objects.requireNonNull(listeners.get(kind));
        all.add(listener);
        return () -> all.remove(listener);
    }

    /** The number of listeners of a kind. */
    int listenerCount(ServedKind kind) {
        return Objects.requireNonNull(listeners.get(kind)).size();
    }

    void stop() {
        pendingKinds.dispose();
        synchronized (informers) {
            informers.values().forEach(SharedIndexInformer::stop);
        }
    }

    private record Dispatch(Set<Listener> listeners) implements ResourceEventHandler<GenericKubernetesResource> {

        @Override
        public void onAdd(GenericKubernetesResource resource) {
            listeners.forEach(listener -> listener.created(resource));
        }

        @Override
        public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource after) {
            listeners.forEach(listener -> listener.updated(before, after));
        }

        @Override
        public void onDelete(GenericKubernetesResource resource, boolean finalStateUnknown) {
            listeners.forEach(listener -> listener.deleted(resource));
        }
    }
}
