package dev.inlay.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Installs, upgrades and uninstalls the control plane with the command line interface. */
final class ControlPlane {

    static final String NAMESPACE = "dapr-system";

    /** The names of the deployments, which are also the values of the label {@code app}. */
    static final List<String> DEPLOYMENTS = List.of("dapr-operator", "dapr-sentry", "dapr-sidecar-injector");

    private ControlPlane() {}

    /** Connects to the cluster, and verifies that no control plane is installed. */
    static Cluster connectToEmptyCluster() {
        Cluster cluster = Cluster.connect();
        assertThat(installedResources(cluster))
                .as(
                        "resources of a control plane that is already installed; remove them with ./inlay uninstall -k --all")
                .isEmpty();
        return cluster;
    }

    /** Installs the images under test, and waits until all pods are ready. */
    static Cli.Result install(String... options) {
        List<String> command = new ArrayList<>(List.of(
                "init",
                "-k",
                "--wait",
                "--runtime-version",
                TestSettings.tag(),
                "--image-registry",
                TestSettings.registry()));
        command.addAll(List.of(options));
        return Cli.inlay(command.toArray(String[]::new));
    }

    /** Uninstalls the control plane, and deletes its namespace and those of a test. */
    static void uninstall(Cluster cluster, String... namespaces) {
        // Their pods stop while those of the control plane do.
        Stream.of(namespaces)
                .forEach(name -> cluster.client().namespaces().withName(name).delete());
        Cli.inlay("uninstall", "-k", "--all");
        cluster.deleteNamespace(NAMESPACE);
        Stream.of(namespaces).forEach(cluster::deleteNamespace);
    }

    /**
     * Upgrades the control plane.
     *
     * @param values values of the chart in the form name=value
     */
    static Cli.Result upgrade(String registry, String tag, String... values) {
        List<String> command =
                new ArrayList<>(List.of("upgrade", "-k", "--runtime-version", tag, "--image-registry", registry));
        if (values.length > 0) {
            command.addAll(List.of("--set", String.join(",", values)));
        }
        return Cli.inlay(command.toArray(String[]::new));
    }

    /** Waits until each deployment has the given number of ready pods. */
    static void awaitReady(Cluster cluster, String namespace, int replicas) {
        DEPLOYMENTS.forEach(deployment -> cluster.awaitReady(namespace, "app", deployment, replicas, "1/1"));
    }

    /** Verifies that a command has succeeded. */
    static void hasSucceeded(Cli.Result result) {
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    /** Returns the names of all webhooks and custom resource definitions of a control plane. */
    static List<String> installedResources(Cluster cluster) {
        Stream<String> webhooks =
                cluster.client().admissionRegistration().v1().mutatingWebhookConfigurations().list().getItems().stream()
                        .map(webhook -> webhook.getMetadata().getName())
                        .filter(name -> name.startsWith("dapr-"));
        Stream<String> definitions =
                cluster.client().apiextensions().v1().customResourceDefinitions().list().getItems().stream()
                        .map(definition -> definition.getMetadata().getName())
                        .filter(name -> name.endsWith(".dapr.io"));
        return Stream.concat(webhooks, definitions).toList();
    }
}
