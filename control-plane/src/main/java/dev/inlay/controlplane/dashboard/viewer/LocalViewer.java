package dev.inlay.controlplane.dashboard.viewer;

import dev.inlay.controlplane.dashboard.manifest.LocalManifests;
import dev.inlay.dashboard.internal.instance.AppControl;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.log.Logs;
import dev.inlay.dashboard.internal.manifest.AppManifests;
import dev.inlay.dashboard.internal.viewer.Viewer;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The developer on whose machine the dashboard runs, and who can reach everything there. */
public record LocalViewer(
        Logs logs, LocalManifests manifests, @Nullable AppControl control) implements Viewer {

    @Override
    public String name() {
        return "the owner of this machine";
    }

    @Override
    public boolean isOnlyUser() {
        return true;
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
    public Mono<List<AppManifests>> manifests(List<Instance> instances) {
        return Mono.fromSupplier(() -> manifests.of(instances)).subscribeOn(Schedulers.boundedElastic());
    }

    @Override
    public <T> Mono<T> connect(Instance instance, Function<InetSocketAddress, Mono<T>> call) {
        return call.apply(new InetSocketAddress(instance.host(), instance.httpPort()));
    }
}
