package dev.inlay.internal.peer;

import dev.inlay.component.AppIdentity;
import dev.inlay.error.InlayException;
import dev.inlay.error.InvokeError;
import dev.inlay.internal.time.Handoff;
import dev.inlay.peer.NameResolver;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntUnaryOperator;
import reactor.core.publisher.Mono;

/**
 * Selects an instance of an application among those that a {@link NameResolver} returns. Results are cached as long as
 * the resolver allows. An empty result is requested again a few times, unless the resolver itself waits for instances
 * to respond. Thread-safe.
 */
public final class NameResolution {

    private static final int MAX_ATTEMPTS = 5;
    private static final Duration RETRY_DELAY = Duration.ofMillis(100);

    private final NameResolver resolver;
    private final TimeSource time;
    private final IntUnaryOperator pick;
    private final Map<AppIdentity, CachedResult> cache = new ConcurrentHashMap<>();

    /**
     * Creates the resolution.
     *
     * @param pick returns an index below its argument, to select one of several instances
     */
    public NameResolution(NameResolver resolver, TimeSource time, IntUnaryOperator pick) {
        this.resolver = resolver;
        this.time = time;
        this.pick = pick;
    }

    /**
     * The address of an instance.
     *
     * @return fails with {@link InlayException} if there is none; the message names the app id, where it was looked up,
     *     and the app ids that are registered
     */
    public Mono<PeerAddress> find(AppIdentity app) {
        Duration cacheDuration = resolver.cacheDuration();
        if (cacheDuration.isZero()) {
            return resolveWithRetries(app).map(this::pickOne);
        }
        CachedResult known = cache.get(app);
        return known != null && time.since(known.since).compareTo(cacheDuration) < 0
                ? Mono.just(pickOne(known.addresses))
                : resolveWithRetries(app)
                        .doOnNext(addresses -> store(app, addresses, cacheDuration))
                        .map(this::pickOne);
    }

    /** Removes a cached address because the instance could not be reached there. */
    public void forget(AppIdentity app, PeerAddress address) {
        cache.remove(app);
        resolver.forget(app.appId(), address);
    }

    /** Names the resolver and where it looks for this application, for error texts. */
    public String describe(AppIdentity app) {
        return resolver.describe(app.appId(), app.namespace());
    }

    private void store(AppIdentity app, List<PeerAddress> addresses, Duration cacheDuration) {
        cache.values().removeIf(entry -> time.since(entry.since).compareTo(cacheDuration) >= 0);
        cache.put(app, new CachedResult(addresses, time.nanoTime()));
    }

    /** The resolver's result; never empty. */
    private Mono<List<PeerAddress>> resolveWithRetries(AppIdentity app) {
        return resolve(app)
                .repeatWhenEmpty(empties -> empties.takeWhile(
                                attempts -> attempts < MAX_ATTEMPTS - 1 && !resolver.isAwaitingResponses())
                        .delayElements(RETRY_DELAY, time.scheduler()))
                .switchIfEmpty(notFound(app));
    }

    /** The resolver's result; completes empty if there is no instance. */
    private Mono<List<PeerAddress>> resolve(AppIdentity app) {
        // Resolvers share one lookup among all callers.
        return Mono.defer(
                        () -> Handoff.fromIo(resolver.resolve(app.appId(), app.namespace()), time.detachedScheduler()))
                .filter(addresses -> !addresses.isEmpty())
                .onErrorMap(error -> !(error instanceof InlayException), error -> failed(app, error));
    }

    private PeerAddress pickOne(List<PeerAddress> addresses) {
        return addresses.size() == 1 ? addresses.get(0) : addresses.get(pick.applyAsInt(addresses.size()));
    }

    private <T> Mono<T> notFound(AppIdentity app) {
        return Mono.defer(() -> resolver.registeredAppIds()
                .onErrorReturn(List.of())
                .defaultIfEmpty(List.of())
                .flatMap(ids -> Mono.error(InlayException.of(
                        InvokeError.FAILED,
                        app.appId(),
                        "no instance of " + app.appId() + " found by " + describe(app) + ": is it running with app id '"
                                + app.appId() + "'?" + registered(ids)))));
    }

    private static String registered(List<String> ids) {
        return ids.isEmpty()
                ? ""
                : " registered ids: "
                        + String.join(", ", ids.stream().sorted().distinct().toList());
    }

    private InlayException failed(AppIdentity app, Throwable error) {
        return new InlayException(
                InvokeError.FAILED,
                InvokeError.FAILED.text(app.appId(), describe(app) + " could not look it up: " + error.getMessage()),
                error);
    }

    private record CachedResult(List<PeerAddress> addresses, long since) {}
}
