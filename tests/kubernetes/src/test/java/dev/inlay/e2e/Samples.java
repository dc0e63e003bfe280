package dev.inlay.e2e;

import java.nio.file.Path;
import java.util.Map;

/**
 * Two applications with sidecars: those of Dapr's sample hello-kubernetes, or without SAMPLES_DIR order-service and
 * client-service under the same names.
 */
final class Samples {

    private Samples() {}

    /** Returns the manifest of nodeapp, which stores orders. */
    static String receiver() {
        return TestSettings.samples()
                .map(folder -> manifest(folder, "node.yaml"))
                .orElseGet(() -> TestApplications.orderServiceWithSidecar("nodeapp", "node", ""));
    }

    /** Returns what nodeapp logs when it listens. */
    static String receiverStarted() {
        return TestSettings.samples().isPresent() ? "Node App listening on port 3000!" : "started on port 3000";
    }

    /** Returns the manifest of pythonapp, which sends an order every second. */
    static String sender() {
        return TestSettings.samples()
                .map(folder -> manifest(folder, "python.yaml"))
                .orElseGet(() -> TestApplications.manifest("client-service-with-sidecar.yaml", Map.of()));
    }

    /** Returns a manifest of hello-kubernetes that does not pull images which are already on the node. */
    private static String manifest(Path samples, String name) {
        return Cluster.read(samples.resolve("hello-kubernetes/deploy").resolve(name))
                .replace("imagePullPolicy: Always", "imagePullPolicy: IfNotPresent")
                .replaceAll(
                        "(?m)^( +)(image: ghcr.io/dapr/samples/hello-k8s-python:latest)$",
                        "$1$2\n$1imagePullPolicy: IfNotPresent");
    }
}
