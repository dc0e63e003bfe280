package dev.inlay.component.mdns.internal;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.mdns.internal.MdnsMessage.Instance;
import dev.inlay.component.mdns.internal.MdnsMessage.Query;
import dev.inlay.component.mdns.internal.MdnsMessage.Response;
import dev.inlay.component.mdns.internal.MulticastNetwork.Packet;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.xbill.DNS.Name;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;

/**
 * Finds instances by multicast DNS (Dapr's {@code nameresolution.mdns}): sends a query for an application to the local
 * network, and responds to queries for its own.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>{@link #instances} holds what is known of other instances. {@link #ownInstance} is the own instance; without it,
 *       no query gets a response.
 *   <li>There is at most one query for an application at a time. Other callers wait for the same responses.
 *   <li>One thread handles all packets, and never blocks.
 * </ul>
 */
final class MdnsNameResolver implements NameResolver {

    private static final Logger LOG = LoggerFactory.getLogger(MdnsNameResolver.class);

    /** How long a look-up waits for the first response. The same as Dapr's. */
    static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

    /** How often known applications are queried again. The same as Dapr's. */
    static final Duration REFRESH = Duration.ofSeconds(30);

    /** An announcement is sent a second time after this delay, since packets can get lost (RFC 6762, 8.3). */
    static final Duration SECOND_ANNOUNCEMENT = Duration.ofSeconds(1);

    /** How long to wait for the app ids in an error message. */
    static final Duration APP_ID_QUERY = Duration.ofMillis(250);

    /** The port of multicast DNS. Packets from other ports come from ordinary DNS clients. */
    static final int PORT = 5353;

    private final MulticastNetwork network;
    private final Supplier<String> hostName;
    private final long processId;
    private final TimeSource time;
    private final Instances instances = new Instances();
    private final RecentAppIds recentAppIds = new RecentAppIds();
    private final Map<String, LookUp> lookUps = new ConcurrentHashMap<>();
    private final Disposable.Swap repeat = Disposables.swap();
    private final Disposable.Swap refresh = Disposables.swap();
    private volatile @Nullable AnnouncedInstance ownInstance;

    /**
     * A query that waits for its first response.
     *
     * @param answer completed by the first response
     * @param outcome completes with the first response or after {@link #RESPONSE_TIMEOUT}
     */
    private record LookUp(Sinks.Empty<Void> answer, Mono<Void> outcome) {}

    /** @param hostName returns the name of this machine; may block */
    MdnsNameResolver(MulticastNetwork network, Supplier<String> hostName, long processId, TimeSource time) {
        this.network = network;
        this.hostName = hostName;
        this.processId = processId;
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        return network.open(this::received)
                .doOnSuccess(opened -> refresh.update(Flux.interval(REFRESH, time.scheduler())
                        .onBackpressureDrop()
                        .concatMap(tick -> refresh())
                        .subscribe()));
    }

    @Override
    public Mono<Void> register(AppIdentity app, PeerAddress address) {
        return unregister()
                .then(Mono.fromSupplier(() -> AnnouncedInstance.of(app.appId(), address, hostName.get(), processId))
                        .subscribeOn(Schedulers.boundedElastic()))
                .flatMap(announced -> {
                    ownInstance = announced;
                    repeat.update(ignoreErrors(Mono.delay(SECOND_ANNOUNCEMENT, time.scheduler())
                                    .then(network.multicast(announced.announcement())))
                            .subscribe());
                    return network.multicast(announced.announcement());
                });
    }

    @Override
    public Mono<Void> unregister() {
        return Mono.defer(() -> {
            AnnouncedInstance announced = ownInstance;
            ownInstance = null;
            repeat.update(Disposables.disposed());
            return announced == null ? Mono.empty() : ignoreErrors(network.multicast(announced.goodbye()));
        });
    }

    @Override
    public Mono<List<PeerAddress>> resolve(String appId, String namespace) {
        return Mono.defer(() -> {
            PeerAddress known = instances.next(appId, time.now());
            return known != null
                    ? Mono.just(List.of(known))
                    : lookUp(appId).then(Mono.fromSupplier(() -> nextInstance(appId)));
        });
    }

    private List<PeerAddress> nextInstance(String appId) {
        PeerAddress found = instances.next(appId, time.now());
        return found == null ? List.of() : List.of(found);
    }

