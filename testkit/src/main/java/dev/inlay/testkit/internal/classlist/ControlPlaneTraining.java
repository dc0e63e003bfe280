package dev.inlay.testkit.internal.classlist;

import dev.inlay.testkit.internal.controlplane.FakeApiServer;
import dev.inlay.testkit.process.ChildProcess;
import dev.inlay.testkit.process.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Records the classes that the control plane loads: sentry with its files, all roles in one process, and an operator whose sentry
 * is another process; the scheduler; and the dashboard with a page. The build runs it on the packaged jar.
 */
public final class ControlPlaneTraining {

    private static final String CONFIGURATION = """
            apiVersion: dapr.io/v1alpha1
            kind: Configuration
            metadata:
              name: daprsystem
            spec: {}
            """;

    private static final String TOKEN = "training";

    private final Path folder;
    private final ClassListRecorder recorder;
    private final FakeApiServer apiServer;

    private ControlPlaneTraining(Path folder, ClassListRecorder recorder, FakeApiServer apiServer) {
        this.folder = folder;
        this.recorder = recorder;
        this.apiServer = apiServer;
    }

    /**
     * Runs the training. Its exit code is 0 if all roles became ready.
     *
     * @param arguments the jar of the control plane, an empty folder to work in, and the file for the list of classes
     */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[1]).toAbsolutePath();
        ClassListRecorder recorder = new ClassListRecorder(Path.of(arguments[0]).toAbsolutePath(), folder);
        try (FakeApiServer apiServer = new FakeApiServer()) {
            ControlPlaneTraining training = new ControlPlaneTraining(folder, recorder, apiServer);
            training.runSentryWithFiles();
            training.runInCluster();
            training.runWithoutCluster();
        }
        recorder.writeTo(Path.of(arguments[2]));
    }

    private void runSentryWithFiles() throws IOException {
        start(
                        "files",
                        List.of(
                                "--role=sentry",
                                "--port=" + FreePorts.find(),
                                "--listen-address=127.0.0.1",
                                "--issuer-credentials=" + Files.createDirectories(folder.resolve("credentials")),
                                "--config=" + Files.writeString(folder.resolve("configuration.yaml"), CONFIGURATION)))
                .close();
    }

    /** The roles that {@code inlay run} starts. */
    private void runWithoutCluster() throws IOException {
        int port = FreePorts.find();
        List<String> flags = List.of(
                "--role=scheduler,placement,dashboard",
                "--scheduler-port=" + FreePorts.find(),
                "--scheduler-listen-address=127.0.0.1",
                "--etcd-data-dir=" + folder.resolve("jobs"),
                "--placement-port=" + FreePorts.find(),
                "--placement-listen-address=127.0.0.1",
                "--dashboard-port=" + port,
                "--zipkin-port=" + FreePorts.find(),
                "--runs-folder=" + Files.createDirectories(folder.resolve("runs")));
        try (ChildProcess roles = start("local", flags)) {
            HttpRequest overview = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/overview"))
                    .header("Authorization", "Bearer " + TOKEN)
                    .build();
            roles.awaitReady(() -> HttpClient.newHttpClient()
                            .send(overview, HttpResponse.BodyHandlers.discarding())
                            .statusCode()
                    == 200);
        }
    }

    private void runInCluster() throws IOException {
        int sentry = FreePorts.find();
        apiServer.put(
                "apis/dapr.io/v1alpha1/namespaces/default/configurations/daprsystem",
                FakeApiServer.configuration("127.0.0.1:" + sentry));
        Files.writeString(folder.resolve("token"), apiServer.pod("dapr-operator", "dapr.io/control-plane", "operator"));
        String kubeconfig = "--kubeconfig=" + Files.writeString(folder.resolve("kubeconfig"), apiServer.kubeconfig());
        try (ChildProcess all = start("all", allRoles(sentry, kubeconfig));
                ChildProcess operator = start("operator", operator(kubeconfig))) {
            all.checkAlive();
            operator.checkAlive();
        }
    }

    private static List<String> allRoles(int sentry, String kubeconfig) {
        return List.of(
                "--role=sentry,operator,injector,placement",
                "--mode=kubernetes",
                "--trust-domain=cluster.local",
                "--sentry-port=" + sentry,
                "--sentry-listen-address=127.0.0.1",
                "--operator-port=" + FreePorts.find(),
                "--operator-listen-address=127.0.0.1",
                "--webhook-server-port=" + FreePorts.find(),
                "--webhook-server-listen-address=127.0.0.1",
                "--injector-port=" + FreePorts.find(),
                "--injector-listen-address=127.0.0.1",
                "--placement-port=" + FreePorts.find(),
                "--placement-listen-address=127.0.0.1",
                "--tls-enabled",
                kubeconfig);
    }

    private List<String> operator(String kubeconfig) {
        return List.of(
                "--role=operator",
                "--port=" + FreePorts.find(),
                "--listen-address=127.0.0.1",
                "--webhook-server-port=" + FreePorts.find(),
                "--webhook-server-listen-address=127.0.0.1",
                "--trust-anchors-file=" + folder.resolve("none"),
                kubeconfig);
    }

    /** Starts roles and waits until they are ready. */
    private ChildProcess start(String name, List<String> flags) {
        int healthz = FreePorts.find();
        List<String> command = new ArrayList<>(recorder.command());
        command.addAll(flags);
        command.addAll(List.of(
                "--healthz-port=" + healthz,
                "--healthz-listen-address=127.0.0.1",
                "--metrics-port=" + FreePorts.find(),
                "--metrics-listen-address=127.0.0.1"));
        Map<String, String> environment = Map.of(
                "NAMESPACE", "default",
                "INLAY_DASHBOARD_TOKEN", TOKEN,
                "SIDECAR_IMAGE", "daprd",
                "DAPR_UNSAFE_SKIP_CONTAINER_UID_GID_CHECK", "true",
                "DAPR_SENTRY_TOKEN_FILE", folder.resolve("token").toString());
        ChildProcess program = ChildProcess.start(command, environment, folder.resolve(name + ".log"));
        program.awaitHealthy(healthz);
        return program;
    }
}
