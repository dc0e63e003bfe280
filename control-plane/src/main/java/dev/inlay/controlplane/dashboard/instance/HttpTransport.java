package dev.inlay.controlplane.dashboard.instance;

import dev.inlay.dashboard.internal.instance.RuntimeApi.Answer;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.message.MessageTooLargeException;
import dev.inlay.time.TimeSource;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.net.SocketTimeoutException;
import java.time.Duration;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.netty.resources.LoopResources;

/** Calls the API port of each runtime. Thread-safe. */
public final class HttpTransport implements RuntimeTransport {

    /** Any program can listen on the port of an application that has ended, and send without end. */
    private static final int MAX_ANSWER = 8 << 20;

    /** Says that the request is not to be traced: there are many, and they are not the applications' own. */
    private static final String NOT_TRACED = "00-" + "1".repeat(32) + "-" + "1".repeat(16) + "-00";

    /** Pods come and go, and each address has a pool. */
    private static final ConnectionProvider CONNECTIONS = ConnectionProvider.builder("inlay-dashboard")
            .disposeInactivePoolsInBackground(Duration.ofMinutes(1), Duration.ofMinutes(1))
            .build();

    private final HttpClient http;
    private final TimeSource time;

    /** @param token for runtimes that require one; empty for none */
    public HttpTransport(LoopResources loops, TimeSource time, String token) {
        this.time = time;
        HttpClient client =
                HttpClient.create(CONNECTIONS).runOn(loops).headers(headers -> headers.set("traceparent", NOT_TRACED));
        this.http = token.isEmpty() ? client : client.headers(headers -> headers.set("dapr-api-token", token));
    }

    @Override
    public boolean isSingleApplication() {
        return false;
    }

    @Override
    public Mono<Answer> exchange(Request request) {
        return exchange(http.remoteAddress(request::address), request);
    }

    /** For a request whose path is a complete URL. */
    Mono<Answer> exchangeWithUrl(Request request) {
        return exchange(http, request);
    }

    private Mono<Answer> exchange(HttpClient client, Request request) {
        byte[] body = request.body();
        Duration timeout = request.timeout();
        return client.headers(all -> request.headers().forEach(all::set))
                .request(HttpMethod.valueOf(request.method().name()))
                .uri(request.path())
                .send(body == null ? Mono.empty() : Mono.fromSupplier(() -> Unpooled.wrappedBuffer(body)))
                .response((response, content) -> ResponseBodies.read(content, MAX_ANSWER)
                        .onErrorMap(
                                MessageTooLargeException.class,
                                error -> new IllegalStateException(
                                        "the answer has more than " + (MAX_ANSWER >> 20) + " MiB"))
                        .map(bytes -> new Answer(
                                response.status().code(),
                                bytes,
                                response.responseHeaders().get("ETag"))))
                .single()
                .timeout(
                        timeout,
                        Mono.error(() -> new SocketTimeoutException("Nothing has answered on port "
                                + request.address().getPort() + " within " + timeout.toSeconds() + " s.")),
                        time.scheduler());
    }
}
