package dev.inlay.internal.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.internal.deadletter.UndeliverableException;
import dev.inlay.internal.delivery.HandBackException;
import dev.inlay.internal.pubsub.DeliveryStatus.Kind;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.message.MessageHeaders;
import dev.inlay.pubsub.DropEventException;
import dev.inlay.pubsub.EventHandler;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Delivers events to handlers in this process. Thread-safe. */
final class EventHandlers {

    private static final Logger LOG = LoggerFactory.getLogger(EventHandlers.class);

    private final JsonCodec json;
    private final Map<String, EventHandler> byPath = new ConcurrentHashMap<>();
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();

    private final Map<Subscription, ListenerContract> contracts = new ConcurrentHashMap<>();
    private final Map<String, ListenerContract> contractsByPath = new ConcurrentHashMap<>();

    EventHandlers(JsonCodec json) {
        this.json = json;
    }

    void add(Subscription subscription, Map<String, EventHandler> handlers) {
        subscriptions.add(subscription);
        byPath.putAll(handlers);
    }

    void add(Subscription subscription, ListenerContract contract) {
        contracts.put(subscription, contract);
        subscription.routes().forEach(route -> contractsByPath.put(route.path(), contract));
    }

    /** Null if the subscription has not been declared. */
    @Nullable ListenerContract contract(Subscription subscription) {
        return contracts.get(subscription);
    }

    /** Whether a subscription is one of this process, even if its events go to the application's endpoints. */
    boolean isRegistered(Subscription subscription) {
        return subscriptions.contains(subscription);
    }

    Set<Subscription> subscriptions() {
        return Set.copyOf(subscriptions);
    }

    boolean contains(String path) {
        return byPath.containsKey(path);
    }

    /** Whether no event of this subscription goes to the application. */
    boolean containsAll(Subscription subscription) {
        return subscription.routes().stream().allMatch(route -> contains(route.path()));
    }

    /**
     * Delivers events to the handler of a path, which must exist. Those that are unreadable or invalid are not retried, because
     * they would be the same, but they are kept for other code.
     *
     * @param events by any ids
     * @return the status of each event by its id. Those without one are to be delivered again; fails if that is all
     */
    Mono<Map<String, DeliveryStatus>> deliver(String path, Map<String, ReceivedEvent> events, MessageHeaders trace) {
        ListenerContract contract = contractsByPath.get(path);
        return contract == null || contract.readsAll(path)
                ? deliver(path, events, trace, new HashMap<>())
                : contract.sortOut(path, events).flatMap(statuses -> deliver(path, events, trace, statuses));
    }

    /** @param statuses of the events that the handler must not get; gets those of the others */
    private Mono<Map<String, DeliveryStatus>> deliver(
            String path,
            Map<String, ReceivedEvent> events,
            MessageHeaders trace,
            Map<String, DeliveryStatus> statuses) {
        EventHandler handler = Objects.requireNonNull(byPath.get(path));
        List<Decoded> readable = new ArrayList<>();
        events.forEach((id, event) -> {
            if (statuses.containsKey(id)) {
                return;
            }
            try {
                readable.add(new Decoded(
                        id,
                        event,
                        new EventHandler.Received(
                                event.toEvent(handler.dataType(), json), event.handlerHeaders(trace))));
            } catch (CodecException e) {
                logDropped(event, UnreadableData.describe(handler.dataType(), e));
                statuses.put(id, DeliveryStatus.unhandled(Kind.UNREAD, ErrorMessages.of(e)));
            }
        });
        if (readable.isEmpty()) {
            return Mono.just(statuses);
        }
        return ApplicationCode.guard(Mono.defer(() -> handler.validate(received(readable)))
                        .map(reasons -> valid(readable, reasons, statuses))
                        .defaultIfEmpty(readable)
                        .flatMap(valid -> valid.isEmpty() ? Mono.empty() : handler.handle(received(valid))))
                .thenReturn(DeliveryStatus.SUCCESS)
                .onErrorResume(EventHandlers::isRefusal, error -> {
                    String reason = ErrorMessages.of(error);
                    open(readable, statuses).forEach(event -> logDropped(event, reason));
                    return Mono.just(
                            error instanceof DropEventException
                                    ? DeliveryStatus.dropped(reason)
                                    : DeliveryStatus.unhandled(Kind.UNREAD, reason));
                })
                .doOnError(
                        error -> !(error instanceof HandBackException),
                        error -> LOG.error(
                                "{} has failed for the {}",
                                path,
                                open(readable, statuses)
                                        .map(EventHandlers::name)
                                        .collect(Collectors.joining(", ")),
                                error))
                .doOnError(EventHandlers::isNullCheck, error -> rejectWithoutData(readable, statuses))
                .map(status -> {
                    events.keySet().forEach(id -> statuses.putIfAbsent(id, status));
                    return statuses;
                })
                // The rejected events of a batch must not be retried with the others.
                .onErrorResume(error -> statuses.isEmpty() || error instanceof HandBackException
                        ? Mono.error(error)
                        : Mono.just(statuses));
    }

    private static boolean isRefusal(Throwable error) {
        return error instanceof DropEventException || error instanceof UndeliverableException;
    }

    /** What Java, Kotlin and Spring's assertions throw for null. */
    private static boolean isNullCheck(Throwable error) {
        Throwable cause = ErrorMessages.rootCause(error);
        return cause instanceof NullPointerException || cause instanceof IllegalArgumentException;
    }

    /** A tombstone would stall its partition forever at a handler that does not expect one. */
    private static void rejectWithoutData(List<Decoded> events, Map<String, DeliveryStatus> statuses) {
        String reason = "it has no data, and its handler has failed (cure: handle null)";
        for (Decoded each : events) {
            if (each.received().event().data() == null && !statuses.containsKey(each.id())) {
                logDropped(each.event(), reason);
                statuses.put(each.id(), DeliveryStatus.unhandled(Kind.UNREAD, reason));
            }
        }
    }

    private record Decoded(String id, ReceivedEvent event, EventHandler.Received received) {}

    private static List<EventHandler.Received> received(List<Decoded> events) {
        return events.stream().map(Decoded::received).toList();
    }

    /** Those that have no status yet. */
    private static Stream<ReceivedEvent> open(List<Decoded> events, Map<String, DeliveryStatus> statuses) {
        return events.stream().filter(each -> !statuses.containsKey(each.id())).map(Decoded::event);
    }

    /** @param statuses gets the invalid ones */
    private static List<Decoded> valid(
            List<Decoded> events, List<String> reasons, Map<String, DeliveryStatus> statuses) {
        List<Decoded> valid = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            Decoded event = events.get(i);
            if (reasons.get(i).isEmpty()) {
                valid.add(event);
            } else {
                logDropped(event.event(), reasons.get(i));
                statuses.put(event.id(), DeliveryStatus.unhandled(Kind.UNREAD, reasons.get(i)));
            }
        }
        return valid;
    }

    static String name(ReceivedEvent event) {
        return "event " + event.event().textOrEmpty("id") + " of topic "
                + event.message().topic() + " in " + event.pubsub();
    }

    private static void logDropped(ReceivedEvent event, String reason) {
        LOG.warn("The {} is not delivered again: {}", name(event), reason);
    }
}
