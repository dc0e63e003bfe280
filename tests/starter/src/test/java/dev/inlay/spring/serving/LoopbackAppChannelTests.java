package dev.inlay.spring.serving;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.inlay.error.InlayException;
import dev.inlay.internal.app.AppConfiguration;
import dev.inlay.internal.app.ConfigurationRequest;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.internal.serving.ApplicationWebServer;
import dev.inlay.spring.internal.serving.LoopbackAppChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.reactivestreams.Publisher;
import reactor.core.Disposable;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerResponse;

/** The init endpoints are requested with another client than all other paths, which must make no difference. */
class LoopbackAppChannelTests {

    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final InvokeRequest SUBSCRIBE = new InvokeRequest(
            "shop",
            "GET",
            "dapr/subscribe",
            "",
            MessageHeaders.builder()
                    .add("content-type", "application/json")
                    .add("dapr-app-id", "shop")
                    .build(),
            MessageBody.empty());

    private final List<String> requests = new CopyOnWriteArrayList<>();
    private volatile Function<HttpServerResponse, Publisher<Void>> responder = HttpServerResponse::sendNotFound;
    private final DisposableServer server = HttpServer.create()
            .host("127.0.0.1")
            .handle((request, response) -> {
                requests.add(request.uri() + " " + request.requestHeaders().get("dapr-app-id") + " "
                        + request.requestHeaders().get("accept"));
                return responder.apply(response);
            })
            .bindNow();
    private final LoopbackAppChannel channel = new LoopbackAppChannel(new ApplicationWebServer() {
        {
            started(false, null, server.port());
        }
    });

    @AfterEach
    void stop() {
        server.disposeNow(Duration.ofMinutes(1));
    }

    private InvokeResponse send(InvokeRequest request) {
        return Objects.requireNonNull(channel.invoke(request).block(TIMEOUT));
    }

    private static Publisher<Void> text(HttpServerResponse response, String body) {
        return response.sendString(Mono.just(body), StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 302, 401, 404, 500})
    void passesOnTheFirstResponseOfAnInitEndpoint(int status) {
        responder = response -> text(
                response.status(status)
                        .header("content-type", "text/html")
                        .header("location", "/login")
                        .header("www-authenticate", "Basic realm=\"shop\""),
                "page");

        InvokeResponse response = send(SUBSCRIBE);

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.headers().first("content-type")).isEqualTo("text/html");
        assertThat(response.body().toBytes(100).block(TIMEOUT))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("page");
        assertThat(requests).containsExactly("/dapr/subscribe shop */*");
    }

    @Test
    void readsAConfigurationUpToItsLimit() {
        String document = "{\"entities\":[\"Cart\"]}";
        String largest = document + " ".repeat((1 << 20) - document.length());

        responder = response -> text(response, largest);
        assertThat(ConfigurationRequest.send(channel, "shop").block(TIMEOUT)).isNotEqualTo(AppConfiguration.EMPTY);
        responder = response -> text(response, largest + " ");
        assertThat(ConfigurationRequest.send(channel, "shop").block(TIMEOUT)).isEqualTo(AppConfiguration.EMPTY);
    }

    @Test
    void aCallerOfAnInitEndpointGetsAllHeaders() {
        responder = response -> response.header("etag", "1").send();

        InvokeResponse response = send(SUBSCRIBE.withHeader("dapr-caller-app-id", "client"));

        response.body().release();
        assertThat(response.headers().first("etag")).isEqualTo("1");
    }

    @Test
    void reportsAnInitEndpointThatDoesNotRespond() {
        responder = response -> response.withConnection(
                        connection -> connection.channel().close())
                .neverComplete();

        assertThatExceptionOfType(InlayException.class)
                .isThrownBy(() -> send(SUBSCRIBE))
                .withMessageContaining("did not respond to GET /dapr/subscribe");
    }

    @Test
    void closesTheConnectionOfACancelledInitRequest() {
        CompletableFuture<Boolean> received = new CompletableFuture<>();
        CompletableFuture<Boolean> closed = new CompletableFuture<>();
        responder = response -> {
            response.withConnection(connection -> connection.onDispose(() -> closed.complete(true)));
            received.complete(true);
            return Mono.never();
        };
        Disposable call = channel.invoke(SUBSCRIBE).subscribe();
        assertThat(received).succeedsWithin(TIMEOUT);

        call.dispose();

        assertThat(closed).succeedsWithin(TIMEOUT);
    }
}
