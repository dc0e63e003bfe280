package dev.inlay.component.vault.internal;

import dev.inlay.component.InvalidComponentException;
import dev.inlay.error.CommonError;
import dev.inlay.error.InlayException;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import io.netty.handler.codec.http.HttpHeaderNames;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.client.PrematureCloseException;
import reactor.netty.resources.ConnectionProvider;

/** Reads from Vault's HTTP API. Thread-safe; nothing blocks. */
final class VaultClient {

    static final int CONNECTIONS = 8;

    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final int MAX_REDIRECTS = 2;
    private static final int MAX_WAITING = 1_000;

    /** What Vault accepts in a request by default. */
    private static final int MAX_RESPONSE_SIZE = 32 << 20;

    private final VaultAddress address;
    private final VaultToken token;
    private final VaultTls tls;
    private final TimeSource time;
    private final ConnectionProvider connections = ConnectionProvider.builder("inlay-vault")
            .maxConnections(CONNECTIONS)
            .pendingAcquireMaxCount(MAX_WAITING)
            // Secrets are read rarely, and load balancers forget idle connections without a word.
            .maxIdleTime(Duration.ofSeconds(30))
            .build();
    private volatile @Nullable HttpClient client;

    VaultClient(VaultAddress address, VaultToken token, VaultTls tls, TimeSource time) {
        this.address = address;
        this.token = token;
        this.tls = tls;
        this.time = time;
    }

    /** Reads the certificates, and loads classes before the first request. */
    Mono<Void> open() {
        return Mono.defer(() -> {
                    if (client != null) {
                        return Mono.<Void>empty();
                    }
                    // The scheme of each URL decides whether TLS is used.
                    HttpClient made = tls.apply(HttpClient.create(connections));
                    client = made;
                    return made.warmup();
                })
                .subscribeOn(Schedulers.boundedElastic());
    }

    /** Completes if the server is unsealed and knows the token. */
    Mono<Void> check() {
        String path = "auth/token/lookup-self";
        return get(path).flatMap(reply -> {
            // A token without the default policy may not look itself up.
            boolean isUsable = reply.status() == 200 || (reply.status() == 403 && !reply.rejectsToken());
            return isUsable ? Mono.empty() : Mono.error(unexpected(path, reply));
        });
    }

    /** The reply of the active server, whatever its status. */
    Mono<VaultReply> get(String path) {
        return token.current().flatMap(text -> get(address, path, text, MAX_REDIRECTS));
    }

    private Mono<VaultReply> get(VaultAddress server, String path, String text, int redirects) {
        return request(server, path, text).flatMap(reply -> {
            // Only the server is taken from the location, never the path.
            VaultAddress active = reply.status() == 307 && redirects > 0 ? server.redirectedTo(reply.location()) : null;
            return active == null ? Mono.just(reply) : get(active, path, text, redirects - 1);
        });
    }

    private Mono<VaultReply> request(VaultAddress server, String path, String text) {
        Mono<VaultReply> request = Objects.requireNonNull(client, "the store has been initialised")
                .headers(headers -> headers.set("X-Vault-Token", text).set("X-Vault-Request", "true"))
                .get()
                .uri(server.url(path))
                .response((response, body) -> ResponseBodies.read(body, MAX_RESPONSE_SIZE)
                        .map(bytes -> new VaultReply(
                                response.status().code(),
                                response.responseHeaders().get(HttpHeaderNames.LOCATION),
                                bytes)))
                .single();
        // The server may have closed a connection of the pool just now.
        return request.onErrorResume(PrematureCloseException.class, closed -> request)
                .timeout(LIMIT, time.uncontrolled().scheduler())
                .onErrorMap(error -> new InlayException(
                        CommonError.INTERNAL, "Vault at " + server.authority() + " " + describe(error), error));
    }

    private static String describe(Throwable error) {
        if (error instanceof TimeoutException) {
            return "has not responded within " + LIMIT.toSeconds() + "s";
        }
        String cause = ErrorMessages.of(ErrorMessages.rootCause(error));
        return error instanceof SSLException || error.getCause() instanceof SSLException
                ? "cannot be reached with TLS: " + cause
                        + " (cure: check the scheme of vaultAddr, caCert and tlsServerName)"
                : "cannot be reached: " + cause;
    }

    /** The failure for a reply that is not the expected one. */
    InlayException unexpected(String path, VaultReply reply) {
        String vault = "Vault at " + address();
        if (reply.rejectsToken()) {
            String message =
                    vault + " rejects " + token + ": it is wrong, revoked or has expired (cure: use a new one)";
            return token.isFixed()
                    ? new InvalidComponentException(message)
                    : new InlayException(CommonError.INTERNAL, message);
        }
        String errors = reply.errors();
        String advice = switch (reply.status()) {
            case 200, 404 -> " (expected: version 2 of the key/value engine at enginePath)";
            case 307 -> " (expected: a redirect to the active server that keeps TLS; cure: check api_addr there)";
            case 403 -> " (cure: allow it in a policy of " + token + ")";
            default -> errors.contains("sealed") ? " (cure: unseal it)" : "";
        };
        return new InlayException(
                CommonError.INTERNAL,
                vault + " responds to " + path + " with status " + reply.status()
                        + (errors.isEmpty() ? "" : ": " + errors) + advice);
    }

    String address() {
        return address.authority();
    }

    Mono<Void> close() {
        return connections.disposeLater();
    }
}
