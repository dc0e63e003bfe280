package dev.inlay.benchmarks.rig;

import dev.inlay.testkit.process.ChildProcess;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;
import reactor.util.retry.Retry;

/** An HTTP client with a persistent connection for each concurrent caller. */
public final class HttpApiClient {

    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(3);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private static final int REPORTED_ATTEMPT = 300;

    private final HttpClient client;

    /** @param port on the loopback interface */
    public HttpApiClient(int port) {
        this.client = HttpClient.create(ConnectionProvider.create("port " + port, Integer.MAX_VALUE))
                .host("127.0.0.1")
                .port(port)
                .headers(headers -> headers.set("content-type", "application/json"));
    }

    public Mono<byte[]> get(String path) {
        return exchange(HttpMethod.GET, path);
    }

    /** @param body the parts of the body */
    public Mono<byte[]> post(String path, byte[]... body) {
        return exchange(HttpMethod.POST, path, body);
    }

    /** Sends a request and returns the body of the response. Fails if the status is not 2xx. */
    public Mono<byte[]> exchange(HttpMethod method, String path, byte[]... body) {
        return client.request(method)
                .uri(path)
                .send(Mono.fromSupplier(() -> Unpooled.wrappedBuffer(body)))
                .responseSingle((response, bytes) -> {
                    int status = response.status().code();
                    return bytes.asByteArray()
                            .defaultIfEmpty(new byte[0])
                            .flatMap(content -> status / 100 == 2
                                    ? Mono.just(content)
                                    : Mono.error(new IllegalStateException(method + " " + path + " returned status "
                                            + status + ": " + new String(content, StandardCharsets.UTF_8))));
                });
    }

    /** Retries a call until it succeeds. Fails if one of the processes exits. */
    public static void awaitSuccess(Supplier<? extends Mono<?>> call, ChildProcess... processes) {
        Mono.defer(() -> call.get().timeout(ATTEMPT_TIMEOUT))
                .retryWhen(Retry.fixedDelay(READY_TIMEOUT.dividedBy(POLL_INTERVAL), POLL_INTERVAL)
                        .doBeforeRetry(attempt -> {
                            Stream.of(processes).forEach(ChildProcess::checkAlive);
                            if (attempt.totalRetries() == REPORTED_ATTEMPT) {
                                LoggerFactory.getLogger(HttpApiClient.class)
                                        .warn(
                                                "a first call still fails: {}",
                                                attempt.failure().toString());
                            }
                        }))
                .block(READY_TIMEOUT.multipliedBy(2));
    }
}
