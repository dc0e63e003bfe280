package dev.inlay.internal.network.placement;

import dev.inlay.internal.placement.HostTables;
import dev.inlay.internal.placement.OrderSequence;
import dev.inlay.internal.placement.PlacementMember;
import dev.inlay.internal.placement.PlacementSession;
import dev.inlay.internal.placement.PlacementView;
import dev.inlay.internal.support.Durations;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.HostOperation;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.protocol.placement.v1.PlacementTables;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeoutException;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/**
 * Follows Dapr's placement service, which changes the distribution of actors in all instances at the same time:
 *
 * <ol>
 *   <li>{@code lock}: a change begins. Actors still have their old locations.
 *   <li>{@code update}: the new tables. From now on, actors of changed types have no location. Acknowledged when those that
 *       have moved away are deactivated here.
 *   <li>{@code unlock}: all instances have done so. Actors have their new locations.
 * </ol>
 *
 * <p>Orders are processed one after the other.
 */
final class RoundSession implements PlacementSession {

    /** The version of Dapr's actor protocol. */
    private static final int API_LEVEL = 20;

    private final PlacementMember member;
    private final PlacementTransport transport;
    private final Duration roundTimeout;
    private final TimeSource time;
    private final Sinks.Many<Host> messages = Sinks.many().unicast().onBackpressureBuffer();
    private final OrderSequence sequence = new OrderSequence();
    private HostTables tables = HostTables.EMPTY;
    private Set<String> moving = Set.of();

    /** @param roundTimeout how long a step of a change may take until the connection counts as lost */
    RoundSession(PlacementMember member, PlacementTransport transport, Duration roundTimeout, TimeSource time) {
        this.member = member;
        this.transport = transport;
        this.roundTimeout = roundTimeout;
        this.time = time;
    }

    @Override
    public Mono<Void> run(String address) {
        report();
        return transport
                .report(address, messages.asFlux())
                .timeout(Mono.never(), this::deadline)
                .concatMap(this::follow)
                .then();
    }

    /** A round that has begun must go on. */
    private Mono<Long> deadline(PlacementOrder order) {
        if (order.getOperation().equals("unlock")) {
            return Mono.never();
        }
        return Mono.delay(roundTimeout, time.scheduler())
                .then(Mono.error(
                        () -> new TimeoutException("dissemination timeout after " + Durations.format(roundTimeout)
                                + ": no order has followed '" + order.getOperation() + "' of version "
                                + OrderSequence.version(order)
                                + ", so this instance or another one is slow to give up its actors")));
    }

    /** Reads the types and sends them in one step, so that the last report has the newest ones. */
    @Override
    public synchronized void report() {
        send(Host.newBuilder()
                .setName(member.self().toString())
                .setApiLevel(API_LEVEL)
                .addAllEntities(new TreeSet<>(member.hosted().get()))
                .setOperation(HostOperation.REPORT));
    }

    private void acknowledge(HostOperation operation, PlacementOrder order) {
        send(Host.newBuilder().setOperation(operation).setVersion(OrderSequence.version(order)));
    }

    private synchronized void send(Host.Builder message) {
        messages.tryEmitNext(message.setId(member.app().appId())
                .setNamespace(member.app().namespaceOrDefault())
                .build());
    }

    private Mono<Void> follow(PlacementOrder order) {
        return switch (sequence.next(order)) {
            case OBSOLETE -> Mono.empty();
            case LOCK -> Mono.fromRunnable(() -> acknowledge(HostOperation.LOCK, order));
            case UPDATE ->
                update(read(order.getTables())).doOnSuccess(done -> acknowledge(HostOperation.UPDATE, order));
            case UNLOCK ->
                Mono.fromRunnable(() -> {
                    moving = Set.of();
                    member.directory().replace(PlacementView.settled(tables));
                    acknowledge(HostOperation.UNLOCK, order);
                });
        };
    }

    private HostTables read(PlacementTables message) {
        Map<String, Map<String, String>> appIds = new HashMap<>();
        message.getEntriesMap().forEach((type, table) -> {
            Map<String, String> hosts = appIds.computeIfAbsent(type, first -> new HashMap<>());
            table.getLoadMapMap().forEach((name, host) -> hosts.put(name, host.getId()));
        });
        return member.tables(appIds, message.getReplicationFactor());
    }

    private Mono<Void> update(HostTables next) {
        Set<String> changed = next.changedSince(tables);
        Set<String> all = new HashSet<>(moving);
        all.addAll(changed);
        moving = all;
        tables = next;
        member.directory().replace(PlacementView.moving(next, all));
        return changed.isEmpty() ? Mono.empty() : member.listener().moved(changed, true);
    }
}
