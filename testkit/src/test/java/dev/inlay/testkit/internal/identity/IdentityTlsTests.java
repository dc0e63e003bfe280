package dev.inlay.testkit.internal.identity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.inlay.component.AppIdentity;
import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.PeerMatchers;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.time.TimeSource;
import io.grpc.InsecureChannelCredentials;
import io.grpc.InsecureServerCredentials;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.Http11SslContextSpec;
import reactor.netty.http.client.HttpClient;
import reactor.netty.http.server.HttpServer;

class IdentityTlsTests {

    private static final SpiffeId SHOP = new SpiffeId("public", "default", "shop");
    private static final SpiffeId STOCK = new SpiffeId("public", "default", "stock");

    private final TimeSource time = TimeSource.system();
    private final Instant from = time.now().minusSeconds(60);
    private final TestAuthority authority = TestAuthority.create("public", from);
    private final TestWorkload shop = new TestWorkload(authority.issue(SHOP), authority.anchors());
    private final TestWorkload stock = new TestWorkload(authority.issue(STOCK), authority.anchors());
    private final IdentityTls shopTls = new IdentityTls(shop, time);
    private final HealthPort port = new HealthPort();

    @AfterEach
    void close() {
        port.close();
    }

    @Test
    void eachSideSeesTheIdentityOfTheOther() {
        port.open(new IdentityTls(stock, time).server(PeerMatchers.any()));

        assertThat(port.callWith(shopTls.client(PeerMatchers.exactly(STOCK)))).isEqualTo(SHOP);
    }

    @Test
    void theExtensionWithTheImagesOfAPodThatDaprsSentryAddsIsTolerated() throws Exception {
        TestWorkload server = new TestWorkload(withImages(authority.issue(STOCK)), authority.anchors());
        TestWorkload client = new TestWorkload(withImages(authority.issue(SHOP)), authority.anchors());
        port.open(new IdentityTls(server, time).server(PeerMatchers.any()));

        assertThat(port.callWith(new IdentityTls(client, time).client(PeerMatchers.exactly(STOCK))))
                .isEqualTo(SHOP);
    }

    private Svid withImages(Svid plain) throws Exception {
        byte[] images = "[{\"role\": \"app\", \"containerName\": \"app\", \"image\": \"shop:1\"}]".getBytes(UTF_8);
        X509CertificateHolder signed = new X509v3CertificateBuilder(
                        new JcaX509CertificateHolder(plain.chain().get(0)))
                .addExtension(new ASN1ObjectIdentifier("1.3.6.1.4.1.57683.100.1"), false, new DEROctetString(images))
                .build(new JcaContentSignerBuilder("Ed25519").build(authority.issuerKey()));
        return new Svid(
                plain.id(),
                plain.key(),
                List.of(new JcaX509CertificateConverter().getCertificate(signed), authority.issuer()));
    }

    @ParameterizedTest
    @EnumSource(KeyAlgorithm.class)
    void keysAndAuthoritiesOfEveryAlgorithmWork(KeyAlgorithm algorithm) {
        TestAuthority other = TestAuthority.create("public", algorithm, from);
        TestWorkload server = new TestWorkload(other.issue(STOCK, algorithm, Duration.ofDays(1)), other.anchors());
        TestWorkload client = new TestWorkload(other.issue(SHOP, algorithm, Duration.ofDays(1)), other.anchors());
        port.open(new IdentityTls(server, time).server(PeerMatchers.any()));

        assertThat(port.callWith(new IdentityTls(client, time).client(PeerMatchers.app("default", "stock"))))
                .isEqualTo(SHOP);
    }

    @Test
    void withoutTlsBetweenApplicationsTheControlPlaneStillGetsACertificate() {
        SpiffeId placement = new SpiffeId("public", "dapr-system", "dapr-placement");
        TestWorkload service = new TestWorkload(authority.issue(placement), authority.anchors());
        port.open(new IdentityTls(service, time).server(PeerMatchers.any()));
        PeerCredentials credentials = PeerCredentials.mutualTlsForServices(shopTls, "public", "dapr-system");

        assertThat(port.callWith(credentials.forService("dapr-placement"))).isEqualTo(SHOP);
        assertThat(credentials.forClient(new AppIdentity("stock", ""))).isInstanceOf(InsecureChannelCredentials.class);
        assertThat(credentials.forServer()).isInstanceOf(InsecureServerCredentials.class);
    }

    @Test
    void aServerWithAnotherIdentityIsRejected() {
        port.open(new IdentityTls(stock, time).server(PeerMatchers.any()));
        SpiffeId expected = new SpiffeId("public", "default", "payments");

        assertThatThrownBy(() -> port.callWith(shopTls.client(PeerMatchers.exactly(expected))))
                .rootCause()
                .hasMessage("'" + STOCK + "' is not an accepted identity for this connection (expected: '" + expected
                        + "')");
    }

