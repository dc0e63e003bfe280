package dev.inlay.controlplane;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.awaitility.Awaitility.await;

import dev.inlay.component.AppIdentity;
import dev.inlay.controlplane.placement.HostConnection;
import dev.inlay.controlplane.process.EnvironmentVariables;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.Pem;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.IdentityRequest;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.KeyPairs;
import dev.inlay.internal.network.identity.PeerMatchers;
import dev.inlay.internal.network.identity.RenewingIdentity;
import dev.inlay.internal.network.identity.SentryClient;
import dev.inlay.internal.network.identity.SentryTokens;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.internal.network.operator.ControlPlaneOptions;
import dev.inlay.internal.network.operator.ControlPlaneSettings;
import dev.inlay.protocol.placement.v1.Host;
import dev.inlay.protocol.placement.v1.PlacementGrpc;
import dev.inlay.protocol.placement.v1.PlacementOrder;
import dev.inlay.testkit.internal.controlplane.FakeApiServer;
import dev.inlay.testkit.process.FreePorts;
import dev.inlay.time.TimeSource;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All roles in one process, against a mock API server. */
@SuppressWarnings("NullAway.Init")
class SingleProcessTests {

    private static final int OK = 200;
    private static final String COMPONENTS = """
            {"apiVersion":"dapr.io/v1alpha1","kind":"ComponentList","metadata":{"resourceVersion":"1"},"items":[
            {"apiVersion":"dapr.io/v1alpha1","kind":"Component","metadata":{"name":"orders","namespace":"default"},
            "spec":{"type":"state.in-memory","version":"v1","metadata":[]}}]}""";

    @TempDir
    Path folder;

    private final FakeApiServer cluster = new FakeApiServer();
    private final int sentry = FreePorts.find();
    private final int operator = FreePorts.find();
    private final int injector = FreePorts.find();
    private final int placement = FreePorts.find();
    private RunningControlPlane program;

    @BeforeEach
    void start() throws IOException {
        cluster.put(
                "apis/dapr.io/v1alpha1/namespaces/default/configurations/daprsystem",
                FakeApiServer.configuration("no-such-host:443"));
        cluster.put("apis/dapr.io/v1alpha1/components", COMPONENTS);
        program = new RunningControlPlane(
                cluster,
                folder,
                List.of(
                        "--role=sentry,operator,injector,placement",
                        "--mode=kubernetes",
                        "--trust-domain=cluster.local",
                        "--sentry-listen-address=127.0.0.1",
                        "--sentry-port=" + sentry,
                        "--operator-listen-address=127.0.0.1",
                        "--operator-port=" + operator,
                        "--webhook-server-listen-address=127.0.0.1",
                        "--webhook-server-port=" + FreePorts.find(),
                        "--injector-listen-address=127.0.0.1",
                        "--injector-port=" + injector,
                        "--placement-listen-address=127.0.0.1",
                        "--placement-port=" + placement,
                        "--tls-enabled"));
        program.awaitHealth(OK);
    }

    @AfterEach
    void stop() {
        program.shutDown();
        cluster.close();
    }

    @Test
    void anApplicationGetsItsCertificateFromSentryAndItsComponentsFromTheOperator() throws IOException {
        Path token =
                Files.writeString(folder.resolve("token"), cluster.pod("orders-1", "dapr.io/app-id", "order-service"));
        ControlPlaneOptions options = new ControlPlaneOptions(
                true,
                true,
                "127.0.0.1:" + operator,
                "127.0.0.1:" + sentry,
                "default",
                "cluster.local",
                anchors(),
                null,
                true,
                List.of());
        dev.inlay.internal.network.operator.ControlPlaneClient application =
                new dev.inlay.internal.network.operator.ControlPlaneClient(
                        options,
                        new AppIdentity("order-service", "default"),
                        name -> name.equals("DAPR_SENTRY_TOKEN_FILE") ? token.toString() : null,
                        TimeSource.system());
        try {
            ControlPlaneSettings membership = Objects.requireNonNull(application
                    .connect(new dev.inlay.internal.health.Readiness())
                    .block(RunningControlPlane.LIMIT));
            Manifests manifests = Objects.requireNonNull(membership.manifests());
            assertThat(manifests.resources())
                    .singleElement()
                    .satisfies(component -> assertThat(component.name()).isEqualTo("orders"));
        } finally {
            application.close();
        }
    }

    @Test
    void theInjectorsCertificateIsValidForItsServiceNameAndTheRoots() throws IOException, GeneralSecurityException {
        String name = "dapr-sidecar-injector.default.svc";
        KeyStore roots = KeyStore.getInstance("PKCS12");
        roots.load(null, null);
        roots.setCertificateEntry("root", Pem.certificates(anchors()).get(0));
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(roots);
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, trust.getTrustManagers(), null);

        try (Socket plain = new Socket(InetAddress.getLoopbackAddress(), injector);
                SSLSocket socket = (SSLSocket) tls.getSocketFactory().createSocket(plain, name, injector, true)) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);

            assertThatNoException().isThrownBy(socket::startHandshake);
        }
    }

    @Test
    void placementPlacesTheActorsOfAnApplicationWithACertificate() throws IOException {
        Path token =
                Files.writeString(folder.resolve("token"), cluster.pod("orders-1", "dapr.io/app-id", "order-service"));
        EnvironmentVariables environment = name -> "DAPR_SENTRY_TOKEN_FILE".equals(name) ? token.toString() : null;
        TimeSource time = TimeSource.system();
        RenewingIdentity identity = Objects.requireNonNull(RenewingIdentity.start(
                        "127.0.0.1:" + sentry,
                        SentryClient.sentryId("cluster.local", "default"),
                        TrustAnchors.of(anchors(), "the cluster"),
                        new IdentityRequest(
                                "order-service", "default", "", KeyPairs.of(KeyAlgorithm.ED25519), List.of()),
                        new SentryTokens(environment, true),
                        environment,
                        time)
                .block(RunningControlPlane.LIMIT));
        SpiffeId server = new SpiffeId("cluster.local", "default", "dapr-placement");
        ManagedChannel channel = NettyChannelBuilder.forAddress(
                        "127.0.0.1", placement, new IdentityTls(identity, time).client(PeerMatchers.exactly(server)))
                .build();
        try {
            await().atMost(RunningControlPlane.LIMIT)
                    .untilAsserted(() -> assertThat(
                                    connect(channel, "order-service").next().getOperation())
                            .isEqualTo("lock"));
            assertThat(connect(channel, "client-service").end().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);
        } finally {
            channel.shutdownNow();
            identity.dispose();
        }
    }

    private static HostConnection<Host, PlacementOrder> connect(ManagedChannel channel, String appId) {
        return new HostConnection<Host, PlacementOrder>(PlacementGrpc.newStub(channel)::reportDaprStatus)
                .send(Host.newBuilder()
                        .setName("10.0.0.1:50002")
                        .setId(appId)
                        .setNamespace("default")
                        .addEntities("Customer")
                        .build());
    }

    private String anchors() {
        Config access = Config.fromKubeconfig(folder.resolve("kubeconfig").toFile());
        try (KubernetesClient client =
                new KubernetesClientBuilder().withConfig(access).build()) {
            return Objects.requireNonNull(client.configMaps()
                    .inNamespace("default")
                    .withName("dapr-trust-bundle")
                    .get()
                    .getData()
                    .get("ca.crt"));
        }
    }
}
