package dev.inlay.internal.network.invoke;

import static dev.inlay.internal.network.invoke.InvokeFixture.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.inlay.internal.access.AccessControl;
import dev.inlay.internal.network.app.HttpAppChannel;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.message.MessageHeaders;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Mono;
import reactor.netty.DisposableServer;
import reactor.netty.http.server.HttpServer;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;

/** Random calls reach an HTTP server as they were sent, and so do its responses, through one runtime and through two. */
class InvocationPropertyTests {

    private static final List<String> VERBS = List.of("GET", "HEAD", "POST", "PUT", "PATCH", "DELETE", "OPTIONS");
    private static final List<String> PATHS = List.of("a", "a/b.c", "a%20b", "a%2Fb", "Z%C3%BCrich", "50%25", "a;b=c");
    private static final List<String> QUERIES = List.of("", "a", "a=1&a=2", "a=%26+b", "a=Z%C3%BCrich", "a=/?&&");
    private static final List<String> VALUES = List.of("1", "a, b", "\"a b\"", "a=b; c", "%41");
    private static final List<Integer> SIZES = List.of(0, 0, 1, 1000, 65_536, 65_537, 150_000);

    private final Random random = new Random(1);

    @Test
    void aCallAndItsResponseArriveAsTheyWereSent() {
        DisposableServer server = HttpServer.create()
                .host("127.0.0.1")
                .port(0)
                .handle(InvocationPropertyTests::echo)
                .bindNow(LIMIT);
        HttpAppChannel channel = new HttpAppChannel(() -> URI.create("http://127.0.0.1:" + server.port()));
        try (InvokeFixture fixture = new InvokeFixture()) {
            fixture.own = channel;
            fixture.serve("callee", AccessControl.none(), channel);
            InvokeClient client = fixture.client();
            for (int i = 0; i < 120; i++) {
                checkRandomCall(client, i % 2 == 0 ? "self" : "callee");
            }
        } finally {
            channel.close().block(LIMIT);
            server.disposeNow(LIMIT);
        }
    }

    private void checkRandomCall(InvokeClient client, String appId) {
        String verb = any(VERBS);
        boolean isHead = verb.equals("HEAD");
        byte[] bytes = new byte[any(SIZES)];
        random.nextBytes(bytes);
        boolean isChunked = verb.startsWith("P") && random.nextInt(3) == 0;
        List<String> values = List.of(any(VALUES), any(VALUES));
        MessageHeaders headers = MessageHeaders.builder()
                .add("x-value", values.get(0))
                .add("x-value", values.get(1))
                .build();
        MessageBody whole = MessageBody.of(bytes);
        MessageBody body = isChunked ? MessageBody.stream(whole.stream()) : whole;
        InvokeRequest request = new InvokeRequest(appId, verb, any(PATHS), any(QUERIES), headers, body);
        String sent = describe(verb, request.pathAndQuery(), isChunked ? "null" : "" + bytes.length, bytes);

        InvokeResponse response =
                Objects.requireNonNull(client.exchange(request).block(LIMIT));

        String call = appId + ": " + sent;
        assertThat(response.headers().first("x-received")).as(call).isEqualTo(sent);
        assertThat(response.headers().all("x-value")).as(call).isEqualTo(values);
        assertThat(response.body().length()).as(call).isEqualTo(bytes.length);
        assertThat(response.body().toBytes(1 << 20).block(LIMIT)).as(call).isEqualTo(isHead ? new byte[0] : bytes);
    }

    private static Mono<Void> echo(HttpServerRequest in, HttpServerResponse out) {
        return in.receive()
                .aggregate()
                .asByteArray()
                .defaultIfEmpty(new byte[0])
                .flatMap(bytes -> {
                    String length = String.valueOf(in.requestHeaders().get("content-length"));
                    out.responseHeaders()
                            .add("x-received", describe(in.method().name(), in.uri(), length, bytes))
                            .add("x-value", in.requestHeaders().getAll("x-value"))
                            .setInt("content-length", bytes.length);
                    return out.sendByteArray(Mono.just(bytes)).then();
                });
    }

    private static String describe(String verb, String uri, String length, byte[] body) {
        return verb + " " + uri + ", length " + length + ", hash " + Arrays.hashCode(body);
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
