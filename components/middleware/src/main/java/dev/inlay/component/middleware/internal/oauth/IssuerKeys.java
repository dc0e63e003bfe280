package dev.inlay.component.middleware.internal.oauth;

import com.nimbusds.jose.jwk.JWKSet;
import dev.inlay.internal.network.oauth.ProviderConfiguration;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The public keys of an issuer, from its JWKS document. They are fetched again regularly in the background. A token
 * with an unknown key causes a fetch as well, at most once a minute.
 */
final class IssuerKeys {

    private static final Logger LOG = LoggerFactory.getLogger(IssuerKeys.class);

    private static final Duration REFRESH_INTERVAL = Duration.ofMinutes(10);
    private static final Duration MIN_FETCH_INTERVAL = Duration.ofMinutes(1);

    private final ProviderClient http;
    private final String issuer;
    private final @Nullable String givenUrl;
    private final TimeSource time;
    private final AtomicReference<@Nullable CachedKeys> held = new AtomicReference<>();
    private final AtomicReference<@Nullable Mono<JWKSet>> underWay = new AtomicReference<>();
    private volatile @Nullable String url;

    /** Keys, and the {@link TimeSource#nanoTime()} of their fetch. */
    private record CachedKeys(JWKSet keys, long at) {}

    /** @param url the address of the keys; null to read it from the issuer's OpenID configuration */
    IssuerKeys(ProviderClient http, String issuer, @Nullable String url, TimeSource time) {
        this.http = http;
        this.issuer = issuer;
        this.givenUrl = url;
        this.time = time;
    }

    /** Fetches the keys. Fails with {@link OAuthException} if they are not available. */
    Mono<JWKSet> fetch() {
        return Mono.defer(() -> {
            Mono<JWKSet> mine = url().flatMap(http::get)
                    .map(this::read)
                    .doOnNext(keys -> held.set(new CachedKeys(keys, time.nanoTime())))
                    .doOnTerminate(() -> underWay.set(null))
                    .cache();
            Mono<JWKSet> present = underWay.compareAndSet(null, mine) ? mine : underWay.get();
            return present == null ? fetch() : present;
        });
    }

    /**
     * The keys to verify a token with.
     *
     * @param keyId the key id in the token; null if it has none
     */
    Mono<JWKSet> keysFor(@Nullable String keyId) {
        return Mono.defer(() -> {
            CachedKeys now = held.get();
            if (now == null) {
                return fetch();
            }
            Duration age = time.since(now.at());
            boolean isUnknown = keyId != null && now.keys().getKeyByKeyId(keyId) == null;
            if (isUnknown && age.compareTo(MIN_FETCH_INTERVAL) >= 0) {
                return fetch();
            }
            if (age.compareTo(REFRESH_INTERVAL) >= 0) {
                fetch().subscribe(
                                fetched -> {},
                                error -> LOG.warn("Error while refreshing JWKS cache: {}", error.getMessage()));
            }
            return Mono.just(now.keys());
        });
    }

    private Mono<String> url() {
        String known = givenUrl == null ? url : givenUrl;
        if (known != null) {
            return Mono.just(known);
        }
        String configuration = ProviderConfiguration.url(issuer);
        return http.get(configuration)
                .map(answer -> discovered(answer, configuration))
                .doOnNext(found -> url = found);
    }

    private String discovered(ProviderClient.Answer answer, String configuration) {
        if (!answer.isOk()) {
            throw new OAuthException(configuration + " answered " + answer.status() + " (expected: 200)");
        }
        try {
            ProviderConfiguration provider = ProviderConfiguration.parse(answer.body());
            if (!provider.issuer().equals(issuer)) {
                throw new OAuthException(configuration + " is the configuration of the issuer '" + provider.issuer()
                        + "' (expected: '" + issuer + "', as in the component's metadata)");
            }
            return provider.jwksUri();
        } catch (IOException e) {
            throw new OAuthException(configuration + ": " + e.getMessage(), e);
        }
    }

    private JWKSet read(ProviderClient.Answer answer) {
        if (!answer.isOk()) {
            throw new OAuthException("the keys of " + issuer + " cannot be had: status " + answer.status());
        }
        try {
            return JWKSet.parse(new String(answer.body(), StandardCharsets.UTF_8));
        } catch (ParseException e) {
            throw new OAuthException("the keys of " + issuer + " cannot be read: " + e.getMessage(), e);
        }
    }
}
