package dev.inlay.internal.network.app;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.netty.http.client.HttpClient;
import reactor.netty.resources.ConnectionProvider;

/**
 * An HTTP client with a pool of connections. Returns redirects to the caller. Created when it is used first, because loading
 * its classes takes a twentieth of the start of an application. Thread-safe.
 */
public final class DeferredHttpClient {

    private final String name;
    private final int maxConnections;
    private final UnaryOperator<HttpClient> settings;
    private volatile @Nullable Pool pool;

    private record Pool(ConnectionProvider connections, HttpClient client) {}

    /**
     * Creates a client.
     *
     * @param name the name of the pool, for its threads and metrics
     * @param settings adds settings when the client is created
     */
    public DeferredHttpClient(String name, UnaryOperator<HttpClient> settings) {
        this(name, PoolLimits.MAX_CONNECTIONS, settings);
    }

    DeferredHttpClient(String name, int maxConnections, UnaryOperator<HttpClient> settings) {
        this.name = name;
        this.maxConnections = maxConnections;
        this.settings = settings;
    }

    public HttpClient get() {
        Pool existing = pool;
        return existing == null ? create() : existing.client();
    }

    private synchronized HttpClient create() {
        Pool created = pool;
        if (created == null) {
            ConnectionProvider connections = ConnectionProvider.builder(name)
                    .maxConnections(maxConnections)
                    .pendingAcquireMaxCount(-1)
                    .maxIdleTime(PoolLimits.MAX_IDLE_COSTLY)
                    .lifo()
                    .build();
            HttpClient client = InterimResponseFilter.addTo(HttpClient.create(connections))
                    .followRedirect(false)
                    .httpResponseDecoder(decoder ->
                            decoder.maxHeaderSize(PoolLimits.MAX_HEADER_BYTES).allowDuplicateContentLengths(true));
            created = new Pool(connections, settings.apply(client));
            pool = created;
        }
        return created.client();
    }

    /** Closes the connections after the calls in progress. */
    public Mono<Void> close() {
        return Mono.defer(() -> {
            Pool created = pool;
            return created == null ? Mono.empty() : created.connections().disposeLater();
        });
    }
}
