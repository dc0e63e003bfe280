package dev.inlay.e2e;

import java.util.HashMap;
import java.util.Map;

/** What several tests install in a namespace of their own. */
final class TestApplications {

    private TestApplications() {}

    /** Creates a namespace with Redis and the state store of the applications, and waits until Redis is ready. */
    static void createNamespaceWithStore(Cluster cluster, String namespace) {
        cluster.createNamespace(namespace);
        cluster.apply(namespace, Cluster.manifest("redis.yaml", Map.of("image", TestSettings.redisImage())));
        cluster.apply(namespace, Cluster.manifest("statestore.yaml", Map.of("host", "redis-master:6379")));
        cluster.awaitReady(namespace, "app", "redis", 1, "1/1");
    }

    /** Installs order-service and client-service. Does not wait for them. */
    static void applyOrderServices(Cluster cluster, String namespace) {
        cluster.apply(namespace, manifest("orders.yaml", Map.of()));
    }

    /**
     * Returns the manifest of an order-service that is called through a sidecar.
     *
     * @param label the value of the label {@code app}, and the name of the container
     * @param annotations more annotations of the pod, in YAML and separated by commas
     */
    static String orderServiceWithSidecar(String appId, String label, String annotations) {
        return manifest(
                "order-service-with-sidecar.yaml", Map.of("id", appId, "label", label, "annotations", annotations));
    }

    /** Returns a manifest that runs images of the samples. */
    static String manifest(String name, Map<String, String> values) {
        Map<String, String> all = new HashMap<>(values);
        all.put("registry", TestSettings.registry());
        all.put("tag", TestSettings.tag());
        all.put("pullPolicy", TestSettings.pullPolicy());
        // The pods live for minutes, in which the optimizing compiler costs more than it saves.
        all.put("jvm", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        return Cluster.manifest(name, all);
    }
}