    @Test
    void aClientWithAnotherIdentityIsRejected() {
        port.open(new IdentityTls(stock, time).server(PeerMatchers.app("other", "shop")));

        assertThatThrownBy(() -> port.callWith(shopTls.client(PeerMatchers.exactly(STOCK))))
                .hasMessageContaining("UNAVAILABLE");
    }

    @Test
    void aClientWithoutACertificateIsRejectedUnlessClientAuthIsDisabled() {
        port.open(new IdentityTls(stock, time).server(PeerMatchers.any()));
        assertThatThrownBy(() -> port.callWith(
                        IdentityTls.anonymousClient(authority.anchors(), PeerMatchers.exactly(STOCK), time)))
                .hasMessageContaining("UNAVAILABLE");
        port.close();

        port.open(new IdentityTls(stock, time).serverWithoutClientAuth());
        assertThat(port.callWith(IdentityTls.anonymousClient(authority.anchors(), PeerMatchers.exactly(STOCK), time)))
                .isNull();
    }

    @Test
    void aCertificateOfAnUntrustedAuthorityIsRejected() {
        TestAuthority stranger = TestAuthority.create("public", from);
        port.open(new IdentityTls(new TestWorkload(stranger.issue(STOCK), authority.anchors()), time)
                .serverWithoutClientAuth());

        assertThatThrownBy(() -> port.callWith(shopTls.client(PeerMatchers.any())))
                .hasStackTraceContaining("the certificate of " + STOCK + " is signed by none of the 1 trusted roots");
    }

    @Test
    void anExpiredCertificateIsRejectedWithItsExpiry() {
        port.open(new IdentityTls(
                        new TestWorkload(
                                authority.issue(STOCK, KeyAlgorithm.ED25519, Duration.ofSeconds(30)),
                                authority.anchors()),
                        time)
                .serverWithoutClientAuth());

        assertThatThrownBy(() -> port.callWith(shopTls.client(PeerMatchers.any())))
                .hasStackTraceContaining("the certificate of " + STOCK + " has expired at ");
    }

    @Test
    void theCertificateOfAnAuthorityIsRejected() {
        TestWorkload issuer = new TestWorkload(
                new Svid(STOCK, authority.issuerKey(), List.of(authority.issuer())), authority.anchors());
        port.open(new IdentityTls(issuer, time).serverWithoutClientAuth());

        assertThatThrownBy(() -> port.callWith(shopTls.client(PeerMatchers.any())))
                .hasStackTraceContaining("is one of an authority (expected: one of a program)");
    }

    @Test
    void renewedCertificatesAndTrustAnchorsApplyToNewConnections() {
        TestAuthority next = TestAuthority.create("public", from);
        port.open(new IdentityTls(stock, time).server(PeerMatchers.any()));
        assertThat(port.callWith(shopTls.client(PeerMatchers.exactly(STOCK)))).isEqualTo(SHOP);

        stock.trust(next.anchors());
        assertThatThrownBy(() -> port.callWith(shopTls.client(PeerMatchers.exactly(STOCK))))
                .hasMessageContaining("UNAVAILABLE");

        shop.renew(next.issue(SHOP));
        assertThat(port.callWith(shopTls.client(PeerMatchers.exactly(STOCK)))).isEqualTo(SHOP);
    }

    @Test
    void aNewRootThatIsCrossSignedByTheOldOneIsAcceptedByClientsWithTheOldOne() {
        TestAuthority next = TestAuthority.create("public", from);
        Svid plain = next.issue(STOCK);
        stock.renew(
                new Svid(STOCK, plain.key(), List.of(plain.certificate(), next.issuer(), authority.crossSign(next))));
        port.open(new IdentityTls(stock, time).server(PeerMatchers.any()));

        assertThat(port.callWith(shopTls.client(PeerMatchers.exactly(STOCK)))).isEqualTo(SHOP);
        shop.trust(next.anchors());
        assertThat(port.callWith(shopTls.client(PeerMatchers.exactly(STOCK)))).isEqualTo(SHOP);
    }

    @Test
    void anHttpsServerPresentsTheCurrentCertificate() {
        TrustAnchors anchors = authority.anchors();
        TestWorkload webhook =
                new TestWorkload(authority.issue(STOCK, KeyAlgorithm.RSA, Duration.ofDays(1), "127.0.0.1"), anchors);
        DisposableServer server = HttpServer.create()
                .bindAddress(() -> new InetSocketAddress("127.0.0.1", 0))
                .secure(tls -> tls.sslContext(new IdentityTls(webhook, time).httpsServer()))
                .handle((request, reply) -> reply.sendString(Mono.just("here")))
                .bindNow();
        try {
            String response = HttpClient.create()
                    .secure(tls -> tls.sslContext(Http11SslContextSpec.forClient()
                            .configure(context ->
                                    context.trustManager(anchors.certificates().get(0)))))
                    .get()
                    .uri("https://127.0.0.1:" + server.port() + "/")
                    .responseContent()
                    .aggregate()
                    .asString()
                    .block(Duration.ofSeconds(20));
            assertThat(response).isEqualTo("here");
        } finally {
            server.disposeNow(Duration.ofMinutes(1));
        }
    }
}
