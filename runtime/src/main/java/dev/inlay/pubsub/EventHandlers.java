package dev.inlay.pubsub;

import dev.inlay.codec.CodecException;
import dev.inlay.codec.JsonCodec;
import dev.inlay.error.ErrorMessages;
import dev.inlay.message.MessageHeaders;
import dev.inlay.time.internal.ApplicationCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/** Delivers events to handlers in this process. Thread-safe. */
final class EventHandlers {

    private static final Logger LOG = LoggerFactory.getLogger(EventHandlers.class);

    private final JsonCodec json;
    private final Map<String, EventHandler> byPath = new ConcurrentHashMap<>();
    private final Set<Subscription> subscriptions = ConcurrentHashMap.newKeySet();

    EventHandlers(JsonCodec json) {
        this.json = json;
    }

    void add(Subscription subscription, Map<String, EventHandler> handlers) {
        subscriptions.add(subscription);
        byPath.putAll(handlers);
    }

    /** Whether a subscription is one of this process, even if its events go to the application's endpoints. */
    boolean isRegistered(Subscription subscription) {
        return subscriptions.contains(subscription);
    }

    boolean contains(String path) {
        return byPath.containsKey(path);
    }

    /** Whether no event of this subscription goes to the application. */
    boolean containsAll(Subscription subscription) {
        return subscription.routes().stream().allMatch(route -> contains(route.path()));
    }

    /**
     * Delivers events to the handler of a path, which must exist. Those that cannot be read are not delivered again: they would be
     * the same.
     *
     * @param events by any ids
     * @return the status of each event by its id. Fails if the events that can be read are to be delivered again
     */
    Mono<Map<String, DeliveryStatus>> deliver(String path, Map<String, ReceivedEvent> events, MessageHeaders trace) {
        EventHandler handler = Objects.requireNonNull(byPath.get(path));
        Map<String, DeliveryStatus> statuses = new HashMap<>();
        List<String> names = new ArrayList<>();
        List<EventHandler.Received> readable = new ArrayList<>();
        events.forEach((id, event) -> {
            String name = "event " + event.event().textOrEmpty("id") + " of topic "
                    + event.message().topic() + " in " + event.pubsub();
            try {
                readable.add(new EventHandler.Received(
                        event.event().toEvent(handler.dataType(), json), event.headers(trace)));
                names.add(name);
            } catch (CodecException e) {
                logDropped(name, e);
                statuses.put(id, DeliveryStatus.rejected(ErrorMessages.of(e)));
            }
        });
        Mono<Void> handled =
                readable.isEmpty() ? Mono.empty() : ApplicationCode.guard(Mono.defer(() -> handler.handle(readable)));
        return handled.thenReturn(DeliveryStatus.SUCCESS)
                .onErrorResume(DropEventException.class, error -> {
                    names.forEach(name -> logDropped(name, error));
                    return Mono.just(DeliveryStatus.dropped(ErrorMessages.of(error)));
                })
                .doOnError(error -> LOG.error("{} has failed for the {}", path, String.join(", ", names), error))
                .map(status -> {
                    events.keySet().forEach(id -> statuses.putIfAbsent(id, status));
                    return statuses;
                });
    }

    private static void logDropped(String event, Throwable reason) {
        LOG.warn("The {} is not delivered again: {}", event, ErrorMessages.of(reason));
    }
}
