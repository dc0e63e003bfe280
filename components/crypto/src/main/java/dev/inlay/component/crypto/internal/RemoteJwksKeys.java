package dev.inlay.component.crypto.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.crypto.KeyWrapAlgorithm;
import dev.inlay.internal.crypto.CryptoThreads;
import dev.inlay.internal.crypto.JsonWebKeys;
import dev.inlay.internal.crypto.LocalKey;
import dev.inlay.internal.crypto.LocalKeyProvider;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;

/**
 * A key set at a URL, which is fetched again regularly. If that fails, the last keys stay in use. Redirects are not followed, because whoever
 * serves the keys can read what they encrypt.
 */
final class RemoteJwksKeys extends LocalKeyProvider {

    private static final Logger LOG = LoggerFactory.getLogger(RemoteJwksKeys.class);

    private final URI url;
    private final Duration timeout;
    private final Duration refreshInterval;
    private final TimeSource time;
    private final Disposable.Swap refreshing = Disposables.swap();
    private volatile @Nullable JsonWebKeys keys;

    RemoteJwksKeys(String url, Duration timeout, Duration refreshInterval, TimeSource time) {
        try {
            this.url = new URI(url).parseServerAuthority();
        } catch (URISyntaxException e) {
            throw new InvalidComponentException("jwks is no valid URL: " + e.getReason());
        }
        this.timeout = timeout;
        this.refreshInterval = refreshInterval;
        this.time = time;
    }

    @Override
    public Mono<Void> init() {
        return CryptoThreads.call(this::client)
                .flatMap(client -> client.warmup().then(fetch(client)).doOnSuccess(fetched -> keepRefreshing(client)));
    }

    private HttpClient client() {
        HttpClient client = HttpClient.newConnection();
        String user = url.getUserInfo();
        if (user != null) {
            String credentials = Base64.getEncoder().encodeToString(user.getBytes(StandardCharsets.UTF_8));
            client = client.headers(headers -> headers.set("Authorization", "Basic " + credentials));
        }
        return url.getScheme().equals("https") ? client.secure() : client;
    }

    private void keepRefreshing(HttpClient client) {
        if (!url.getScheme().equals("https")) {
            LOG.warn("The keys at {} are fetched without TLS: use https", address());
        }
        Mono<Void> refresh = fetch(client).onErrorResume(error -> {
            LOG.warn("Keeping the previous keys: {}", ErrorMessages.of(error));
            return Mono.empty();
        });
        refreshing.update(Mono.delay(refreshInterval, time.detachedScheduler())
                .then(refresh)
                .repeat()
                .subscribe());
    }

    private Mono<Void> fetch(HttpClient client) {
        String query = url.getRawQuery() == null ? "" : "?" + url.getRawQuery();
        return client.get()
                .uri(url.getScheme() + "://" + address() + url.getRawPath() + query)
                .response((response, body) -> response.status().code() == 200
                        ? ResponseBodies.read(body, LimitedFiles.MAX_SIZE)
                        : Mono.error(refusal(response.status().code())))
                .single()
                .timeout(
                        timeout,
                        Mono.error(() -> new IOException("no response within requestTimeout")),
                        time.scheduler())
                .flatMap(document -> CryptoThreads.call(() -> parse(document)))
                .onErrorMap(
                        error -> !(error instanceof InvalidComponentException),
                        error -> new IOException(problem(ErrorMessages.of(error)), error))
                .doOnNext(fetched -> keys = fetched)
                .then();
    }

    private Exception refusal(int status) {
        String reason = "the status is " + status + " (expected: 200, without a redirect)";
        boolean mayPass = status >= 500 || status == 404 || status == 408 || status == 429;
        return mayPass ? new IOException(reason) : new InvalidComponentException(problem(reason));
    }

    private JsonWebKeys parse(byte[] document) {
        JsonWebKeys parsed = JsonWebKeys.parse(document);
        if (parsed == null) {
            throw new InvalidComponentException(problem("the response is no JSON Web Key Set"));
        }
        return parsed;
    }

    private String problem(String reason) {
        return "failed to fetch JWKS from " + address() + ": " + reason;
    }

    @Override
    protected Mono<LocalKey> key(String name, KeyWrapAlgorithm algorithm) {
        return CryptoThreads.call(() -> Objects.requireNonNull(keys, "the provider has been initialised")
                .get(name));
    }

    /** The other parts of the URL may be secret. */
    @Override
    public String address() {
        return url.getHost() + (url.getPort() < 0 ? "" : ":" + url.getPort());
    }

    @Override
    public Mono<Void> close() {
        return Mono.fromRunnable(refreshing::dispose);
    }
}
