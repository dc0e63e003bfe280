package dev.inlay.azure.internal;

import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.FluxUtil;
import dev.inlay.internal.network.http.ResponseBodies;
import dev.inlay.internal.time.ApplicationCode;
import dev.inlay.time.TimeSource;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import reactor.adapter.JdkFlowAdapter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Sends the SDK's requests with the HTTP client of the JDK. The SDK's default client is tied to one version of Netty and brings native
 * libraries, and its adapter for the JDK logs a warning for each request with a body.
 */
public final class AzureHttp implements HttpClient {

    /** The JDK's timeout includes the upload, which gets as long as it takes at this rate. */
    private static final int SLOWEST_BYTES_PER_SECOND = 64 * 1024;

    /** The JDK sets these, and refuses a request that has them. */
    private static final Set<String> OWN_HEADERS = Set.of("connection", "content-length", "expect", "host", "upgrade");

    /** One for the process, so that all components share its connections. Its threads are daemons. */
    private static final AzureHttp SHARED = new AzureHttp(Duration.ofSeconds(60));

    private final java.net.http.HttpClient jdk = java.net.http.HttpClient.newBuilder()
            .version(java.net.http.HttpClient.Version.HTTP_1_1)
            .connectTimeout(Duration.ofSeconds(10))
            .build();

    private final Duration silence;

    /** @param silence how long the service may send nothing */
    public AzureHttp(Duration silence) {
        this.silence = silence;
    }

    public static HttpClient client() {
        return SHARED;
    }

    /** Reads every body to its end, within the memory budget, so that no caller can leave a connection occupied. */
    @Override
    public Mono<HttpResponse> send(HttpRequest request) {
        BinaryData body = request.getBodyAsBinaryData();
        Mono<HttpResponse> answer = (body == null
                        ? Mono.just(new byte[0])
                        : FluxUtil.collectBytesInByteBufferStream(body.toFluxByteBuffer()))
                .flatMap(bytes -> Mono.fromFuture(jdk.sendAsync(translate(request, bytes), BodyHandlers.ofPublisher())))
                .flatMap(response -> {
                    HttpHeaders headers =
                            new HttpHeaders().setAll(response.headers().map());
                    Flux<ByteBuffer> parts = JdkFlowAdapter.flowPublisherToFlux(response.body())
                            .timeout(silence, TimeSource.system().scheduler())
                            .concatMapIterable(Function.identity(), 4);
                    return ResponseBodies.read(parts, Integer.MAX_VALUE)
                            .map(bytes -> new WholeResponse(request, response.statusCode(), headers, bytes));
                });
        // The SDK decodes on a thread of the JDK's client, where a missing class would leave the caller waiting.
        return ApplicationCode.deliver(answer);
    }

    private java.net.http.HttpRequest translate(HttpRequest request, byte[] body) {
        java.net.http.HttpRequest.Builder builder = java.net.http.HttpRequest.newBuilder(
                        URI.create(request.getUrl().toString()))
                .timeout(silence.plusSeconds(body.length / SLOWEST_BYTES_PER_SECOND))
                .method(request.getHttpMethod().name(), BodyPublishers.ofByteArray(body));
        request.getHeaders().stream()
                .filter(header -> !OWN_HEADERS.contains(header.getName().toLowerCase(Locale.ROOT)))
                .forEach(header -> builder.header(header.getName(), header.getValue()));
        return builder.build();
    }
}
