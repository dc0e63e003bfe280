package dev.inlay.internal.network.peer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.message.InvokeRequest;
import dev.inlay.peer.PeerAddress;
import dev.inlay.peer.PeerException;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.netty.DisposableServer;
import reactor.netty.http.HttpResources;
import reactor.netty.tcp.TcpServer;

class RemoteActorsTests {

    private static final Duration LIMIT = Duration.ofSeconds(30);

    /** With gRPC's back-off, this many attempts take about five minutes. */
    private static final int CONNECTIONS = 12;

    @Test
    void callsOfAHostThatHasBeenUnreachableDoNotWaitForABackoff() {
        AtomicInteger connections = new AtomicInteger();
        DisposableServer closing = TcpServer.create()
                .host("127.0.0.1")
                .doOnConnection(connection -> {
                    connections.incrementAndGet();
                    connection.dispose();
                })
                .bindNow(LIMIT);
        PeerTransport transport = new PeerTransport(
                HttpResources.get(), PeerCredentials.plaintext(), 1 << 20, JsonCodec.standard(), TimeSource.system());
        RemoteActors actors = new RemoteActors(new AppIdentity("shop", ""), transport, JsonCodec.standard(), 1 << 20);
        PeerAddress host = new PeerAddress("127.0.0.1", closing.port());
        try {
            await().atMost(LIMIT).pollInterval(Duration.ofMillis(5)).until(() -> {
                assertThatThrownBy(() -> actors.invoke(host, "shop", "Cart", "42", new InvokeRequest("", "PUT", "add"))
                                .block(LIMIT))
                        .isInstanceOf(PeerException.class);
                return connections.get() >= CONNECTIONS;
            });
        } finally {
            transport.close();
            closing.disposeNow(LIMIT);
        }
    }
}
