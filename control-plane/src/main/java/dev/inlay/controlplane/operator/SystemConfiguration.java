package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.flag.Role;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.controlplane.process.RoleStartException;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import org.jspecify.annotations.Nullable;

/**
 * The settings that the operator reads from the control plane's Configuration at its start.
 *
 * @param sentryAddress host and port of sentry
 * @param trustDomain the trust domain of the control plane
 */
record SystemConfiguration(String sentryAddress, String trustDomain) {

    private static final String DEFAULT_TRUST_DOMAIN = "cluster.local";

    /**
     * Reads the Configuration. Blocks.
     *
     * @throws RoleStartException if it does not exist
     */
    static SystemConfiguration read(KubernetesClient client, String namespace, String name) {
        String what = "the Configuration '" + name + "' of namespace '" + namespace + "'";
        GenericKubernetesResource configuration;
        try {
            configuration = client.genericKubernetesResources(ServedKind.CONFIGURATION.context())
                    .inNamespace(namespace)
                    .withName(name)
                    .get();
        } catch (KubernetesClientException e) {
            throw new RoleStartException(
                    Role.OPERATOR.scope(),
                    "unable to load " + what + " from Kubernetes: " + KubernetesClients.reason(e),
                    e);
        }
        if (configuration == null) {
            throw new RoleStartException(
                    Role.OPERATOR.scope(),
                    "unable to load " + what
                            + ": it does not exist (expected: the object that the chart creates, or --config"
                            + " with the name of another)");
        }
        return new SystemConfiguration(
                text(configuration.get("spec", "mtls", "sentryAddress"), "dapr-sentry." + namespace + ".svc:443"),
                text(configuration.get("spec", "mtls", "controlPlaneTrustDomain"), DEFAULT_TRUST_DOMAIN));
    }

    private static String text(@Nullable Object value, String defaultValue) {
        return value instanceof String text && !text.isEmpty() ? text : defaultValue;
    }
}
