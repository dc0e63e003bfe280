package dev.inlay.component.middleware.internal.oauth;

import dev.inlay.component.middleware.internal.MiddlewareResponses;
import dev.inlay.internal.network.oauth.TokenForm;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.middleware.HttpMiddleware;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Adds an access token to every request. The middleware requests the token itself (the client credentials flow of OAuth
 * 2.0) and uses it until it is about to expire. Requests that arrive meanwhile wait for the same new token.
 */
final class ClientCredentialsMiddleware implements HttpMiddleware {

    private static final Logger LOG = LoggerFactory.getLogger(ClientCredentialsMiddleware.class);

    private static final Duration DEFAULT_LIFETIME = Duration.ofHours(1);

    /** How long before its expiry a token is replaced. */
    private static final Duration MARGIN = Duration.ofSeconds(10);

    private final String field;
    private final PathFilter paths;
    private final ProviderClient http;
    private final TimeSource time;
    private final Mono<Token> request;
    private final AtomicReference<@Nullable CachedToken> held = new AtomicReference<>();
    private final AtomicReference<@Nullable Mono<Token>> underWay = new AtomicReference<>();

    /** A token, and the {@link TimeSource#nanoTime()} until which it is used. */
    private record CachedToken(Token token, long until) {}

    ClientCredentialsMiddleware(
            String field,
            PathFilter paths,
            ProviderClient http,
            TokenEndpoint endpoint,
            TokenForm parameters,
            TimeSource time) {
        this.field = field;
        this.paths = paths;
        this.http = http;
        this.time = time;
        this.request = endpoint.request(parameters);
    }

    @Override
    public Mono<Void> close() {
        return http.close();
    }

    @Override
    public Mono<InvokeResponse> filter(InvokeRequest asked, Function<InvokeRequest, Mono<InvokeResponse>> next) {
        if (!paths.matches(asked)) {
            return next.apply(asked);
        }
        return Mono.defer(this::token)
                .map(Optional::of)
                .onErrorResume(OAuthException.class, error -> {
                    LOG.error("Error acquiring token: {}", error.getMessage());
                    return Mono.just(Optional.empty());
                })
                .flatMap(token -> token.isPresent()
                        ? next.apply(asked.withHeader(field, token.get().header()))
                        : reject(asked));
    }

    private static Mono<InvokeResponse> reject(InvokeRequest asked) {
        asked.body().release();
        return Mono.just(MiddlewareResponses.text(500, "Internal Server Error"));
    }

    private Mono<Token> token() {
        Mono<Token> valid = validToken();
        if (valid != null) {
            return valid;
        }
        // Another request may have got a new token since the check above.
        Mono<Token> mine = Mono.defer(() -> {
                    Mono<Token> newer = validToken();
                    return newer != null ? newer : request.doOnNext(this::store);
                })
                .doOnTerminate(() -> underWay.set(null))
                .cache();
        Mono<Token> present = underWay.compareAndSet(null, mine) ? mine : underWay.get();
        return present == null ? Mono.defer(this::token) : present;
    }

    private @Nullable Mono<Token> validToken() {
        CachedToken now = held.get();
        return now != null && now.until() - time.nanoTime() > 0 ? Mono.just(now.token()) : null;
    }

    private void store(Token token) {
        Duration lifetime = token.lifetime() == null ? DEFAULT_LIFETIME : token.lifetime();
        Duration used = lifetime.compareTo(MARGIN.multipliedBy(2)) > 0 ? lifetime.minus(MARGIN) : lifetime;
        held.set(new CachedToken(token, time.nanoTime() + used.toNanos()));
    }
}
