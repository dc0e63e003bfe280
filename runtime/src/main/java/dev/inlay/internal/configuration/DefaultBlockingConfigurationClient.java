package dev.inlay.internal.configuration;

import dev.inlay.configuration.BlockingConfigurationClient;
import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.internal.pubsub.Subscription;
import dev.inlay.internal.support.BlockingCalls;
import dev.inlay.time.TimeSource;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;
import reactor.core.scheduler.Schedulers;
import reactor.util.context.Context;

/** Waits for the results of a {@link ConfigurationClient}. */
record DefaultBlockingConfigurationClient(ConfigurationClient client, TimeSource time)
        implements BlockingConfigurationClient {

    private static final Logger LOG = LoggerFactory.getLogger(BlockingConfigurationClient.class);

    @Override
    public Map<String, ConfigurationItem> get(String store, Collection<String> keys, Map<String, String> metadata) {
        return await(client.get(store, keys, metadata));
    }

    @Override
    public Subscription subscribe(
            String store,
            Collection<String> keys,
            Map<String, String> metadata,
            Consumer<Map<String, ConfigurationItem>> listener) {
        Sinks.One<Map<String, ConfigurationItem>> current = Sinks.one();
        Sinks.Empty<Void> currentHandled = Sinks.empty();
        Disposable.Swap subscription = Disposables.swap();
        Flux<Void> calls = client.subscribe(store, keys, metadata)
                .concatMap(
                        items -> current.tryEmitValue(items).isSuccess()
                                ? currentHandled.asMono()
                                : call(store, () -> listener.accept(items)),
                        0);
        try {
            listener.accept(await(Mono.defer(() -> {
                // The calls must not have the thread-bound context of whoever has subscribed.
                subscription.update(
                        calls.contextWrite(ofCaller -> Context.empty()).subscribe(null, current::tryEmitError));
                return current.asMono();
            })));
        } catch (RuntimeException | Error e) {
            subscription.dispose();
            throw e;
        }
        currentHandled.tryEmitEmpty();
        return subscription::dispose;
    }

    /** Through a future, so that the end of the subscription does not interrupt the listener. */
    private Mono<Void> call(String store, Runnable listener) {
        Mono<Void> call = Mono.fromFuture(
                () -> CompletableFuture.runAsync(
                        () -> {
                            try {
                                listener.run();
                            } catch (RuntimeException | Error e) {
                                LOG.error("A listener of the configuration store {} has failed", store, e);
                            }
                        },
                        Schedulers.boundedElastic()::schedule),
                true);
        return time.track(() -> "a listener of the configuration store '" + store + "'", call);
    }

    private static <T> T await(Mono<T> call) {
        return Objects.requireNonNull(BlockingCalls.await(call, "a call for configuration", "ConfigurationClient"));
    }
}
