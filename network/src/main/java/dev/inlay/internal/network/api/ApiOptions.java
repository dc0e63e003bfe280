package dev.inlay.internal.network.api;

import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The options of the API. Immutable; start from {@link #defaults()}.
 *
 * @param listenAddresses the addresses of all ports except the public one
 * @param httpPort the port of the HTTP API; 0 for any free port
 * @param grpcPort the port of the gRPC API; 0 for any free port
 * @param publicPort the port that serves only health and metadata; null for none
 * @param publicListenAddress the address of the public port; empty for all
 * @param unixDomainSocketFolder the folder for Unix domain sockets, which are used instead of ports; null for ports
 * @param apiToken the token that callers must send in {@code dapr-api-token}; null for none
 * @param allowedOrigins the origins that browsers may call from, separated by commas; {@code *} for all; empty to
 *     disable CORS; {@code none} in the list rejects the requests of all other pages, unless a token is required
 * @param maxBodySize the maximum size of a body, in bytes
 * @param readBufferSize the maximum size of a request's headers, in bytes
 * @param logCalls whether API calls are logged
 * @param ingressAddresses further addresses of the HTTP port, which serve only the methods of this application, health
 *     and metadata; empty for none
 */
public record ApiOptions(
        List<String> listenAddresses,
        int httpPort,
        int grpcPort,
        @Nullable Integer publicPort,
        String publicListenAddress,
        @Nullable Path unixDomainSocketFolder,
        @Nullable String apiToken,
        String allowedOrigins,
        int maxBodySize,
        int readBufferSize,
        boolean logCalls,
        List<String> ingressAddresses) {

    /** Options without ingress addresses. */
    public ApiOptions(
            List<String> listenAddresses,
            int httpPort,
            int grpcPort,
            @Nullable Integer publicPort,
            String publicListenAddress,
            @Nullable Path unixDomainSocketFolder,
            @Nullable String apiToken,
            String allowedOrigins,
            int maxBodySize,
            int readBufferSize,
            boolean logCalls) {
        this(
                listenAddresses,
                httpPort,
                grpcPort,
                publicPort,
                publicListenAddress,
                unixDomainSocketFolder,
                apiToken,
                allowedOrigins,
                maxBodySize,
                readBufferSize,
                logCalls,
                List.of());
    }

    /** Dapr's ports and limits. */
    public static ApiOptions defaults() {
        return new ApiOptions(List.of("127.0.0.1"), 3500, 50001, null, "", null, null, "", 4 << 20, 4 << 10, false);
    }
}
