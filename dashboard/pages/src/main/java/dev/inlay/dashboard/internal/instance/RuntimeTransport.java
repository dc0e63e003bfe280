package dev.inlay.dashboard.internal.instance;

import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

/** Takes requests to runtimes. Thread-safe. */
public interface RuntimeTransport {

    /** @param path the path and the query, encoded */
    record Request(
            HttpVerb method,
            InetSocketAddress address,
            String path,
            Map<String, String> headers,
            byte @Nullable [] body,
            Duration timeout) {}

    /** The answer, whatever its status is. Fails with a {@link SocketTimeoutException} if there is none in time. */
    Mono<RuntimeApi.Answer> exchange(Request request);

    /**
     * Whether all requests go to the starter of one application, whatever their address is. The starter tells about its cluster and its
     * outbox, but has no metrics for the dashboard, and does not let it change state.
     */
    boolean isSingleApplication();
}
