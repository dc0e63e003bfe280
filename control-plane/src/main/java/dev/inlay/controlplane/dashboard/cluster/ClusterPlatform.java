package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.controlplane.dashboard.viewer.Platform;
import dev.inlay.controlplane.kubernetes.KubernetesClients;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.InetSocketAddress;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The applications of a cluster. */
public final class ClusterPlatform implements Platform {

    private final AppPods pods;
    private final Access access;

    /**
     * @param client may list pods
     * @param systemNamespace that of the control plane
     * @param namespace the only one that is shown; empty for all
     * @param provider to sign in with; null if there is only the login with a token
     */
    public ClusterPlatform(
            KubernetesClient client,
            String systemNamespace,
            String namespace,
            @Nullable OpenIdProvider provider,
            TimeSource time) {
        this.pods = new AppPods(client, namespace);
        this.access = new ClusterAccess(
                pods,
                token -> ClusterReader.of(KubernetesClients.ofUser(client, token), systemNamespace, time),
                provider,
                time);
    }

    @Override
    public void start() {
        pods.start();
    }

    @Override
    public List<Instance> instances() {
        return pods.running().stream().map(AppPod::instance).toList();
    }

    @Override
    public String namespaceOf(InetSocketAddress sender) {
        return pods.namespaceOf(sender);
    }

    @Override
    public String unknownNamespace() {
        return AppPods.UNKNOWN;
    }

    @Override
    public void readLogs() {
        // They are read when somebody looks at them, with that person's rights.
    }

    @Override
    public Access access() {
        return access;
    }

    @Override
    public void close() {
        pods.stop();
    }
}
