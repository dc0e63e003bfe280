package dev.inlay.controlplane.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.identity.KeyAlgorithm;
import dev.inlay.internal.identity.SpiffeId;
import dev.inlay.internal.identity.Svid;
import dev.inlay.internal.network.identity.IdentityTls;
import dev.inlay.testkit.internal.identity.TestAuthority;
import dev.inlay.testkit.internal.identity.TestWorkload;
import dev.inlay.time.TimeSource;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.ByteBufFlux;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;

/**
 * The webhook server with concurrent, large and invalid requests. The handler responds with the length of the request.
 */
class WebhookServerTests {

    private static final int MAX = 1024 * 1024;
    private static final Duration LIMIT = Duration.ofSeconds(10);
    private static final TestAuthority AUTHORITY =
            TestAuthority.create("cluster.local", TimeSource.system().now());

    private final LoopResources loops = LoopResources.create("webhook-test", 1, 1, true);
    private final ConnectionProvider connections = ConnectionProvider.create("webhook-test", 50);
    private final CountDownLatch released = new CountDownLatch(1);
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger maxRunning = new AtomicInteger();
    private volatile boolean keepAlive = true;
    private final WebhookServer server = new WebhookServer(
            "the webhook",
            new InetSocketAddress("127.0.0.1", 0),
            loops,
            WebhookServerTests::tls,
            "hook",
            MAX,
            () -> keepAlive,
            this::handle,
            "test");

    @AfterEach
    void stop() {
        released.countDown();
        server.stop().block(LIMIT);
        connections.dispose();
        loops.dispose();
    }

    private byte[] handle(byte[] request) {
        maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
        try {
            if (request[0] == 'w') {
                released.await();
            }
            return String.valueOf(request.length).getBytes(StandardCharsets.UTF_8);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        } finally {
            running.decrementAndGet();
        }
    }

    @Test
    void pendingRequestsAreFinishedBeforeTheServerStops() {
        server.start().block(LIMIT);
        CompletableFuture<String> response = post("wait");
        await().until(() -> running.get() == 1);

        CompletableFuture<Void> end = server.stop().toFuture();
        await().until(() -> server.port() == 0);
        assertThat(end).isNotDone();
        released.countDown();

        assertThat(response).succeedsWithin(LIMIT).isEqualTo("200 keep-alive 4");
        assertThat(end).succeedsWithin(LIMIT);
    }

    @Test
    void largeRequestsAreHandledOneAfterTheOtherAndDoNotDelaySmallOnes() {
        server.start().block(LIMIT);
        List<CompletableFuture<String>> large = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            large.add(post("w".repeat(MAX)));
        }
        await().until(() -> running.get() == 1);

        assertThat(post("hello")).succeedsWithin(LIMIT).isEqualTo("200 keep-alive 5");

        released.countDown();
        assertThat(large)
                .allSatisfy(handle -> assertThat(handle).succeedsWithin(LIMIT).isEqualTo("200 keep-alive " + MAX));
        assertThat(maxRunning).as("a large request and the small one").hasValue(2);
    }

    @Test
    void aRequestThatIsTooLargeIsRejected() {
        server.start().block(LIMIT);

        assertThat(post("x".repeat(MAX + 1)))
                .succeedsWithin(LIMIT)
                .asString()
                .startsWith("413")
                .contains("larger than " + MAX + " bytes");
    }

    @Test
    void withoutKeepAliveConnectionsAreClosedAfterTheResponse() {
        server.start().block(LIMIT);
        keepAlive = false;

        assertThat(post("hello")).succeedsWithin(LIMIT).isEqualTo("200 close 5");
    }

    private CompletableFuture<String> post(String request) {
        return HttpClient.create(connections)
                .secure(spec -> spec.sslContext(trust()))
                .headers(headers ->
                        headers.set("Content-Type", "application/json").set("Content-Length", request.length()))
                .post()
                .uri("https://127.0.0.1:" + server.port() + "/hook")
                .send(ByteBufFlux.fromString(Mono.just(request)))
                .responseSingle((response, body) -> body.asString()
                        .map(text -> response.status().code() + " "
                                + response.responseHeaders().get("Connection", "keep-alive") + " " + text))
                .toFuture();
    }

    private static SslContext tls() {
        Svid svid = AUTHORITY.issue(
                new SpiffeId("cluster.local", "dapr-system", "webhook"),
                KeyAlgorithm.ECDSA,
                Duration.ofHours(1),
                "127.0.0.1");
        return new IdentityTls(new TestWorkload(svid, AUTHORITY.anchors()), TimeSource.system()).httpsServer();
    }

    private static SslContext trust() {
        try {
            return SslContextBuilder.forClient().trustManager(AUTHORITY.root()).build();
        } catch (SSLException e) {
            throw new IllegalStateException(e);
        }
    }
}
