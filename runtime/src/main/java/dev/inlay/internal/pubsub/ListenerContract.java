package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.contract.ContractEntry;
import dev.inlay.internal.contract.ContractReader;
import dev.inlay.internal.contract.Contracts;
import dev.inlay.internal.contract.Declaration;
import dev.inlay.internal.contract.LaterEntries;
import dev.inlay.internal.contract.NotUnderstoodException;
import dev.inlay.internal.contract.WorkKind;
import dev.inlay.internal.pubsub.DeliveryStatus.Kind;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Finds the events of one subscription that are for another version of its listeners. Thread-safe. */
final class ListenerContract {

    private static final Logger LOG = LoggerFactory.getLogger(ListenerContract.class);

    /** Joins the topic and the rule in the name of an entry. The method is no part of the name, because no event refers to it. */
    private static final String IF = " if ";

    /** These types take any data as they are. */
    private static final Set<Type> UNCONVERTED = Set.of(byte[].class, String.class, Object.class);

    private static final String ROUTE_CURE =
            "deploy that version; if the route was removed on purpose, add a @Topic method without a match that ignores the event";

    private record LaterRoutes(
            List<ContractEntry> entries, @Nullable RoutingRules rules) {}

    private final Subscription subscription;
    private final Contracts contracts;
    private final PeerRules peers;
    private final String topic;
    private final Map<String, ContractReader> byPath = new HashMap<>();
    private final LaterEntries later;
    private volatile LaterRoutes laterRoutes = new LaterRoutes(List.of(), null);

    /** @param dataTypes by the paths of the routes */
    ListenerContract(
            Subscription subscription,
            Map<String, Type> dataTypes,
            Contracts contracts,
            JsonCodec json,
            PeerRules peers) {
        this.subscription = subscription;
        this.contracts = contracts;
        this.peers = peers;
        String name = subscription.pubsub() + "/" + subscription.topic();
        this.topic = name;
        for (Subscription.Route route : subscription.routes()) {
            Type type = dataTypes.getOrDefault(route.path(), Object.class);
            Declaration declaration =
                    Declaration.of(WorkKind.LISTENER, route.match().isEmpty() ? name : name + IF + route.match());
            byPath.put(
                    route.path(),
                    contracts.declare(UNCONVERTED.contains(type) ? declaration : declaration.withValue(type), json));
        }
        this.later = new LaterEntries(
                contracts,
                List.copyOf(byPath.values()),
                entry -> entry.kind() == WorkKind.LISTENER
                        && (entry.name().equals(name) || entry.name().startsWith(name + IF)));
    }

    /** Whether the events of a route need no {@link #sortOut}, as is usual. */
    boolean readsAll(String path) {
        ContractReader reader = byPath.get(path);
        return reader == null || reader.readsAllValues();
    }

    /**
     * The statuses of the events that the listener must not get.
     *
     * @param events by any ids, in their order
     */
    Mono<Map<String, DeliveryStatus>> sortOut(String path, Map<String, ReceivedEvent> events) {
        return contracts.whenCurrent(List.of()).then(Mono.fromSupplier(() -> {
            ContractReader reader = Objects.requireNonNull(byPath.get(path));
            Map<String, DeliveryStatus> statuses = new HashMap<>();
            // The later events of a key must not overtake one that is left.
            Map<String, DeliveryStatus> leftKeys = new HashMap<>();
            events.forEach((id, event) -> {
                String key = event.message().key();
                DeliveryStatus status =
                        key != null && leftKeys.containsKey(key) ? leftKeys.get(key) : check(reader, event);
                if (status != null) {
                    statuses.put(id, status);
                    if (key != null && status.kind() == Kind.LEFT) {
                        leftKeys.put(key, status);
                    }
                }
            });
            return statuses;
        }));
    }

    private @Nullable DeliveryStatus check(ContractReader reader, ReceivedEvent event) {
        try {
            byte[] data = event.event().data();
            // This code can handle an event without its new fields, if no other instance can get the event.
            if (peers.canHandBack(subscription)) {
                reader.checkValueNow(null, data);
            } else {
                reader.checkKnownFieldsNow(data);
            }
            return null;
        } catch (NotUnderstoodException misfit) {
            String reason = misfit.reason() + " (cure: " + misfit.cure() + ")";
            if (misfit.isUnderstoodByPeer() && peers.canHandBack(subscription)) {
                return DeliveryStatus.unhandled(Kind.LEFT, reason);
            }
            LOG.warn("The {} is not delivered again: {}", EventHandlers.name(event), reason);
            return DeliveryStatus.unhandled(Kind.OF_OTHER_VERSION, reason);
        } catch (CodecException unreadable) {
            // The listener's own attempt reports it.
            return null;
        }
    }

    /** The status of an event without a route, if it is to be kept for a later version, as after a rollback; otherwise null. */
    @Nullable DeliveryStatus withoutRoute(EventEnvelope event) {
        RoutingRules rules = laterRules();
        if (rules == null || !rules.matchesAny(event::toRoutedJson)) {
            return null;
        }
        return DeliveryStatus.unhandled(
                Kind.UNREAD, "only a later version of the application has a route for it (cure: " + ROUTE_CURE + ")");
    }

    @SuppressWarnings("ReferenceEquality") // the same list until the history changes
    private @Nullable RoutingRules laterRules() {
        List<ContractEntry> entries = later.get();
        LaterRoutes known = laterRoutes;
        if (known.entries() != entries) {
            Set<String> matches = entries.stream()
                    .map(entry ->
                            entry.name().equals(topic) ? "" : entry.name().substring(topic.length() + IF.length()))
                    .collect(Collectors.toSet());
            known = new LaterRoutes(entries, matches.isEmpty() ? null : RoutingRules.ofOtherInstance(matches));
            laterRoutes = known;
        }
        return known.rules();
    }
}
