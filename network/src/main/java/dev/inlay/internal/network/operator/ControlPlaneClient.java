package dev.inlay.internal.network.operator;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.component.ClusterResourceReader;
import dev.inlay.internal.health.Readiness;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.IdentityRequest;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.KeyPairs;
import dev.inlay.internal.network.identity.PeerMatchers;
import dev.inlay.internal.network.identity.RenewingIdentity;
import dev.inlay.internal.network.identity.SentryClient;
import dev.inlay.internal.network.identity.SentryTokens;
import dev.inlay.internal.network.identity.ServiceNameResolverProvider;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.time.TimeSource;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * The connection of one process to Dapr's control plane: sentry issues its identity, and in a cluster the operator
 * provides its manifests. It exists as long as the process, even if the runtime restarts. After the first connection,
 * the application keeps running if sentry or the operator fail. Thread-safe and non-blocking.
 */
public final class ControlPlaneClient {

    private static final Logger SECURITY = LoggerFactory.getLogger(ControlPlaneClient.class);
    private static final Logger LOG = LoggerFactory.getLogger(ControlPlaneClient.class);

    private static final String OPERATOR = "dapr-operator";

    /** Go's gRPC servers close connections with more frequent keep-alive pings than one in five minutes. */
    private static final long KEEP_ALIVE_MINUTES = 6;

    private final ControlPlaneOptions options;
    private final AppIdentity app;
    private final ClusterResourceReader reader;
    private final TrustAnchors anchors;
    private final UnaryOperator<@Nullable String> environment;
    private final TimeSource time;
    private final AtomicReference<@Nullable Connection> connected = new AtomicReference<>();

    /** The state after sentry has issued an identity. */
    private record Connection(
            RenewingIdentity identity,
            PeerCredentials credentials,
            @Nullable OperatorSource operator) {}

    /**
     * Creates the control plane without connecting. Reads a file, so not for an event loop.
     *
     * @throws IllegalArgumentException if the trust anchors are invalid
     */
    public ControlPlaneClient(
            ControlPlaneOptions options,
            AppIdentity app,
            UnaryOperator<@Nullable String> environment,
            TimeSource time) {
        this.options = options;
        this.app = app;
        this.reader = new ClusterResourceReader(app);
        this.anchors = TrustAnchors.of(options.trustAnchors(), "the environment variable DAPR_TRUST_ANCHORS");
        this.environment = environment;
        this.time = time;
    }

    /**
     * Requests a certificate from sentry and, in a cluster, the manifests from the operator. After the first success,
     * further calls complete immediately.
     *
     * @param readiness is updated with what the start waits for
     * @return fails with {@link dev.inlay.internal.network.identity.IdentityUnavailableException} or
     *     {@link OperatorUnavailableException} if the application cannot start
     */
    public Mono<ControlPlaneSettings> connect(Readiness readiness) {
        return Mono.defer(() -> {
            Readiness.Part security = readiness
                    .part("security-provider")
                    .waitingFor("a certificate from sentry at " + options.sentryAddress());
            return requestIdentity()
                    .doOnNext(connection -> security.ready())
                    .flatMap(connection -> loadManifests(connection, readiness));
        });
    }

    private Mono<Connection> requestIdentity() {
        Connection existing = connected.get();
        if (existing != null) {
            return Mono.just(existing);
        }
        SECURITY.info("Fetching initial identity");
        SpiffeId sentry = SentryClient.sentryId(options.trustDomain(), options.namespace());
        IdentityRequest request = new IdentityRequest(
                app.appId(), app.namespaceOrDefault(), "", KeyPairs.of(KeyAlgorithm.ED25519), options.jwtAudiences());
        SentryTokens tokens = new SentryTokens(environment, options.kubernetes());
        return RenewingIdentity.start(options.sentryAddress(), sentry, anchors, request, tokens, environment, time)
                .map(this::connected);
    }

    private Connection connected(RenewingIdentity identity) {
        SECURITY.info("Security is initialized successfully");
        IdentityTls tls = new IdentityTls(identity, time);
        Connection created = new Connection(
                identity,
                options.mtls()
                        ? PeerCredentials.mutualTls(tls, options.trustDomain(), options.namespace())
                        : PeerCredentials.mutualTlsForServices(tls, options.trustDomain(), options.namespace()),
                options.kubernetes() ? operator(tls) : null);
        connected.set(created);
        return created;
    }

    private OperatorSource operator(IdentityTls tls) {
        SpiffeId expected = new SpiffeId(options.trustDomain(), options.namespace(), OPERATOR);
        Supplier<ManagedChannel> connect = () -> NettyChannelBuilder.forTarget(
                        ServiceNameResolverProvider.target(options.operatorAddress()),
                        tls.client(PeerMatchers.exactly(expected)))
                .directExecutor()
                .disableRetry()
                .keepAliveTime(KEEP_ALIVE_MINUTES, TimeUnit.MINUTES)
                .build();
        return new OperatorSource(options.operatorAddress(), app, reader, options.configuration(), connect, time);
    }

    private Mono<ControlPlaneSettings> loadManifests(Connection connection, Readiness readiness) {
        OperatorSource operator = connection.operator;
        if (operator == null) {
            return Mono.just(new ControlPlaneSettings(options, connection.credentials, null, null));
        }
        LOG.info("Loading manifests from the operator");
        Readiness.Part awaited = readiness.part("operator").waitingFor(() -> {
            String problem = operator.problem();
            return "manifests from the operator at " + options.operatorAddress()
                    + (problem.isEmpty() ? "" : " (" + problem + ")");
        });
        return operator.load()
                .doOnNext(manifests -> awaited.ready())
                .map(manifests -> new ControlPlaneSettings(options, connection.credentials, operator, manifests));
    }

    /** Closes all connections and stops the renewal of the identity. */
    public void close() {
        Connection connection = connected.getAndSet(null);
        if (connection != null) {
            connection.identity.dispose();
            if (connection.operator != null) {
                connection.operator.close();
            }
        }
    }
}
