package dev.inlay.controlplane.sentry;

import com.nimbusds.jose.JWSAlgorithm;
import dev.inlay.controlplane.identity.LocalSentry;
import dev.inlay.controlplane.kubernetes.ClusterDomain;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.kubernetes.LeaderElection;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.controlplane.process.ServerStart;
import dev.inlay.controlplane.sentry.SignCertificateService.JwtRules;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.WorkloadIdentity;
import dev.inlay.internal.network.metrics.ProgramMetrics;
import dev.inlay.internal.network.peer.GrpcServer;
import dev.inlay.internal.telemetry.GrpcCallListener;
import dev.inlay.process.internal.log.HostName;
import dev.inlay.protocol.sentry.v1.SignCertificateRequest.TokenValidator;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.Disposables;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.resources.LoopResources;

/**
 * The sentry role: loads the credentials, serves the API, follows changes of the stored credentials, and rotates the
 * root if this replica is the leader.
 */
final class SentryServer implements SmartLifecycle, LocalSentry {

    private static final Logger LOG = LoggerFactory.getLogger(SentryLogScopes.SENTRY);
    private static final Logger SERVER = LoggerFactory.getLogger(SentryLogScopes.SERVER);

    private static final Duration FILE_CHECK_INTERVAL = Duration.ofSeconds(2);
    private static final Duration SECRET_CHECK_INTERVAL = Duration.ofSeconds(10);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /**
     * A request contains a token, a signing request and a few names. Anyone who reaches the port can send one, so the
     * limit is low.
     */
    private static final int MAX_MESSAGE_SIZE = 64 << 10;

    private static final String LEASE = "sentry.inlay.dev";

    private final SentryOptions options;
    private final EnvironmentVariables environment;
    private final ObjectProvider<KubernetesClient> kubernetes;
    private final ProcessReadiness.Condition condition;
    private final ProgramMetrics metrics;
    private final LoopResources loops;
    private final ServiceHostNames hosts;
    private final TimeSource time;
    private final Disposable.Composite background = Disposables.composite();
    private volatile @Nullable Issuing issuing;
    private @Nullable GrpcServer listener;
    private @Nullable SignCertificateService signing;
    private @Nullable OidcServer oidc;
    private volatile int port;
    private volatile boolean running;

    private record Issuing(CertificateAuthority ca, SentrySettings settings) {}

    SentryServer(
            SentryOptions options,
            EnvironmentVariables environment,
            ObjectProvider<KubernetesClient> kubernetes,
            ProcessReadiness readiness,
            ProgramMetrics metrics,
            LoopResources loops,
            TimeSource time) {
        this.options = options;
        this.environment = environment;
        this.kubernetes = kubernetes;
        this.condition = readiness.condition("sentry");
        this.metrics = metrics;
        this.loops = loops;
        this.hosts = new ServiceHostNames(
                options.self().namespace(),
                ClusterDomain.parse(ClusterDomain.readResolvConf())
                        .orElse(options.self().trustDomain()));
        this.time = time;
    }

    /** @throws RoleStartException if the configuration or the credentials are invalid */
    @Override
    public void start() {
        if (options.kubernetes()) {
            KubernetesClients.rejectRoot(environment, SentryLogScopes.SENTRY);
        }
        SentrySettings settings = options.kubernetes()
                ? SentrySettings.ofObject(
                        kubernetes.getObject(),
                        environment.getOrDefault("NAMESPACE", "dapr-system"),
                        options.flags().text("config"))
                : SentrySettings.ofFile(options.flags().text("config"));
        Map<TokenValidator, RequestValidator> validators = validators(settings);
        CertificateAuthority ca = open(settings);
        LOG.info("The certificate authority is ready");
        validators
                .keySet()
                .forEach(name ->
                        LOG.info("Validating requests with '{}'", name.name().toLowerCase(Locale.ROOT)));
        listen(settings, validators, ca);
        issuing = new Issuing(ca, settings);
        watchCredentials(ca);
        running = true;
        condition.met();
    }

    private CertificateAuthority open(SentrySettings settings) {
        BundleStore store;
        if (options.kubernetes()) {
            LOG.info("Storing the credentials in a Secret");
            store = new KubernetesBundleStore(
                    kubernetes.getObject(), options.self().namespace(), options.keyNames(), time);
        } else {
            LOG.info("Storing the credentials in files");
            store = new FileBundleStore(options.folder(), options.fileNames());
        }
        RootRotation.Times times = RootRotation.Times.of(
                options.flags().duration("root-validity"), settings.workloadTtl(), settings.clockSkew());
        JwtKeys keys = options.issuesJwts()
                ? new JwtKeys(
                        JWSAlgorithm.parse(options.flags().text("jwt-signing-algorithm")),
                        options.flags().text("jwt-key-id"))
                : null;
        CertificateAuthority opened = new CertificateAuthority(
                store, new RootRotation(options.self().trustDomain(), options.self(), times), keys, metrics, time);
        opened.open();
        return opened;
    }

