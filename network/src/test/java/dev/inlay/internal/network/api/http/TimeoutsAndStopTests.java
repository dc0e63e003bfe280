package dev.inlay.internal.network.api.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.inlay.internal.endpoint.ApiServerFixture;
import dev.inlay.message.InvokeResponse;
import dev.inlay.time.TimeSource;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Sinks;
import reactor.test.scheduler.VirtualTimeScheduler;

class TimeoutsAndStopTests {

    private static final Duration GRACE = Duration.ofSeconds(30);

    private final VirtualTimeScheduler time = VirtualTimeScheduler.create();
    private final ApiServerFixture api = new ApiServerFixture();
    private final AtomicBoolean called = new AtomicBoolean();
    private final Sinks.One<InvokeResponse> response = Sinks.one();

    @AfterEach
    void stop() {
        api.close();
    }

    private HttpApiServer start() {
        api.application = request -> response.asMono().doOnSubscribe(any -> called.set(true));
        return api.start(ApiServerFixture.options(), builder -> builder.time(TimeSource.of(time)));
    }

    private Socket calling() throws IOException {
        Socket socket = api.connect();
        ApiServerFixture.write(socket, "GET /v1.0/invoke/x/method/slow HTTP/1.1\r\nHost: x\r\n\r\n");
        await().atMost(ApiServerFixture.LIMIT).untilTrue(called);
        return socket;
    }

    @Test
    void stopping_waits_for_active_calls_and_rejects_new_ones() throws Exception {
        HttpApiServer server = start();
        InetSocketAddress address = api.address();
        try (Socket socket = calling()) {
            CompletableFuture<Void> stopped = server.stop(GRACE).toFuture();
            await().atMost(ApiServerFixture.LIMIT).until(() -> isRefused(address));
            assertThat(stopped).isNotDone();
            response.tryEmitValue(ApiServerFixture.text("late")).orThrow();
            assertThat(ApiServerFixture.readUntil(socket, "late")).containsIgnoringCase("connection: close");
            stopped.get();
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void stopping_cancels_calls_after_the_grace_period() throws Exception {
        HttpApiServer server = start();
        try (Socket socket = calling()) {
            CompletableFuture<Void> stopped = server.stop(GRACE).toFuture();
            await().atMost(ApiServerFixture.LIMIT).until(() -> {
                time.advanceTimeBy(GRACE);
                return stopped.isDone();
            });
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    @Test
    void stopping_an_idle_server_closes_its_connections_immediately() throws Exception {
        HttpApiServer server = start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(socket, "GET /v1.0/healthz HTTP/1.1\r\nHost: x\r\n\r\n");
            ApiServerFixture.readUntil(socket, "\r\n\r\n");
            server.stop(GRACE).block(ApiServerFixture.LIMIT);
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
            server.stop(GRACE).block(ApiServerFixture.LIMIT);
        }
    }

    private static boolean isRefused(InetSocketAddress address) throws IOException {
        try (Socket socket = new Socket()) {
            socket.connect(address);
            return false;
        } catch (ConnectException e) {
            return true;
        }
    }

    @Test
    void an_incomplete_header_times_out() throws IOException {
        start();
        try (Socket nothing = api.connect();
                Socket half = api.connect()) {
            ApiServerFixture.write(half, "GET /v1.0/healthz HTTP/1.1\r\nHost: x\r\nX-Slow: ");
            awaitClosing(nothing);
            awaitClosing(half);
        }
    }

    @Test
    void an_incomplete_header_of_a_second_request_times_out() throws IOException {
        start();
        try (Socket socket = api.connect()) {
            ApiServerFixture.write(socket, "GET /v1.0/healthz HTTP/1.1\r\nHost: x\r\n\r\n");
            ApiServerFixture.readUntil(socket, "\r\n\r\n");
            ApiServerFixture.write(socket, "GET /v1.0/hea");
            awaitClosing(socket);
        }
    }

    @Test
    void idle_connections_and_slow_calls_do_not_time_out() throws IOException {
        start();
        try (Socket socket = calling()) {
            time.advanceTimeBy(Duration.ofHours(1));
            response.tryEmitValue(ApiServerFixture.text("late")).orThrow();
            ApiServerFixture.readUntil(socket, "late");
            time.advanceTimeBy(Duration.ofHours(1));
            ApiServerFixture.write(socket, "GET /v1.0/healthz HTTP/1.1\r\nHost: x\r\n\r\n");
            ApiServerFixture.readUntil(socket, "204");
        }
    }

    /** Advances the time repeatedly, because the server may not have accepted the connection yet. */
    private void awaitClosing(Socket socket) {
        CompletableFuture<Integer> end = CompletableFuture.supplyAsync(() -> {
            try {
                return socket.getInputStream().read();
            } catch (IOException e) {
                return Assertions.fail("not closed", e);
            }
        });
        await().atMost(ApiServerFixture.LIMIT).until(() -> {
            time.advanceTimeBy(Duration.ofSeconds(11));
            return end.isDone();
        });
        assertThat(end.join()).isEqualTo(-1);
    }
}
