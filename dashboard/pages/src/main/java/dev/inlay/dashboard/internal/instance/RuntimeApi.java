package dev.inlay.dashboard.internal.instance;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.instance.RuntimeTransport.Request;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/**
 * Calls the HTTP API of runtimes, which is Dapr's. Requests fail with {@link RuntimeApiException} if the
 * answer is an error, and with a {@link SocketTimeoutException} if there is none in time. Thread-safe.
 */
public final class RuntimeApi {

    private static final Duration TIMEOUT = Duration.ofSeconds(2);

    private static final int FIRST_ERROR = 400;

    private final RuntimeTransport transport;
    private final ObjectMapper json = new ObjectMapper();

    /**
     * The answer to a request.
     *
     * @param etag the version of a value; null if there is none
     */
    public record Answer(int status, byte[] body, @Nullable String etag) {

        boolean isError() {
            return status >= FIRST_ERROR;
        }

        public String text() {
            return new String(body, StandardCharsets.UTF_8);
        }
    }

    public RuntimeApi(RuntimeTransport transport) {
        this.transport = transport;
    }

    /** See {@link RuntimeTransport#isSingleApplication}. */
    public boolean isSingleApplication() {
        return transport.isSingleApplication();
    }

    /** What the runtime says about itself. */
    public Mono<InstanceMetadata> metadata(Instance instance) {
        return get(instance, instance.httpPort(), "/v1.0/metadata")
                .flatMap(this::successful)
                .map(answer -> {
                    try {
                        return json.readValue(answer.body(), InstanceMetadata.class);
                    } catch (IOException e) {
                        throw new IllegalStateException("the metadata is invalid: " + e.getMessage(), e);
                    }
                });
    }

    /** Whether the runtime is ready. Fails if it does not answer. */
    public Mono<Boolean> isReady(Instance instance) {
        return get(instance, instance.httpPort(), "/v1.0/healthz").map(answer -> !answer.isError());
    }

    /** The metrics, in Prometheus's text format. */
    public Mono<String> metrics(Instance instance) {
        return isSingleApplication()
                ? Mono.empty()
                : get(instance, instance.metricsPort(), "/metrics")
                        .flatMap(this::successful)
                        .map(Answer::text);
    }

    /** Fails also if the port is invalid. */
    private Mono<Answer> get(Instance instance, int port, String path) {
        return Mono.defer(() -> exchange(new Request(
                HttpVerb.GET, new InetSocketAddress(instance.host(), port), path, Map.of(), null, TIMEOUT)));
    }

    private Mono<Answer> successful(Answer answer) {
        return answer.isError() ? Mono.error(RuntimeApiException.of(answer, json)) : Mono.just(answer);
    }

    /**
     * Sends a request.
     *
     * @param path the path and the query, encoded
     * @param body null for none
     */
    public Mono<Answer> send(
            HttpVerb method,
            InetSocketAddress address,
            String path,
            Map<String, String> headers,
            byte @Nullable [] body) {
        return send(method, address, path, headers, body, TIMEOUT);
    }

    /** Sends a request that may take longer than others. */
    public Mono<Answer> send(
            HttpVerb method,
            InetSocketAddress address,
            String path,
            Map<String, String> headers,
            byte @Nullable [] body,
            Duration timeout) {
        return exchange(new Request(method, address, path, headers, body, timeout))
                .flatMap(this::successful);
    }

    /** Sends a request, and returns the answer even if it is an error. */
    public Mono<Answer> exchange(Request request) {
        return transport.exchange(request);
    }
}
