package dev.inlay.testkit.internal.classlist;

import dev.inlay.testkit.internal.controlplane.FakeControlPlane;
import dev.inlay.testkit.internal.daprd.Daprd;
import dev.inlay.testkit.internal.wire.EchoApplication;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Records the classes that the sidecar loads: alone, in Kubernetes mode, and as two instances whose applications keep state and
 * call each other with mutual TLS and tracing. The build runs it on the packaged jar.
 */
public final class SidecarTraining {

    private static final String CALLEE = "orders";
    private static final List<String> STORES = List.of("memory", "file", "redis");

    private static final String STORE = """
            apiVersion: dapr.io/v1alpha1
            kind: Component
            metadata:
              name: %s
            spec:
              type: state.%s
              version: v1
              metadata:
              - name: %s
                value: "%s"
            """;
    private static final String STORE_OF_CLUSTER = """
            {"metadata": {"name": "memory"}, "spec": {"type": "state.in-memory", "version": "v1", "metadata": []}}
            """;
    private static final String CONFIGURATION = """
            apiVersion: dapr.io/v1alpha1
            kind: Configuration
            metadata:
              name: training
            spec:
              tracing:
                samplingRate: "1"
                zipkin:
                  endpointAddress: "http://127.0.0.1:%d/spans"
              nameResolution:
                component: sqlite
                version: v1
                configuration:
                  connectionString: "%s"
            """;

    private final Path folder;
    private final ClassListRecorder recorder;
    private final FakeControlPlane controlPlane;

    private SidecarTraining(Path folder, ClassListRecorder recorder, FakeControlPlane controlPlane) {
        this.folder = folder;
        this.recorder = recorder;
        this.controlPlane = controlPlane;
    }

    /**
     * Runs the training. Its exit code is 0 if every request succeeded.
     *
     * @param arguments the jar of the sidecar, an empty folder to work in, and the file for the list of classes
     */
    public static void main(String[] arguments) throws IOException {
        Path folder = Path.of(arguments[1]).toAbsolutePath();
        ClassListRecorder recorder = new ClassListRecorder(
                Path.of(arguments[0]).toAbsolutePath(),
                folder,
                "-Dio.lettuce.core.jfr=false",
                "--sun-misc-unsafe-memory-access=allow");
        try (FakeControlPlane controlPlane = FakeControlPlane.start()) {
            SidecarTraining training = new SidecarTraining(folder, recorder, controlPlane);
            training.runAlone();
            training.runInKubernetesMode();
            training.runWithRequests();
        }
        recorder.writeTo(Path.of(arguments[2]));
    }

    private Daprd.Builder sidecar(String appId) {
        return Daprd.withAppId(appId).program(recorder.command());
    }

    private Daprd.Builder sidecarWithMutualTls(String appId) {
        Daprd.Builder sidecar = sidecar(appId)
                .flag("--enable-mtls")
                .flag("--sentry-address=" + controlPlane.sentryAddress())
                .flag("--control-plane-namespace=" + FakeControlPlane.NAMESPACE)
                .flag("--control-plane-trust-domain=" + FakeControlPlane.TRUST_DOMAIN);
        controlPlane.environment().forEach(sidecar::environment);
        return sidecar;
    }

    private void runAlone() throws IOException {
        sidecar("alone").start(folder("alone")).close();
    }

    private void runInKubernetesMode() throws IOException {
        controlPlane.put("Component", "memory", STORE_OF_CLUSTER);
        sidecarWithMutualTls("cluster")
                .flag("--mode=kubernetes")
                .flag("--control-plane-address=" + controlPlane.operatorAddress())
                .flag("--disable-builtin-k8s-secret-store")
                .start(folder("cluster"))
                .close();
    }

    private void runWithRequests() throws IOException {
        try (FakeRedis redis = new FakeRedis();
                EchoApplication application = new EchoApplication();
                Daprd callee = withStores(CALLEE, redis, application)
                        .appPort(application.address().getPort())
                        .start(folder(CALLEE));
                Daprd caller =
                        withStores("caller", redis, application).metrics().start(folder("caller"))) {
            new CommonRequests(caller, STORES, callee.appId()).send();
        }
    }

    private Daprd.Builder withStores(String appId, FakeRedis redis, EchoApplication collector) {
        return sidecarWithMutualTls(appId)
                .configuration(CONFIGURATION.formatted(collector.address().getPort(), folder.resolve("names.db")))
                .resource(STORE.formatted("memory", "in-memory", "actorStateStore", "false"))
                .resource(STORE.formatted("file", "sqlite", "connectionString", folder.resolve(appId + ".db")))
                .resource(STORE.formatted("redis", "redis", "redisHost", "127.0.0.1:" + redis.port()));
    }

    private Path folder(String name) throws IOException {
        return Files.createDirectories(folder.resolve(name));
    }
}
