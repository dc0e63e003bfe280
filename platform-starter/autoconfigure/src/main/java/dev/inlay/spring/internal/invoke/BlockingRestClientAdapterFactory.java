package dev.inlay.spring.internal.invoke;

import dev.inlay.internal.support.CallerErrors;
import dev.inlay.invoke.InvokeClient;
import dev.inlay.message.InvokeRequest;
import dev.inlay.message.InvokeResponse;
import dev.inlay.message.MessageBody;
import dev.inlay.spring.internal.message.HeaderConverter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.AbstractClientHttpRequest;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.support.RestClientAdapter;
import org.springframework.web.service.invoker.HttpExchangeAdapter;
import reactor.core.publisher.Mono;

/**
 * Creates adapters based on {@link RestClient}, for applications without WebFlux. All methods of the interfaces block,
 * so they must not be called on an event loop.
 */
public final class BlockingRestClientAdapterFactory implements ExchangeAdapterFactory {

    private final RestClient.Builder builder;
    private final InvokeClient invoke;
    private final @Nullable Duration timeout;
    private final int maxBodySize;

    /**
     * @param builder the common settings of all clients, such as message converters and interceptors
     * @param invoke sends the requests
     * @param timeout the maximum time to wait for a response; null for no limit
     * @param maxBodySize the maximum size of a response body in bytes
     */
    public BlockingRestClientAdapterFactory(
            RestClient.Builder builder, InvokeClient invoke, @Nullable Duration timeout, int maxBodySize) {
        this.builder = builder;
        this.invoke = invoke;
        this.timeout = timeout;
        this.maxBodySize = maxBodySize;
    }

    @Override
    public HttpExchangeAdapter create(String appId) {
        return RestClientAdapter.create(builder.clone()
                .baseUrl("http://" + appId)
                .requestFactory((uri, method) -> new Request(appId, uri, method))
                .build());
    }

    private final class Request extends AbstractClientHttpRequest {

        private final String appId;
        private final URI uri;
        private final HttpMethod method;
        private final ByteArrayOutputStream body = new ByteArrayOutputStream();

        Request(String appId, URI uri, HttpMethod method) {
            this.appId = appId;
            this.uri = uri;
            this.method = method;
        }

        @Override
        public HttpMethod getMethod() {
            return method;
        }

        @Override
        public URI getURI() {
            return uri;
        }

        @Override
        protected OutputStream getBodyInternal(HttpHeaders headers) {
            return body;
        }

        @Override
        protected ClientHttpResponse executeInternal(HttpHeaders headers) throws IOException {
            InvokeRequest request =
                    InvokeRequests.create(appId, method, uri, headers, MessageBody.of(body.toByteArray()));
            Mono<Response> exchange = invoke.exchange(request)
                    .flatMap(response -> response.body()
                            .toBytes(maxBodySize)
                            .onErrorMap(error -> CallerErrors.explainResponse(error, appId))
                            .defaultIfEmpty(new byte[0])
                            .map(bytes -> new Response(response, bytes)));
            Response response = timeout == null ? exchange.block() : exchange.block(timeout);
            if (response == null) {
                throw new IOException("application " + appId + " returned no response");
            }
            return response;
        }
    }

    private static final class Response implements ClientHttpResponse {

        private final int status;
        private final HttpHeaders headers;
        private final byte[] body;

        Response(InvokeResponse response, byte[] body) {
            this.status = response.status();
            this.body = body;
            this.headers = HeaderConverter.toHttpHeaders(response.headers());
            headers.setContentLength(body.length);
        }

        @Override
        public HttpStatusCode getStatusCode() {
            return HttpStatusCode.valueOf(status);
        }

        @Override
        public String getStatusText() {
            return "";
        }

        @Override
        public HttpHeaders getHeaders() {
            return headers;
        }

        @Override
        public InputStream getBody() {
            return new ByteArrayInputStream(body);
        }

        @Override
        public void close() {
            // The body is in memory.
        }
    }
}
