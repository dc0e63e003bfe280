package dev.inlay.component.openai.internal;

import com.openai.core.RequestOptions;
import com.openai.core.Sleeper;
import com.openai.core.http.Headers;
import com.openai.core.http.HttpClient;
import com.openai.core.http.HttpRequest;
import com.openai.core.http.HttpResponse;
import dev.inlay.internal.network.conversation.Exchange;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Gives the requests of the SDK to {@link ModelService}. It is also the sleeper, because the SDK's own one has a thread. */
final class SdkTransport implements HttpClient, Sleeper {

    /** For the options from which those of each call are copied. */
    static final SdkTransport NONE = new SdkTransport((url, headers, body) -> {
        throw unused();
    });

    private final Exchange exchange;

    SdkTransport(Exchange exchange) {
        this.exchange = exchange;
    }

    @Override
    public CompletableFuture<HttpResponse> executeAsync(HttpRequest request, RequestOptions options) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        Objects.requireNonNull(request.body()).writeTo(body);
        Map<String, List<String>> headers =
                request.headers().names().stream().collect(Collectors.toMap(name -> name, request.headers()::values));
        return exchange.post(request.url(), headers, body.toByteArray())
                .thenApply(bytes -> new Success(new ByteArrayInputStream(bytes)));
    }

    @Override
    public HttpResponse execute(HttpRequest request, RequestOptions options) {
        throw unused();
    }

    @Override
    public void sleep(Duration duration) {
        throw unused();
    }

    @Override
    public CompletableFuture<Void> sleepAsync(Duration duration) {
        throw unused();
    }

    private static UnsupportedOperationException unused() {
        return new UnsupportedOperationException("the SDK is only called asynchronously, and without retries");
    }

    @Override
    public void close() {}

    private record Success(InputStream body) implements HttpResponse {

        @Override
        public int statusCode() {
            return 200;
        }

        @Override
        public Headers headers() {
            return Headers.builder().build();
        }

        @Override
        public void close() {}
    }
}
