package dev.inlay.component.kubernetes.internal;

import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.testkit.name.NameResolverKit;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import reactor.core.publisher.Mono;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Instances are the pods that the DNS of the cluster lists. */
class KubernetesNameResolverKitTests extends NameResolverKit implements Dns {

    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final Map<String, List<String>> pods = new ConcurrentHashMap<>();

    @Override
    protected NameResolver createResolver() {
        return new KubernetesNameResolver(
                AddressTemplate.ofServices("cluster.local"), () -> this, TimeSource.of(clock));
    }

    @Override
    protected void letTimePass(Duration time) {
        clock.advanceTimeBy(time);
    }

    @Override
    protected Duration longestDelay() {
        return KubernetesNameResolver.OUTAGE_TIME.plus(KubernetesNameResolver.CACHE_TIME);
    }

    @Override
    protected boolean findsRegisteredInstances() {
        return false;
    }

    @Override
    protected void addInstance(String appId, PeerAddress address) {
        pods(host(appId)).add(address.host());
    }

    @Override
    protected void removeInstance(String appId, PeerAddress address) {
        pods(host(appId)).remove(address.host());
    }

    @Override
    public Mono<List<String>> addresses(String host) {
        return Mono.fromSupplier(() -> List.copyOf(pods(host)));
    }

    private List<String> pods(String host) {
        return pods.computeIfAbsent(host, none -> new CopyOnWriteArrayList<>());
    }

    private static String host(String appId) {
        return appId + "-dapr.default.svc.cluster.local.";
    }

    @Override
    public Mono<Void> close() {
        return Mono.empty();
    }
}
