package dev.inlay.internal.configuration;

import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.error.CommonError;
import dev.inlay.error.ConfigurationError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.app.AppChannel;
import dev.inlay.internal.app.CallbackPaths;
import dev.inlay.internal.app.RouteHeader;
import dev.inlay.internal.block.BlockContext;
import dev.inlay.internal.message.RandomIds;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.SignalType;
import reactor.core.publisher.Sinks;

/** Gives ids to subscriptions, and calls the application with the changes of those of the HTTP API. */
final class DefaultApiSubscriptions implements ApiSubscriptions {

    private static final Logger LOG = LoggerFactory.getLogger(ConfigurationClient.class);

    private record Delivery(String store, Disposable subscription) {}

    private final DefaultConfigurationClient client;
    private final BlockContext context;
    private final Map<String, Sinks.Empty<Void>> streams = new ConcurrentHashMap<>();
    private final Map<String, Delivery> deliveries = new ConcurrentHashMap<>();
    private final Sinks.Many<Boolean> health = Sinks.many().replay().latestOrDefault(false);

    DefaultApiSubscriptions(DefaultConfigurationClient client, BlockContext context) {
        this.client = client;
        this.context = context;
    }

    /** Calls do not overlap. */
    void setHealthy(boolean isHealthy) {
        health.tryEmitNext(isHealthy);
    }

    @Override
    public Flux<Update> stream(String store, List<String> keys, Map<String, String> metadata) {
        return Flux.defer(() -> {
            String id = RandomIds.uuid();
            Sinks.Empty<Void> end = Sinks.empty();
            streams.put(id, end);
            return client.subscribe(store, keys.stream().sorted().toList(), metadata, true)
                    .index((index, items) -> new Update(id, index == 0 ? Map.of() : items))
                    .takeUntilOther(end.asMono())
                    .doFinally(signal -> {
                        if (streams.remove(id) != null && signal != SignalType.ON_ERROR) {
                            countEnd(store);
                        }
                    });
        });
    }

    @Override
    public boolean endStream(String id) {
        Sinks.Empty<Void> end = streams.get(id);
        return end != null && end.tryEmitEmpty().isSuccess();
    }

    private void countEnd(String store) {
        observeEnd(store, Mono.empty()).subscribe();
    }

    private Mono<Void> observeEnd(String store, Mono<Void> end) {
        return context.telemetry().observeComponent(ConfigurationBlock.OBSERVATION, store, "unsubscribe", () -> end);
    }

    @Override
    public Mono<String> deliver(
            String store, List<String> keys, Map<String, String> metadata, boolean expectsApplication) {
        return Mono.create(result -> {
            client.check(store);
            if (!expectsApplication && context.application().get() == null) {
                throw new InlayException(
                        CommonError.APP_CHANNEL_NIL,
                        CommonError.APP_CHANNEL_NIL.text() + ". cannot subscribe to configuration updates");
            }
            String id = RandomIds.uuid();
            Disposable.Swap subscription = Disposables.swap();
            AtomicBoolean isStarted = new AtomicBoolean();
            deliveries.put(id, new Delivery(store, subscription));
            // A caller who has left never gets the id, and could not unsubscribe.
            result.onCancel(() -> {
                if (!isStarted.get()) {
                    subscription.dispose();
                }
            });
            subscription.update(client.subscribe(store, keys, metadata, true)
                    .contextWrite(result.contextView())
                    .concatMap(
                            items -> {
                                if (isStarted.getAndSet(true)) {
                                    return send(store, id, items);
                                }
                                result.success(id);
                                return Mono.empty();
                            },
                            0)
                    .doFinally(signal -> deliveries.remove(id))
                    .subscribe(null, result::error));
        });
    }

    private Mono<Void> send(String store, String id, Map<String, ConfigurationItem> items) {
        return Flux.fromIterable(items.entrySet())
                .concatMap(item -> health.asFlux()
                        .any(isHealthy -> isHealthy)
                        .then(Mono.defer(() -> send(store, item.getKey(), new Update(id, Map.ofEntries(item))))))
                .then();
    }

    /** As in Dapr, a failure is retried by the store's inbound policy, and then only logged. */
    private Mono<Void> send(String store, String key, Update update) {
        byte[] body = ItemsJson.of(update);
        return context.policies()
                .forComponentInbound(store, ResiliencyPolicies.ComponentKind.CONFIGURATION)
                .run(() -> Mono.defer(() -> post(CallbackPaths.configuration(store, key), body)))
                .doOnError(error -> LOG.error(
                        "The change of '{}' in the configuration store {} could not be sent to the application: {}",
                        key.replaceAll("\\p{Cntrl}", "?"),
                        store,
                        ErrorMessages.of(error)))
                .onErrorComplete()
                .then();
    }

    private Mono<Integer> post(String path, byte[] body) {
        AppChannel application = context.application().get();
        if (application == null) {
            return Mono.error(InlayException.of(CommonError.APP_CHANNEL_NIL));
        }
        return application
                .invokeRoute(new InvokeRequest(context.app().appId(), "POST", path)
                        .withHeaders(MessageHeaders.of("content-type", "application/json"))
                        .withBody(MessageBody.of(body)))
                .switchIfEmpty(RouteHeader.notFound())
                .map(response -> {
                    response.body().release();
                    if (response.status() != 200) {
                        throw new IllegalStateException(
                                "POST /" + path + " has the status " + response.status() + " (expected: 200)");
                    }
                    return response.status();
                });
    }

    @Override
    public Mono<Void> endDelivery(String store, String id) {
        return Mono.defer(() -> {
            Delivery delivery = deliveries.get(id);
            if (delivery != null && delivery.store().equals(store)) {
                return observeEnd(store, Mono.fromRunnable(delivery.subscription()::dispose));
            }
            client.check(store);
            return observeEnd(
                    store,
                    Mono.error(InlayException.of(
                            ConfigurationError.UNSUBSCRIBE, id, "subscription with id " + id + " does not exist")));
        });
    }

    /** Ends the deliveries, including those that wait for the application. */
    void end() {
        deliveries.values().forEach(delivery -> delivery.subscription().dispose());
    }
}