    private Map<TokenValidator, RequestValidator> validators(SentrySettings settings) {
        Map<TokenValidator, RequestValidator> validators = new EnumMap<>(TokenValidator.class);
        for (SentrySettings.ValidatorSettings configured : settings.validators()) {
            if (!configured.name().equals("jwks")) {
                throw new RoleStartException(
                        SentryLogScopes.SENTRY,
                        "invalid token validator name: '" + configured.name() + "'; supported values: 'jwks'");
            }
            validators.put(TokenValidator.JWKS, new JwksValidator(configured.options(), options.self(), time));
        }
        if (options.kubernetes()) {
            validators.put(TokenValidator.KUBERNETES, new KubernetesValidator(kubernetes.getObject(), options.self()));
        } else if (validators.isEmpty()) {
            validators.put(TokenValidator.INSECURE, new InsecureValidator());
        }
        return validators;
    }

    private TokenValidator defaultValidator(Map<TokenValidator, RequestValidator> validators) {
        if (options.kubernetes()) {
            return TokenValidator.KUBERNETES;
        }
        return validators.containsKey(TokenValidator.INSECURE) ? TokenValidator.INSECURE : TokenValidator.UNKNOWN;
    }

    private void listen(
            SentrySettings settings, Map<TokenValidator, RequestValidator> validators, CertificateAuthority ca) {
        JwtRules jwt = options.issuesJwts()
                ? new JwtRules(
                        options.flags().text("jwt-issuer"), options.flags().duration("jwt-ttl"))
                : null;
        SignCertificateService service = new SignCertificateService(
                ca,
                validators,
                defaultValidator(validators),
                new SignCertificateService.Rules(settings, hosts, jwt),
                metrics,
                time);
        signing = service;
        SelfIssuedIdentity identity =
                new SelfIssuedIdentity(options.self(), KeyAlgorithm.ED25519, List.of(), ca, settings, time);
        GrpcServer opened = new GrpcServer(
                "sentry",
                options.listen(),
                new IdentityTls(identity, time).serverWithoutClientAuth(),
                loops,
                MAX_MESSAGE_SIZE,
                GrpcCallListener.NONE,
                time,
                builder -> builder.addService(service));
        listener = opened;
        SocketAddress address = ServerStart.await(opened.start());
        port = ((InetSocketAddress) address).getPort();
        SERVER.info("Running gRPC server on port {}", port);
        if (options.flags().isEnabled("oidc-enabled")) {
            OidcServer discovery = new OidcServer(options.oidc(), ca::jwks, loops);
            oidc = discovery;
            ServerStart.await(discovery.start());
        } else {
            LOG.info("OpenID discovery is off");
        }
    }

    private void watchCredentials(CertificateAuthority ca) {
        boolean rotates = options.flags().isEnabled("root-rotation");
        LeaderElection election = rotates && options.kubernetes() ? election() : null;
        Duration period = options.kubernetes() ? SECRET_CHECK_INTERVAL : FILE_CHECK_INTERVAL;
        background.add(Flux.interval(period, time.scheduler())
                .onBackpressureDrop()
                .concatMap(
                        tick -> Mono.fromRunnable(() -> checkCredentials(ca, rotates, election))
                                .subscribeOn(Schedulers.boundedElastic())
                                .onErrorResume(error -> {
                                    LOG.warn(
                                            "Cannot check the stored credentials, trying again: {}",
                                            error.getMessage());
                                    return Mono.empty();
                                }),
                        1)
                .subscribe());
    }

    private static void checkCredentials(CertificateAuthority ca, boolean rotates, @Nullable LeaderElection election) {
        ca.reload();
        if (rotates && (election == null || election.isLeading())) {
            ca.rotate();
        }
    }

    private LeaderElection election() {
        LeaderElection election = new LeaderElection(
                kubernetes.getObject(),
                options.self().namespace(),
                LEASE,
                HostName.current(),
                () -> {},
                () -> {},
                metrics,
                time);
        election.start();
        background.add(election);
        return election;
    }

    /** Uses P-256 keys: API servers may reject Ed25519 certificates of webhooks, and generating RSA keys is slow. */
    @Override
    public WorkloadIdentity identity(String appId) {
        Issuing current = issuing;
        if (current == null) {
            throw new IllegalStateException(
                    "sentry has not started (expected: use after phase " + ProcessPhases.SENTRY + ")");
        }
        SpiffeId id = new SpiffeId(options.self().trustDomain(), options.self().namespace(), appId);
        return new SelfIssuedIdentity(id, KeyAlgorithm.ECDSA, hosts.of(id), current.ca, current.settings, time);
    }

    /** The port; 0 while the server does not listen. */
    int port() {
        return port;
    }

    @Override
    public void stop() {
        running = false;
        background.dispose();
        SERVER.info("Stopping the gRPC server after the pending calls");
        if (listener != null) {
            listener.stop(STOP_TIMEOUT).toFuture().join();
        }
        if (signing != null) {
            signing.close();
        }
        if (oidc != null) {
            oidc.stop();
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.SENTRY;
    }
}
