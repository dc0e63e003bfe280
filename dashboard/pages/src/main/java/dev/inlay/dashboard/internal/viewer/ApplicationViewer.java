package dev.inlay.dashboard.internal.viewer;

import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.log.Logs;
import dev.inlay.dashboard.internal.manifest.AppManifests;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;
import reactor.core.publisher.Mono;

/** A user of the dashboard inside an application, where there are no namespaces, logs or manifests. */
public record ApplicationViewer(String name, boolean mayChange, boolean isOnlyUser) implements Viewer {

    public ApplicationViewer {
        // Users can choose their names, which are logged.
        name = name.replaceAll("\\p{Cc}", " ");
    }

    @Override
    public List<String> namespaces() {
        return List.of();
    }

    @Override
    public String namespace() {
        return "";
    }

    @Override
    public boolean sees(String namespace) {
        return true;
    }

    @Override
    public Logs logs() {
        return (query, limit) -> List.of();
    }

    @Override
    public Mono<List<AppManifests>> manifests(List<Instance> instances) {
        return Mono.just(instances.stream()
                .map(instance -> new AppManifests(instance, List.of(), ""))
                .toList());
    }

    @Override
    public <T> Mono<T> connect(Instance instance, Function<InetSocketAddress, Mono<T>> call) {
        return call.apply(new InetSocketAddress(instance.host(), instance.httpPort()));
    }
}
