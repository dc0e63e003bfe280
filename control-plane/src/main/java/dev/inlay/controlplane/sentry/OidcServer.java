package dev.inlay.controlplane.sentry;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.error.AddressUnavailableException;
import dev.inlay.internal.file.TextFiles;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.network.http.HttpServers;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.resources.LoopResources;

/** Serves OpenID Connect discovery: the discovery document and the public keys that verify the tokens. */
final class OidcServer {

    private static final Logger LOG = LoggerFactory.getLogger("dapr.sentry.oidc");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(1);
    private static final String KEYS = "/jwks.json";
    private static final String DISCOVERY = "/.well-known/openid-configuration";
    private static final int FORBIDDEN = 403;
    private static final int NOT_ALLOWED = 405;
    private static final int NOT_FOUND = 404;

    private final Settings settings;
    private final Supplier<String> jwks;
    private final LoopResources loops;
    private @Nullable DisposableServer server;

    /**
     * The settings of the server.
     *
     * @param certificate a PEM file; empty without TLS
     * @param key a PEM file; empty without TLS
     * @param issuer the issuer claim of tokens; empty for the host of the request
     * @param jwksUri the URL of the keys if another server provides them; empty for this server
     * @param pathPrefix the prefix of all paths; empty or starts with a slash
     * @param allowedHosts the accepted Host headers; empty for any
     * @param algorithm the signature algorithm of tokens
     */
    record Settings(
            InetSocketAddress listen,
            String certificate,
            String key,
            String issuer,
            String jwksUri,
            String pathPrefix,
            List<String> allowedHosts,
            String algorithm) {

        boolean isTls() {
            return !certificate.isEmpty();
        }
    }

    OidcServer(Settings settings, Supplier<String> jwks, LoopResources loops) {
        this.settings = settings;
        this.jwks = jwks;
        this.loops = loops;
    }

    /** Starts to listen. Fails with {@link AddressUnavailableException} if the address is in use. */
    Mono<Void> start() {
        HttpServer httpServer =
                HttpServers.create().runOn(loops).bindAddress(settings::listen).handle(this::respond);
        if (settings.isTls()) {
            SslContext context = context();
            httpServer = httpServer.secure(tls -> tls.sslContext(context));
        }
        return httpServer
                .bind()
                .doOnNext(bound -> {
                    server = bound;
                    LOG.info("OIDC HTTP server is listening on {}", bound.address());
                })
                .onErrorMap(error -> new AddressUnavailableException(
                        "the port of OpenID Connect discovery",
                        settings.listen.getHostString() + ":" + settings.listen.getPort(),
                        error))
                .then();
    }

    private SslContext context() {
        try {
            return SslContextBuilder.forServer(
                            Pem.privateKey(TextFiles.read(Path.of(settings.key))),
                            Pem.certificates(TextFiles.read(Path.of(settings.certificate))))
                    .build();
        } catch (IOException | IllegalArgumentException e) {
            throw new RoleStartException(
                    SentryLogScopes.SENTRY,
                    "the certificate " + settings.certificate + " and key " + settings.key + " for OIDC are invalid: "
                            + e.getMessage() + " (expected: PEM files)",
                    e);
        }
    }

    void stop() {
        if (server != null) {
            server.disposeNow(STOP_TIMEOUT);
        }
    }

    private Publisher<Void> respond(HttpServerRequest request, HttpServerResponse response) {
        String path = "/" + request.path();
        String prefix = settings.pathPrefix;
        boolean keys = path.equals(prefix + KEYS);
        if (!keys && !path.equals(prefix + DISCOVERY)) {
            return response.status(NOT_FOUND).sendString(Mono.just("404 page not found\n"), StandardCharsets.UTF_8);
        }
        String host = host(request);
        if (!isAllowed(host)) {
            LOG.warn("Rejected an OIDC request: host {} is not allowed", host);
            return response.status(FORBIDDEN)
                    .sendString(Mono.just("Forbidden: unauthorized domain\n"), StandardCharsets.UTF_8);
        }
        if (!request.method().name().equals("GET")) {
            return response.status(NOT_ALLOWED).sendString(Mono.just("Method not allowed\n"), StandardCharsets.UTF_8);
        }
        return response.header("Content-Type", "application/json")
                .header("Cache-Control", "public, max-age=3600")
                .sendString(Mono.just(keys ? jwks.get() : discovery(host)), StandardCharsets.UTF_8);
    }

    private String host(HttpServerRequest request) {
        String forwarded = request.requestHeaders().get("X-Forwarded-Host");
        boolean restricted = !settings.allowedHosts.isEmpty() && !settings.allowedHosts.contains("*");
        if (restricted && forwarded != null && !forwarded.isEmpty()) {
            return forwarded;
        }
        String host = request.requestHeaders().get("Host");
        return host == null ? "" : host;
    }

    private boolean isAllowed(String host) {
        if (settings.allowedHosts.isEmpty() || settings.allowedHosts.contains("*")) {
            return true;
        }
        String name = host.replaceFirst(":\\d+$", "");
        return settings.allowedHosts.contains(host) || settings.allowedHosts.contains(name);
    }

    private String discovery(String host) {
        String here = (settings.isTls() ? "https://" : "http://") + host;
        ObjectNode document = JSON.createObjectNode();
        document.put("issuer", settings.issuer.isEmpty() ? here : settings.issuer);
        document.put("jwks_uri", settings.jwksUri.isEmpty() ? here + settings.pathPrefix + KEYS : settings.jwksUri);
        document.putArray("response_types_supported").add("id_token");
        document.putArray("subject_types_supported").add("public");
        document.putArray("id_token_signing_alg_values_supported").add(settings.algorithm);
        document.putArray("scopes_supported").add("openid");
        var claims = document.putArray("claims_supported");
        List.of("sub", "iss", "aud", "exp", "iat", "nbf", "use").forEach(claims::add);
        return document.toString();
    }
}
