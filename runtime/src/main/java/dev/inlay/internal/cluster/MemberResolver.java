package dev.inlay.internal.cluster;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.support.Durations;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Finds instances in the member list. While the database is unavailable, the last list applies. Thread-safe. */
final class MemberResolver implements NameResolver {

    /** How long an instance that could not be reached is only called if there is no other. */
    private static final Duration AVOIDANCE = Duration.ofSeconds(5);

    /** How long a call waits for an instance to open its port, which loads Netty and gRPC. */
    private static final Duration OPENING_TIME = Duration.ofSeconds(15);

    private final Membership membership;
    private final Mono<Void> joined;
    private final TimeSource time;

    /** When each has failed. */
    private final Map<PeerAddress, Long> unreachable = new ConcurrentHashMap<>();

    /** An empty list says that the instances accept calls, but have no ports yet. */
    private volatile Map<AppIdentity, List<PeerAddress>> instances = Map.of();

    private volatile Sinks.Empty<Void> outdated = Sinks.empty();
    private volatile boolean isServing;

    MemberResolver(Membership membership, Mono<Void> joined, TimeSource time) {
        this.membership = membership;
        this.joined = joined;
        this.time = time;
    }

    boolean isServing() {
        return isServing;
    }

    void follow(MemberList list) {
        instances = list.members().values().stream()
                .map(MemberList.Entry::description)
                .filter(MemberDescription::isServing)
                .collect(Collectors.groupingBy(
                        MemberDescription::app,
                        Collectors.collectingAndThen(
                                Collectors.flatMapping(
                                        member -> Stream.ofNullable(member.address()),
                                        Collectors.toCollection(LinkedHashSet::new)),
                                List::copyOf)));
        Sinks.Empty<Void> previous = outdated;
        outdated = Sinks.empty();
        previous.tryEmitEmpty();
    }

    /** Lets callers wait for the port, which opens when this instance finds them in the list. */
    void serveOnDemand() {
        isServing = true;
    }

    @Override
    public Mono<Void> register(AppIdentity app, PeerAddress address) {
        return Mono.defer(() -> {
            isServing = true;
            return membership.announce(false);
        });
    }

    /** Completes when no member sends calls here any more, so that the port can be closed. */
    @Override
    public Mono<Void> unregister() {
        return Mono.defer(() -> {
            isServing = false;
            return membership.announce(true);
        });
    }

    @Override
    public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
        return joined.then(Mono.defer(() -> {
            AppIdentity app = new AppIdentity(appId, namespace.isEmpty() ? AppIdentity.DEFAULT_NAMESPACE : namespace);
            List<PeerAddress> all = instances.get(app);
            if (all == null || all.isEmpty()) {
                membership.refresh();
                return all == null
                        ? Mono.just(List.of())
                        : awaitChange(app)
                                .timeout(OPENING_TIME, Mono.error(MemberResolver::noPort), time.scheduler())
                                .then(resolve(appId, namespace));
            }
            List<PeerAddress> ports =
                    all.stream().filter(address -> !PortlessAddress.is(address)).toList();
            if (ports.isEmpty()) {
                throw InlayException.of(
                        InvokeError.FAILED, appId, PortlessAddress.explain(appId, "service invocation"));
            }
            return Mono.just(unreachable.isEmpty() ? ports : reachable(ports));
        }));
    }

    private List<PeerAddress> instancesOf(String appId, String namespace) {
        AppIdentity app = new AppIdentity(appId, namespace.isEmpty() ? AppIdentity.DEFAULT_NAMESPACE : namespace);
        return instances.getOrDefault(app, List.of());
    }

    /** Completes when an instance has an address, or none is left. */
    private Mono<Void> awaitChange(AppIdentity app) {
        return Mono.defer(() -> {
            Mono<Void> change = outdated.asMono();
            List<PeerAddress> all = instances.get(app);
            return all != null && all.isEmpty() ? change.then(awaitChange(app)) : Mono.empty();
        });
    }

    private static Throwable noPort() {
        return new IllegalStateException(
                "its instances have not opened their ports within " + Durations.format(OPENING_TIME)
                        + " (cure: see their logs, or start them with inlay.start.port=always)");
    }

    private List<PeerAddress> reachable(List<PeerAddress> all) {
        unreachable.values().removeIf(since -> time.since(since).compareTo(AVOIDANCE) >= 0);
        List<PeerAddress> others = all.stream()
                .filter(address -> !unreachable.containsKey(address))
                .toList();
        return others.isEmpty() ? all : others;
    }

    @Override
    public void forget(String appId, PeerAddress address) {
        unreachable.put(address, time.nanoTime());
    }

    @Override
    public Mono<List<String>> registeredAppIds() {
        return Mono.fromSupplier(
                () -> instances.keySet().stream().map(AppIdentity::appId).toList());
    }

    @Override
    public String describe() {
        return "the member list of the cluster";
    }

    /** An error about a listed application is one about the connection, which surprises where actors work without one. */
    @Override
    public String describe(String appId, String namespace) {
        return describe()
                + (instancesOf(appId, namespace).isEmpty()
                        ? " (cure for an application with another database or none: inlay.cluster.store=none in both)"
                        : "; service invocation needs a network between the instances");
    }
}