    /** Completes when an instance has responded, or after {@link #RESPONSE_TIMEOUT}. */
    private Mono<Void> lookUp(String appId) {
        Name service = DnsNames.service(appId);
        return service == null
                ? Mono.empty()
                : lookUps.computeIfAbsent(appId, id -> newLookUp(id, service)).outcome();
    }

    private LookUp newLookUp(String appId, Name service) {
        Sinks.Empty<Void> answer = Sinks.empty();
        Mono<Void> outcome = Mono.defer(() -> {
                    instances.track(appId, time.now());
                    return network.multicast(Packets.question(service)).then(answer.asMono());
                })
                .timeout(RESPONSE_TIMEOUT, Mono.empty(), time.scheduler())
                .doOnTerminate(() -> lookUps.remove(appId))
                .cache();
        return new LookUp(answer, outcome);
    }

    @Override
    public boolean isAwaitingResponses() {
        return true;
    }

    @Override
    public void forget(String appId, PeerAddress address) {
        instances.remove(appId, address);
    }

    @Override
    public Mono<List<String>> registeredAppIds() {
        return network.multicast(Packets.question(DnsNames.SERVICES))
                .then(Mono.delay(APP_ID_QUERY, time.scheduler()))
                .map(passed -> recentAppIds.list(time.now()));
    }

    private Mono<Void> refresh() {
        return Mono.defer(() -> {
            Mono<Void> announced = network.rescan().concatMap(this::announceOn).then();
            Mono<Void> asked = Flux.fromIterable(instances.applicationsWithInstances(time.now()))
                    .mapNotNull(DnsNames::service)
                    .concatMap(service -> ignoreErrors(network.multicast(Packets.question(service))))
                    .then();
            return ignoreErrors(announced).then(asked);
        });
    }

    private Mono<Void> announceOn(MulticastNetwork.Link link) {
        AnnouncedInstance announced = ownInstance;
        return announced == null ? Mono.empty() : ignoreErrors(link.multicast(announced.announcement()));
    }

    private void received(Packet packet) {
        MdnsMessage heard = Packets.read(packet.content());
        if (heard instanceof Query query) {
            respond(query, packet);
        } else if (heard instanceof Response response && packet.sender().getPort() == PORT) {
            Instant now = time.now();
            response.appIds().forEach(appId -> recentAppIds.seen(appId, now));
            response.instances().forEach(instance -> update(instance, packet.isFromThisMachine(), now));
        }
    }

    private void update(Instance instance, boolean isFromThisMachine, Instant now) {
        String appId = instance.appId();
        if (instance.isLeaving()) {
            recentAppIds.remove(appId);
            instances.remove(appId, instance.address());
            return;
        }
        if (instance.isOnLoopback() && !isFromThisMachine) {
            return;
        }
        recentAppIds.seen(appId, now);
        LookUp lookUp = instances.seen(appId, instance.address(), now) ? lookUps.get(appId) : null;
        if (lookUp != null) {
            lookUp.answer().tryEmitEmpty();
        }
    }

    private void respond(Query query, Packet packet) {
        AnnouncedInstance announced = ownInstance;
        if (announced == null || !announced.isRequestedBy(query)) {
            return;
        }
        InetSocketAddress sender = packet.sender();
        if (sender.getPort() != PORT) {
            ignoreErrors(packet.link().send(announced.legacyResponse(query), sender))
                    .subscribe();
            return;
        }
        if (query.questions().stream().anyMatch(MdnsMessage.Question::wantsUnicast)) {
            ignoreErrors(packet.link().send(announced.announcement(), sender)).subscribe();
        }
        // Also after a unicast response: processes share the port, and another one may have received it.
        Duration wait = packet.link().responseLimit().delay(time.now());
        if (wait != null) {
            ignoreErrors(Mono.delay(wait, time.scheduler()).then(Mono.defer(() -> announceOn(packet.link()))))
                    .subscribe();
        }
    }

    private static Mono<Void> ignoreErrors(Mono<Void> sending) {
        return sending.onErrorResume(error -> {
            LOG.debug("a packet could not be sent: {}", error.getMessage());
            return Mono.empty();
        });
    }

    @Override
    public String describe() {
        return "nameresolution.mdns (" + network.describe() + ")";
    }

    @Override
    public Mono<Void> close() {
        return Mono.defer(() -> {
            refresh.dispose();
            return unregister().then(Mono.fromRunnable(repeat::dispose)).then(network.close());
        });
    }
}
