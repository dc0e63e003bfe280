package dev.inlay.testkit.internal.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.internal.network.identity.TrustAnchors;
import dev.inlay.internal.network.peer.PeerCredentials;
import dev.inlay.internal.network.peer.PeerServer;
import dev.inlay.internal.network.peer.PeerTransport;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.peer.PeerAddress;
import dev.inlay.peer.PeerException;
import dev.inlay.time.TimeSource;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;
import reactor.netty.resources.LoopResources;

/** If TLS between two instances fails, the error and both logs name the other side, the certificate and the reason. */
class TlsFailureTests {

    private static final SpiffeId SHOP = new SpiffeId("public", "default", "shop");
    private static final SpiffeId STOCK = new SpiffeId("public", "default", "stock");
    private static final AppIdentity CALLEE = new AppIdentity("stock", "");
    private static final int BODY = 1 << 20;

    private final TimeSource time = TimeSource.system();
    private final TestAuthority oldAuthority =
            TestAuthority.create("public", time.now().minusSeconds(60));
    private final TestAuthority newAuthority =
            TestAuthority.create("public", time.now().minusSeconds(60));
    private final LoopResources loops = LoopResources.create("test", 2, true);
    private final ListAppender<ILoggingEvent> log = new ListAppender<>();

    @BeforeEach
    void addAppender() {
        log.start();
        logger().addAppender(log);
    }

    @AfterEach
    void close() {
        logger().detachAppender(log);
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(2)).block();
    }

    private static Logger logger() {
        return (Logger) LoggerFactory.getLogger("dev.inlay.internal.network.peer");
    }

    private List<String> lines(String side) {
        return log.list.stream()
                .map(ILoggingEvent::getFormattedMessage)
                .filter(line -> line.contains(side))
                .toList();
    }

    private PeerCredentials credentials(TestAuthority issuer, SpiffeId id, TrustAnchors trusted) {
        return PeerCredentials.mutualTls(
                new IdentityTls(new TestWorkload(issuer.issue(id), trusted), time), "public", "default");
    }

    private void call(PeerCredentials caller, PeerCredentials callee, int times, String reason) {
        PeerServer server = new PeerServer(
                CALLEE,
                new InetSocketAddress("127.0.0.1", 0),
                () -> null,
                loops,
                callee,
                BODY,
                AccessControl.none(),
                Telemetry.none(),
                time,
                null);
        PeerTransport transport = new PeerTransport(loops, caller, BODY, JsonCodec.standard(), time);
        try {
            PeerAddress address = new PeerAddress(
                    "127.0.0.1", Objects.requireNonNull(server.start().block()));
            for (int i = 0; i < times; i++) {
                assertThatThrownBy(() -> transport
                                .call(address, CALLEE, new InvokeRequest("stock", "GET", "orders"))
                                .block(Duration.ofSeconds(20)))
                        .isInstanceOf(PeerException.class)
                        .hasMessageContaining(address + " of stock: the other side " + reason);
                transport.drop(address, CALLEE);
            }
        } finally {
            transport.close();
            server.stop(Duration.ZERO).block();
        }
    }

    @Test
    void anUntrustedServerIsReportedToTheCallerAndLoggedOnceOnBothSides() {
        call(
                credentials(newAuthority, SHOP, newAuthority.anchors()),
                credentials(oldAuthority, STOCK, newAuthority.anchors()),
                3,
                "is not trusted here: the certificate of " + STOCK + " is signed by none of the 1 trusted roots");

        assertThat(lines("'stock' at 127.0.0.1:")).hasSize(1);
        await().untilAsserted(() -> assertThat(lines("the client at 127.0.0.1"))
                .singleElement()
                .asString()
                .contains("does not accept the certificate of this program", "TLS alert"));
    }

    @Test
    void anUntrustedClientIsReportedToTheCallerAndLoggedOnBothSides() {
        call(
                credentials(oldAuthority, SHOP, newAuthority.anchors()),
                credentials(newAuthority, STOCK, newAuthority.anchors()),
                1,
                "does not accept the certificate of this program, '" + SHOP + "', valid until ");

        assertThat(lines("'stock' at 127.0.0.1:")).hasSize(1);
        await().untilAsserted(() -> assertThat(lines("the client at 127.0.0.1"))
                .singleElement()
                .asString()
                .contains("is not trusted here: the certificate of " + SHOP
                        + " is signed by none of the 1 trusted roots"));
    }

    @Test
    void aServerWithoutTlsIsReportedToTheCaller() {
        call(
                credentials(newAuthority, SHOP, newAuthority.anchors()),
                PeerCredentials.plaintext(),
                1,
                "does not use TLS (expected: mutual TLS on both sides, or on none)");
    }
}
