package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.log.Logs;
import dev.inlay.dashboard.internal.manifest.AppManifests;
import dev.inlay.dashboard.internal.viewer.ControlPlaneState;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Somebody with rights in the cluster. The API of a runtime can only be reached from within its pod, so it takes the right
 * to forward ports, with which {@code kubectl} could do the same.
 *
 * @param namespaces the namespaces with applications whose pods the user may list
 * @param namespace the selected one; empty for all
 * @param seesAll whether the user may list the pods of all namespaces
 */
record ClusterViewer(ClusterReader reader, AppPods pods, List<String> namespaces, String namespace, boolean seesAll)
        implements Viewer {

    @Override
    public String name() {
        return reader.user().name();
    }

    @Override
    public boolean sees(String other) {
        return namespace.isEmpty() ? seesAll || namespaces.contains(other) : namespace.equals(other);
    }

    @Override
    public Logs logs() {
        return (query, limit) -> reader.logs()
                .find(
                        pods.running().stream()
                                .filter(pod -> sees(pod.instance().namespace()))
                                .toList(),
                        query,
                        limit);
    }

    @Override
    public Mono<List<AppManifests>> manifests(List<Instance> instances) {
        return Mono.fromSupplier(() -> {
                    List<AppPod> running = pods.running();
                    List<AppManifests> found = new ArrayList<>();
                    for (Instance instance : instances) {
                        running.stream()
                                .filter(pod -> pod.instance().key().equals(instance.key()))
                                .findFirst()
                                .ifPresent(pod -> found.add(reader.manifests().of(pod, instance)));
                    }
                    return found;
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    @Override
    public Mono<ControlPlaneState> controlPlane() {
        return Mono.fromSupplier(() -> reader.controlPlane().read()).subscribeOn(Schedulers.boundedElastic());
    }

    @Override
    public <T> Mono<T> connect(Instance instance, Function<InetSocketAddress, Mono<T>> call) {
        return Mono.fromCallable(() -> reader.tunnels().open(instance))
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(call);
    }
}
