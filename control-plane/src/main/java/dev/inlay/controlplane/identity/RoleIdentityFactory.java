package dev.inlay.controlplane.identity;

import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.controlplane.process.ProcessExit;
import dev.inlay.controlplane.process.ProcessReadiness;
import dev.inlay.internal.network.identity.KeyPairs;
import dev.inlay.time.TimeSource;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Creates the identities of roles. All are issued by the same sentry: that of this process if it has one, else a remote
 * one.
 */
public final class RoleIdentityFactory {

    private final @Nullable LocalSentry local;
    private final KeyPairs keys;
    private final ProcessReadiness readiness;
    private final ProcessExit exit;
    private final EnvironmentVariables environment;
    private final TimeSource time;

    /**
     * @param local the sentry of this process; null if it has none
     * @param keys the key pairs for requests to a remote sentry
     */
    public RoleIdentityFactory(
            @Nullable LocalSentry local,
            KeyPairs keys,
            ProcessReadiness readiness,
            ProcessExit exit,
            EnvironmentVariables environment,
            TimeSource time) {
        this.local = local;
        this.keys = keys;
        this.readiness = readiness;
        this.exit = exit;
        this.environment = environment;
        this.time = time;
    }

    /**
     * Creates the identity of a role, which is not started yet.
     *
     * @param appId the role's app id, such as {@code dapr-operator}
     * @param scope the log scope of the fatal line if sentry rejects the request
     * @param remote the remote sentry; may complete late
     */
    public RoleIdentity create(String appId, String scope, Mono<SentryEndpoint> remote) {
        return create(appId, scope, remote, true);
    }

    /**
     * Creates the identity of a role that may run outside of Kubernetes.
     *
     * @param isKubernetes whether the token for a remote sentry is one of Kubernetes
     * @see #create(String, String, Mono)
     */
    public RoleIdentity create(String appId, String scope, Mono<SentryEndpoint> remote, boolean isKubernetes) {
        return new RoleIdentity(appId, scope, local, remote, keys, readiness, exit, environment, isKubernetes, time);
    }
}
