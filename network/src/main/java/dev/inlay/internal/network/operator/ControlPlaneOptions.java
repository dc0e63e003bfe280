package dev.inlay.internal.network.operator;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How an instance connects to its control plane.
 *
 * @param kubernetes whether it runs in a cluster and gets its manifests from the operator; otherwise it only gets its
 *     identity from sentry
 * @param mtls whether connections between instances use mutual TLS; connections to the control plane always do
 * @param operatorAddress host and port of the operator; empty outside a cluster
 * @param sentryAddress host and port of sentry
 * @param namespace the namespace of the control plane
 * @param trustDomain the trust domain of the control plane
 * @param trustAnchors its trusted root certificates, PEM
 * @param configuration the name of the application's Configuration; null if it has none
 * @param builtInSecretStore whether components can refer to secrets of the cluster without a secret store component
 * @param jwtAudiences the audiences of the JWTs that sentry issues; empty for none
 */
public record ControlPlaneOptions(
        boolean kubernetes,
        boolean mtls,
        String operatorAddress,
        String sentryAddress,
        String namespace,
        String trustDomain,
        String trustAnchors,
        @Nullable String configuration,
        boolean builtInSecretStore,
        List<String> jwtAudiences) {

    public ControlPlaneOptions {
        jwtAudiences = List.copyOf(jwtAudiences);
    }
}
