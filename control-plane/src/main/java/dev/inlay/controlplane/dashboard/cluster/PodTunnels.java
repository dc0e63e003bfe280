package dev.inlay.controlplane.dashboard.cluster;

import dev.inlay.dashboard.internal.instance.Instance;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Forwards local ports to the APIs of runtimes, which can only be reached from within their pods. Pages that follow an
 * application use the same port again. Blocks. Thread-safe.
 */
final class PodTunnels {

    private static final int API_PORT = 3500;
    private static final String FORWARD = "pods/portforward";

    /** More than these are closed, beginning with the one used least recently. The overview of one namespace uses up to 20. */
    private static final int MAX_OPEN = 60;

    private final KubernetesUser user;

    /** By {@link Instance#key()}. */
    private final Map<String, LocalPortForward> open = new LinkedHashMap<>(16, 0.75f, true);

    PodTunnels(KubernetesUser user) {
        this.user = user;
    }

    /**
     * The address that leads to an instance.
     *
     * @throws IOException if the user has no right to this
     */
    synchronized InetSocketAddress open(Instance instance) throws IOException {
        String namespace = instance.namespace();
        // Which of the two the cluster asks for depends on its version.
        if (!user.may("get", FORWARD, namespace) || !user.may("create", FORWARD, namespace)) {
            throw new IOException("You may not see this in the namespace " + namespace
                    + ". It takes the rights to get and create " + FORWARD + " there.");
        }
        LocalPortForward forward = open.get(instance.key());
        if (forward == null || !forward.isAlive()) {
            forward = user.client()
                    .pods()
                    .inNamespace(namespace)
                    .withName(instance.name())
                    .portForward(API_PORT, InetAddress.getLoopbackAddress(), 0);
            open.put(instance.key(), forward);
            closeBeyond(MAX_OPEN);
        }
        return new InetSocketAddress(InetAddress.getLoopbackAddress(), forward.getLocalPort());
    }

    private void closeBeyond(int limit) throws IOException {
        Iterator<LocalPortForward> leastRecent = open.values().iterator();
        while (open.size() > limit) {
            leastRecent.next().close();
            leastRecent.remove();
        }
    }

    synchronized void close() throws IOException {
        closeBeyond(0);
    }
}
