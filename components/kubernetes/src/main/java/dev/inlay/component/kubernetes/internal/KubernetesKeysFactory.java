package dev.inlay.component.kubernetes.internal;

import dev.inlay.component.ComponentContext;
import dev.inlay.component.ComponentFactory;
import dev.inlay.component.InvalidComponentException;
import dev.inlay.component.MetadataField;
import dev.inlay.crypto.CryptoProvider;
import java.util.List;
import java.util.Objects;

/** Creates {@code crypto.dapr.kubernetes.secrets}: keys in the Secrets of the cluster in which the process runs. */
public class KubernetesKeysFactory implements ComponentFactory {

    @Override
    public String type() {
        return "crypto.dapr.kubernetes.secrets";
    }

    @Override
    public List<MetadataField> fields() {
        return List.of(MetadataField.string("defaultNamespace"), MetadataField.string("kubeconfigPath"));
    }

    @Override
    public CryptoProvider create(ComponentContext context) {
        if (context.metadata().find("kubeconfigPath") != null) {
            throw new InvalidComponentException("kubeconfigPath is not supported (expected: a pod, whose service"
                    + " account reads the keys; outside of a cluster use crypto.dapr.localstorage)");
        }
        return new KubernetesKeys(
                new KubernetesSecretStore(
                        () -> PodCredentials.inCluster(System::getenv),
                        access -> new KubernetesApiServer(access, context.json(), context.time()),
                        ""),
                Objects.requireNonNullElse(context.metadata().find("defaultNamespace"), ""));
    }

    /** The same by its name in Dapr's list of components. */
    public static final class ShortName extends KubernetesKeysFactory {

        @Override
        public String type() {
            return "crypto.kubernetes.secrets";
        }
    }
}
