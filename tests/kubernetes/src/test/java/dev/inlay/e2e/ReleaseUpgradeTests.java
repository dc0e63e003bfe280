package dev.inlay.e2e;

import static dev.inlay.e2e.Cluster.eventually;
import static dev.inlay.e2e.Shell.run;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster with the images and charts of the last release is upgraded with the documented commands. */
class ReleaseUpgradeTests {

    private static final String RELEASE =
            run("tail -n 1 tests/releases/releases.txt").substring(0, 8);
    private static final String OLD_TAG = "release-" + RELEASE;
    private static final String SAMPLES = "default";
    private static final String SERVICE = "http://order-service.default:80";
    private static final String CHECKOUT = SERVICE + "/checkouts/waiting";
    private static final String ROOT_CERTIFICATE =
            "kubectl get configmap dapr-trust-bundle -n " + ControlPlane.NAMESPACE + " -o jsonpath='{.data.ca\\.crt}'";

    private static Cluster cluster;

    @BeforeAll
    static void connect() {
        cluster = ControlPlane.connectToEmptyCluster();
    }

    @AfterAll
    static void uninstall() {
        if (cluster != null) {
            Shell.attempt("helm uninstall orders; kubectl delete pvc --all --wait=false");
            ControlPlane.uninstall(cluster, Outsider.NAMESPACE);
            cluster.close();
        }
    }

    @Test
    void certificatesActorsAndAnOpenWorkflowOutlastTheUpgrade(@TempDir Path released) {
        String controlPlane =
                "helm upgrade --install dapr --create-namespace --wait --namespace " + ControlPlane.NAMESPACE;
        String samples = "helm upgrade --install orders --wait --set runtime=sidecar,image.pullPolicy=Never";
        run("git archive " + RELEASE + " k8s | tar -x -C " + released);
        run(controlPlane + " --set global.imagePullPolicy=Never,global.tag=" + OLD_TAG + " "
                + released.resolve("k8s/charts/inlay"));
        run(samples + ",image.tag=" + OLD_TAG + " " + released.resolve("k8s/charts/order-demo"));
        Outsider.start(cluster);
        awaitTotal("0");
        assertThat(order(3)).isEqualTo("3");
        post(CHECKOUT + "?price=5");
        String root = run(ROOT_CERTIFICATE);

        run("kubectl apply --server-side --force-conflicts -f k8s/crds");
        run(controlPlane + " --reset-then-reuse-values --set global.tag=" + TestSettings.tag() + " k8s/charts/inlay");

        // The sidecars of the release work with the new control plane.
        assertThat(run(ROOT_CERTIFICATE)).contains("BEGIN CERTIFICATE").isEqualTo(root);
        awaitTotal("3");
        assertThat(order(4)).isEqualTo("7");

        run(samples + " k8s/charts/order-demo");

        eventually()
                .untilAsserted(() -> assertThat(run("kubectl get pods -A -o jsonpath='{..spec.containers[*].image}'"))
                        .contains("daprd:" + TestSettings.tag())
                        .doesNotContain(OLD_TAG));
        awaitTotal("7");
        post(CHECKOUT + "/approval");
        eventually().untilAsserted(() -> assertThat(Outsider.body(CHECKOUT)).contains("COMPLETED"));
        eventually()
                .untilAsserted(() -> assertThat(cluster.log(cluster.pod(SAMPLES, "client-service"), "client-service"))
                        .contains(" was accepted"));
    }

    private static void awaitTotal(String total) {
        eventually().untilAsserted(() -> assertThat(order(0)).isEqualTo(total));
    }

    private static String order(int price) {
        return post(SERVICE + "/customers/ada/orders?price=" + price);
    }

    private static String post(String url) {
        return Outsider.body("--post-data '' '" + url + "'");
    }
}
