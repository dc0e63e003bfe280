package dev.inlay.internal.network.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.app.AppOptions;
import dev.inlay.internal.network.peer.TestIdentity;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.tcp.TcpServer;
import reactor.netty.tcp.TcpSslContextSpec;
import reactor.test.StepVerifier;
import reactor.test.scheduler.VirtualTimeScheduler;

/** The runtime waits until its application listens on its port. */
class AppPortTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);

    private static AppOptions options(int port, AppOptions.Protocol protocol) {
        return new AppOptions("app", "127.0.0.1", port, protocol, 0, null, null);
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    @Test
    void triesToConnectTenTimesASecondWithoutATimeout() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        AtomicInteger attempts = new AtomicInteger();
        AtomicBoolean open = new AtomicBoolean();
        Mono<Void> connect = Mono.defer(() -> {
            attempts.incrementAndGet();
            return open.get() ? Mono.empty() : Mono.error(new IOException("refused"));
        });
        AtomicBoolean found = new AtomicBoolean();
        new AppPort(options(3000, AppOptions.Protocol.HTTP), connect, TimeSource.of(clock))
                .awaitListening()
                .subscribe(null, null, () -> found.set(true));
        clock.advanceTimeBy(Duration.ofMinutes(1));
        assertThat(attempts).hasValue(601);
        assertThat(found).isFalse();
        open.set(true);
        clock.advanceTimeBy(Duration.ofMillis(100));
        assertThat(found).isTrue();
    }

    @Test
    void anAttemptTimesOutAfterHalfASecond() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        AtomicInteger attempts = new AtomicInteger();
        new AppPort(
                        options(3000, AppOptions.Protocol.HTTP),
                        Mono.defer(() -> {
                            attempts.incrementAndGet();
                            return Mono.never();
                        }),
                        TimeSource.of(clock))
                .awaitListening()
                .subscribe();
        clock.advanceTimeBy(Duration.ofMillis(600));
        assertThat(attempts).hasValue(2);
    }

    @Test
    void anApplicationThatStartsLaterIsDetected() throws IOException {
        int port = freePort();
        AppPort waiting = new AppPort(options(port, AppOptions.Protocol.H2C), TimeSource.system());
        AtomicInteger connections = new AtomicInteger();
        DisposableServer[] server = new DisposableServer[1];
        try {
            StepVerifier.create(waiting.awaitListening())
                    .then(() -> server[0] = TcpServer.create()
                            .host("127.0.0.1")
                            .port(port)
                            .doOnConnection(connection -> connections.incrementAndGet())
                            .bindNow())
                    .expectComplete()
                    .verify(LIMIT);
        } finally {
            if (server[0] != null) {
                server[0].disposeNow(Duration.ofMinutes(1));
            }
        }
    }

    @Test
    void anyCertificateOfTheApplicationIsAccepted() throws Exception {
        TcpSslContextSpec ssl = TcpSslContextSpec.forServer(TestIdentity.ofAnotherHost());
        DisposableServer server = TcpServer.create()
                .host("127.0.0.1")
                .port(0)
                .secure(spec -> spec.sslContext(ssl))
                .bindNow();
        try {
            StepVerifier.create(new AppPort(options(server.port(), AppOptions.Protocol.GRPCS), TimeSource.system())
                            .awaitListening())
                    .expectComplete()
                    .verify(LIMIT);
        } finally {
            server.disposeNow(Duration.ofMinutes(1));
        }
    }

    @Test
    void aPortWithoutTlsIsNotAccepted() {
        VirtualTimeScheduler clock = VirtualTimeScheduler.create();
        AtomicInteger connections = new AtomicInteger();
        DisposableServer server = TcpServer.create()
                .host("127.0.0.1")
                .port(0)
                .doOnConnection(connection -> connections.incrementAndGet())
                .handle((in, out) -> in.receive().take(1).then())
                .bindNow();
        AtomicBoolean found = new AtomicBoolean();
        Disposable waiting = new AppPort(options(server.port(), AppOptions.Protocol.HTTPS), TimeSource.of(clock))
                .awaitListening()
                .subscribe(null, null, () -> found.set(true));
        try {
            for (int attempt = 1; attempt <= 3; attempt++) {
                // An attempt schedules its timeout, and when it has failed, the retry. The clock waits for that, so
                // only the handshake can have failed it.
                int tasks = 2 * attempt;
                await().atMost(LIMIT).until(() -> clock.getScheduledTaskCount() >= tasks);
                clock.advanceTimeBy(Duration.ofMillis(100));
            }
            assertThat(connections).hasValueGreaterThanOrEqualTo(3);
            assertThat(found).isFalse();
        } finally {
            waiting.dispose();
            server.disposeNow(Duration.ofMinutes(1));
        }
    }
}
