package dev.inlay.internal.state;

import dev.inlay.error.ErrorDetail;
import dev.inlay.error.InlayException;
import dev.inlay.error.PubsubError;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.pubsub.EventPreparation;
import dev.inlay.internal.pubsub.InternalSubscription;
import dev.inlay.internal.pubsub.RawPublishClient;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.pubsub.PublishRequest;
import dev.inlay.state.StateStore;
import dev.inlay.state.StateStoreException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Dapr's outbox: a state store whose metadata name a topic publishes an event for each value that a transaction writes, if
 * and only if the transaction is committed.
 *
 * <ol>
 *   <li>The events go to an internal topic of the application.
 *   <li>The transaction is executed, and also writes a {@linkplain OutboxMarkers key} for each event.
 *   <li>An instance of the application, which may run Dapr, gets the events from the internal topic. When it finds their keys,
 *       it publishes them: see {@link StateOutboxRelay}.
 * </ol>
 *
 * <p>Thread-safe.
 */
final class StateOutbox {

    private static final Logger LOG = LoggerFactory.getLogger(StateOutbox.class);

    private final BlockContext context;
    private final Map<StateOutboxSettings, InternalSubscription> relays = new HashMap<>();
    private volatile @Nullable RawPublishClient events;
    private volatile @Nullable EventPreparation traces;
    private boolean isStarted;

    StateOutbox(BlockContext context) {
        this.context = context;
    }

    /** To be called before anything else. */
    void connect(RawPublishClient client, EventPreparation preparation) {
        traces = preparation;
        events = client;
    }

    private RawPublishClient events() {
        return Objects.requireNonNull(events);
    }

    private OutboxMarkers markers(StateOutboxSettings settings) {
        return new OutboxMarkers(context.components(), settings.store());
    }

    /** Publishes the events for the internal topic. */
    Mono<Void> publish(OutboxTransaction transaction) {
        return Flux.fromIterable(transaction.events().values())
                .concatMap(events()::publish)
                .then()
                .onErrorMap(this::failed);
    }

    /**
     * Complete, so that it is neither retried nor described as a failure of the store. The text has the broker's reason
     * alone, as with Dapr: the caller does not know the internal topic.
     */
    private StateStoreException failed(Throwable error) {
        boolean isOfBroker = error instanceof InlayException known && known.code() == PubsubError.PUBLISH;
        String reason = ErrorMessages.of(isOfBroker && error.getCause() != null ? error.getCause() : error);
        PubsubError code = PubsubError.OUTBOX;
        ErrorDetail detail = new ErrorDetail.Info(
                Objects.requireNonNull(code.reason()).text(),
                Map.of("appID", context.app().appId(), "error", reason));
        return new StateStoreException(code, code.text(reason), error, List.of(detail));
    }

    /** The transaction has had no effect, so its events can be forgotten. Does not wait. */
    void reject(OutboxTransaction transaction, StateOutboxSettings settings) {
        Flux.fromIterable(transaction.events().keySet())
                .flatMap(markers(settings)::reject)
                .subscribe(
                        done -> {},
                        error -> LOG.warn(
                                "The outbox will look in vain for a transaction that was rejected: {}",
                                ErrorMessages.of(error)));
    }

    /** Begins to publish the events of committed transactions. */
    synchronized void start() {
        isStarted = true;
        reload();
    }

    /** Applies changed components. */
    synchronized void reload() {
        if (!isStarted) {
            return;
        }
        Set<StateOutboxSettings> current = context.components().all(StateStore.class).stream()
                .map(store -> StateOutboxSettings.of(store.context()))
                .filter(Objects::nonNull)
                .collect(Collectors.toSet());
        relays.entrySet().removeIf(relay -> {
            boolean isGone = !current.contains(relay.getKey());
            if (isGone) {
                relay.getValue().stop().subscribe();
            }
            return isGone;
        });
        current.forEach(settings -> relays.computeIfAbsent(settings, this::relay));
    }

    private InternalSubscription relay(StateOutboxSettings settings) {
        return events().receive(
                        settings.internalPubsub(),
                        settings.internalTopic(),
                        new StateOutboxRelay(settings, markers(settings), this::forward, context.time()));
    }

    private Mono<Void> forward(PublishRequest event) {
        return Objects.requireNonNull(traces).inTraceOf(event, () -> events().publish(event));
    }

    Mono<Void> stop() {
        return Mono.defer(() -> {
            List<Mono<Void>> stops;
            synchronized (this) {
                isStarted = false;
                stops = relays.values().stream().map(InternalSubscription::stop).toList();
                relays.clear();
            }
            return Mono.when(stops);
        });
    }
}
