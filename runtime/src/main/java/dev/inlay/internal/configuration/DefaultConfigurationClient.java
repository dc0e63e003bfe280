package dev.inlay.internal.configuration;

import dev.inlay.configuration.BlockingConfigurationClient;
import dev.inlay.configuration.ConfigurationClient;
import dev.inlay.configuration.ConfigurationItem;
import dev.inlay.configuration.ConfigurationStore;
import dev.inlay.error.ConfigurationError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.block.ComponentClient;
import dev.inlay.internal.component.ComponentLookup;
import dev.inlay.internal.resiliency.ResiliencyPolicies;
import dev.inlay.internal.support.CallerErrors;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.time.TimeSource;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

/** Calls the configuration stores, and limits and ends the subscriptions. Only their start is observed and has a policy. */
final class DefaultConfigurationClient implements ConfigurationClient {

    static final int MAX_SUBSCRIPTIONS = 1_000;

    private static final ComponentClient.Rules<ConfigurationStore> RULES = new ComponentClient.Rules<>(
            ConfigurationStore.class,
            ConfigurationBlock.OBSERVATION,
            ResiliencyPolicies.ComponentKind.CONFIGURATION,
            DefaultConfigurationClient::missing,
            error -> error instanceof IllegalArgumentException);

    private final ComponentClient<ConfigurationStore> stores;
    private final TimeSource time;
    private final AtomicInteger subscriptions = new AtomicInteger();
    private final Sinks.Empty<Void> end = Sinks.empty();
    private volatile boolean isEnded;

    DefaultConfigurationClient(
            ComponentLookup components, ResiliencyPolicies policies, Telemetry telemetry, TimeSource time) {
        this.stores = new ComponentClient<>(components, policies, telemetry, RULES);
        this.time = time;
    }

    private static InlayException missing(String store, boolean isConfigured, Throwable cause) {
        ConfigurationError code =
                isConfigured ? ConfigurationError.STORE_NOT_FOUND : ConfigurationError.STORES_NOT_CONFIGURED;
        return new InlayException(code, isConfigured ? code.text(store) : code.text(), cause);
    }

    /** @throws InlayException if there is no such store */
    void check(String store) {
        stores.find(store);
    }

    @Override
    public Mono<Map<String, ConfigurationItem>> get(
            String store, Collection<String> keys, Map<String, String> metadata) {
        UnaryOperator<Throwable> failure = failure(ConfigurationError.GET, store, keys);
        Set<String> distinct = Set.copyOf(keys);
        return stores.call(
                        store,
                        "get",
                        failure,
                        ready -> ready.attempt(() -> ready.component().get(distinct, metadata))
                                .onErrorMap(failure))
                .onErrorMap(error -> CallerErrors.explain(error, "read from the configuration store '" + store + "'"));
    }

    @Override
    public Flux<Map<String, ConfigurationItem>> subscribe(
            String store, Collection<String> keys, Map<String, String> metadata) {
        return subscribe(store, keys, metadata, false)
                .onErrorMap(
                        error -> CallerErrors.explain(error, "subscribe to the configuration store '" + store + "'"));
    }

    /** @param reportsEqual see {@link Watch.Request} */
    Flux<Map<String, ConfigurationItem>> subscribe(
            String store, Collection<String> keys, Map<String, String> metadata, boolean reportsEqual) {
        UnaryOperator<Throwable> failure = failure(ConfigurationError.SUBSCRIBE, store, keys);
        Watch.Request request = new Watch.Request(store, Set.copyOf(keys), Map.copyOf(metadata), reportsEqual);
        return Flux.using(
                () -> {
                    subscriptions.incrementAndGet();
                    return Disposables.swap();
                },
                held -> stores.call(
                                store,
                                "subscribe",
                                failure,
                                ready -> start(request, ready, held).onErrorMap(failure))
                        .flatMapMany(Function.identity()),
                held -> {
                    held.dispose();
                    subscriptions.decrementAndGet();
                });
    }

    /** @param held gets the watch of each attempt */
    private Mono<Flux<Map<String, ConfigurationItem>>> start(
            Watch.Request request, ComponentClient<ConfigurationStore>.ReadyComponent ready, Disposable.Swap held) {
        if (isEnded) {
            return Mono.error(new IllegalStateException("the runtime is stopping"));
        }
        if (subscriptions.get() > MAX_SUBSCRIPTIONS) {
            return Mono.error(new IllegalStateException("there are " + MAX_SUBSCRIPTIONS
                    + " subscriptions already (cure: end those that are no longer needed; one can have many keys)"));
        }
        return ready.attempt(() -> Mono.defer(() -> {
            Watch watch = new Watch(request, stores, time);
            held.update(watch);
            return watch.start()
                    .doOnError(error -> watch.dispose())
                    .map(current -> watch.changes().takeUntilOther(end.asMono()).startWith(Mono.just(current)));
        }));
    }

    private static UnaryOperator<Throwable> failure(ConfigurationError code, String store, Collection<String> keys) {
        return error -> new InlayException(
                code, code.text("[" + String.join(" ", keys) + "]", store, ErrorMessages.of(error)), error);
    }

    /** Completes all subscriptions, and refuses new ones. */
    void end() {
        isEnded = true;
        end.tryEmitEmpty();
    }

    @Override
    public BlockingConfigurationClient blocking() {
        return new DefaultBlockingConfigurationClient(this, time);
    }
}
