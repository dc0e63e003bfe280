package dev.inlay.internal.network.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.codec.JsonCodec;
import dev.inlay.component.AppIdentity;
import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.peer.HostAddress;
import dev.inlay.internal.peer.NameResolution;
import dev.inlay.internal.telemetry.Telemetry;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.peer.PeerAddress;
import dev.inlay.time.TimeSource;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.resources.LoopResources;
import reactor.test.scheduler.VirtualTimeScheduler;

/** Callers have cached an address that another application has taken over. */
class MovedApplicationTests {

    private static final Duration LIMIT = Duration.ofSeconds(20);
    private static final AppIdentity CALLER = new AppIdentity("caller", "");
    private static final AppIdentity CALLEE = new AppIdentity("callee", "");

    private final LoopResources loops = LoopResources.create("test", 1, true);
    private final VirtualTimeScheduler clock = VirtualTimeScheduler.create();
    private final PeerTransport transport =
            new PeerTransport(loops, PeerCredentials.plaintext(), 1 << 20, JsonCodec.standard(), TimeSource.of(clock));
    private final Queue<String> calls = new ConcurrentLinkedQueue<>();
    private final Deque<PeerServer> servers = new ArrayDeque<>();

    @AfterEach
    void close() {
        transport.close();
        servers.forEach(server -> server.stop(Duration.ZERO).block(LIMIT));
        loops.disposeLater(Duration.ZERO, Duration.ofSeconds(5)).block(LIMIT);
    }

    private PeerAddress serve(AppIdentity app) {
        PeerServer server = new PeerServer(
                app,
                new InetSocketAddress("127.0.0.1", 0),
                () -> request -> {
                    calls.add(app.appId());
                    return Mono.just(new InvokeResponse(200, MessageHeaders.empty(), MessageBody.empty()));
                },
                loops,
                PeerCredentials.plaintext(),
                1 << 20,
                AccessControl.none(),
                Telemetry.none(),
                TimeSource.system(),
                null);
        servers.push(server);
        return new PeerAddress(
                "127.0.0.1", Objects.requireNonNull(server.start().block(LIMIT)));
    }

    @Test
    void theOtherApplicationIsNotCalledAndTheCallIsRepeatedAtTheNewAddress() {
        Deque<PeerAddress> found = new ArrayDeque<>(List.of(serve(new AppIdentity("other", "")), serve(CALLEE)));
        NameResolution resolution = new NameResolution(
                KnownInstances.of(Map.of("callee", () -> List.of(found.removeFirst()))),
                TimeSource.of(clock),
                count -> 0);
        RemoteApps apps = new RemoteApps(
                CALLER, new HostAddress("127.0.0.1", "here"), transport, resolution, TimeSource.of(clock));

        CompletableFuture<InvokeResponse> response = apps.callWithRetries(
                        CALLEE, new InvokeRequest("callee", "POST", "orders"))
                .toFuture();

        await().atMost(LIMIT).pollInterval(Duration.ofMillis(5)).until(() -> {
            clock.advanceTimeBy(Duration.ofMillis(500));
            return response.isDone();
        });
        assertThat(response).isCompletedWithValueMatching(result -> result.status() == 200);
        assertThat(calls).containsExactly("callee");
    }
}
