package dev.inlay.controlplane.identity;

import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.process.ProcessPhases;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.controlplane.process.RoleStartException;
import dev.inlay.internal.identity.Svid;
import dev.inlay.internal.network.identity.IdentityRequest;
import dev.inlay.internal.network.identity.IdentityUnavailableException;
import dev.inlay.internal.network.identity.KeyPairs;
import dev.inlay.internal.network.identity.RenewingIdentity;
import dev.inlay.internal.network.identity.SentryClient;
import dev.inlay.internal.network.identity.SentryTokens;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.internal.network.identity.WorkloadIdentity;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;
import org.springframework.context.SmartLifecycle;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.util.retry.Retry;

/**
 * The certificate of a role of the control plane, from the sentry of this process or a remote one. {@link #start} waits
 * for sentry and the trust anchors as long as necessary; meanwhile the process is not ready. It fails if sentry rejects
 * the request or the process shuts down.
 */
public final class RoleIdentity implements WorkloadIdentity, SmartLifecycle {

    private static final Duration RETRY_DELAY = Duration.ofSeconds(2);

    private final String appId;
    private final String scope;
    private final Mono<? extends WorkloadIdentity> source;
    private final KeyPairs keys;
    private final ProcessReadiness.Condition ready;
    private final ProcessExit exit;
    private final EnvironmentVariables environment;
    private final boolean isKubernetes;
    private final TimeSource time;
    private volatile @Nullable WorkloadIdentity identity;
    private volatile @Nullable CompletableFuture<WorkloadIdentity> pendingRequest;

    /**
     * @param appId the role's app id, such as {@code dapr-operator}
     * @param scope the log scope of the fatal line if sentry rejects the request
     * @param local the sentry of this process; null if it has none
     * @param remote the remote sentry; may complete late
     * @param keys the key pairs for requests to a remote sentry
     * @param isKubernetes whether the token for a remote sentry is one of Kubernetes
     */
    public RoleIdentity(
            String appId,
            String scope,
            @Nullable LocalSentry local,
            Mono<SentryEndpoint> remote,
            KeyPairs keys,
            ProcessReadiness readiness,
            ProcessExit exit,
            EnvironmentVariables environment,
            boolean isKubernetes,
            TimeSource time) {
        this.appId = appId;
        this.scope = scope;
        this.source =
                local == null ? remote.flatMap(this::requestFrom) : Mono.fromSupplier(() -> local.identity(appId));
        this.keys = keys;
        this.ready = readiness.condition("the certificate of " + appId);
        this.exit = exit;
        this.environment = environment;
        this.isKubernetes = isKubernetes;
        this.time = time;
    }

    /** @throws RoleStartException if sentry rejects the request, or the process shuts down */
    @Override
    public void start() {
        CompletableFuture<WorkloadIdentity> request = source.<WorkloadIdentity>map(issued -> issued)
                .retryWhen(Retry.fixedDelay(Long.MAX_VALUE, RETRY_DELAY)
                        .scheduler(time.scheduler())
                        .filter(error ->
                                error instanceof IdentityUnavailableException rejected && rejected.isRetryable())
                        .doBeforeRetry(last ->
                                ready.notMet(String.valueOf(last.failure().getMessage()))))
                .toFuture();
        pendingRequest = request;
        var unused = exit.code().thenRun(() -> request.cancel(true));
        try {
            identity = request.join();
            ready.met();
        } catch (CancellationException e) {
            throw new RoleStartException(
                    scope, "the process shuts down before sentry has issued the certificate of " + appId, e);
        } catch (CompletionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new RoleStartException(scope, String.valueOf(cause.getMessage()), cause);
        }
    }

    private Mono<RenewingIdentity> requestFrom(SentryEndpoint sentry) {
        return RenewingIdentity.start(
                sentry.address(),
                SentryClient.sentryId(sentry.trustDomain(), sentry.namespace()),
                sentry.anchors(),
                new IdentityRequest(
                        appId, KubernetesClients.namespace(environment), sentry.trustDomain(), keys, List.of()),
                new SentryTokens(environment, isKubernetes),
                environment,
                time);
    }

    private WorkloadIdentity requireIdentity() {
        WorkloadIdentity current = identity;
        if (current == null) {
            throw new IllegalStateException(appId + " has no certificate yet (expected: use it from lifecycle phase "
                    + ProcessPhases.ROLES + " on)");
        }
        return current;
    }

    @Override
    public Svid current() {
        return requireIdentity().current();
    }

    @Override
    public TrustAnchors anchors() {
        return requireIdentity().anchors();
    }

    @Override
    public Flux<Svid> renewals() {
        return requireIdentity().renewals();
    }

    @Override
    public void stop() {
        CompletableFuture<WorkloadIdentity> request = pendingRequest;
        if (request != null) {
            request.cancel(true);
        }
        if (identity instanceof Disposable renewing) {
            renewing.dispose();
        }
    }

    @Override
    public boolean isRunning() {
        return identity != null;
    }

    @Override
    public int getPhase() {
        return ProcessPhases.IDENTITY;
    }
}
