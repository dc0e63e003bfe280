package dev.inlay.spring.internal.serving;

import dev.inlay.internal.network.app.HttpAppHeaders;
import dev.inlay.message.InvokeRequest;
import dev.inlay.spring.internal.message.HeaderConverter;
import io.netty.handler.codec.http.cookie.Cookie;
import io.netty.handler.codec.http.cookie.ServerCookieDecoder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.core.io.buffer.DataBuffer;
import org.springframework.core.io.buffer.DefaultDataBufferFactory;
import org.springframework.http.HttpCookie;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;
import org.springframework.http.server.RequestPath;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.CollectionUtils;
import org.springframework.util.LinkedMultiValueMap;
import org.springframework.util.MultiValueMap;
import org.springframework.web.util.UriComponentsBuilder;
import reactor.core.publisher.Flux;

/**
 * Adapts an {@link InvokeRequest} to WebFlux. As with a sidecar, the remote address is the loopback address, and the
 * address of the caller is in the header {@code X-Forwarded-For}.
 *
 * <p>Does not extend Spring's {@code AbstractServerHttpRequest}, because its constructors differ between Spring Framework 6
 * and 7.
 */
final class HandlerRequest implements ServerHttpRequest {

    private static final InetSocketAddress LOOPBACK = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    private static final Set<String> METHODS_WITH_BODY = Set.of("POST", "PUT", "PATCH");

    private final InvokeRequest request;
    private final URI uri;
    private final RequestPath path;
    private final HttpHeaders headers;
    private final Map<String, Object> attributes = new ConcurrentHashMap<>();
    private @Nullable MultiValueMap<String, String> queryParams;
    private @Nullable MultiValueMap<String, HttpCookie> cookies;
    private volatile @Nullable Throwable bodyFailure;

    HandlerRequest(InvokeRequest request, URI uri) {
        this.request = request;
        this.uri = uri;
        this.path = RequestPath.parse(uri, "");
        this.headers = HttpHeaders.readOnlyHttpHeaders(headersOf(request));
    }

    private static HttpHeaders headersOf(InvokeRequest request) {
        HttpHeaders headers = HeaderConverter.toHttpHeaders(HttpAppHeaders.of(request.headers()));
        long length = request.body().length();
        if (length > 0 || (length == 0 && METHODS_WITH_BODY.contains(request.verb()))) {
            headers.setContentLength(length);
        }
        return headers;
    }

    /** Returns the error that interrupted the body; null if there was none. */
    @Nullable Throwable bodyFailure() {
        return bodyFailure;
    }

    @Override
    public Flux<DataBuffer> getBody() {
        return request.body().stream()
                .doOnError(error -> bodyFailure = error)
                .map(DefaultDataBufferFactory.sharedInstance::wrap);
    }

    @Override
    public String getId() {
        return Integer.toHexString(System.identityHashCode(this));
    }

    @Override
    public HttpMethod getMethod() {
        return HttpMethod.valueOf(request.verb());
    }

    @Override
    public URI getURI() {
        return uri;
    }

    @Override
    public RequestPath getPath() {
        return path;
    }

    @Override
    public HttpHeaders getHeaders() {
        return headers;
    }

    @Override
    public Map<String, Object> getAttributes() {
        return attributes;
    }

    @Override
    public MultiValueMap<String, String> getQueryParams() {
        if (queryParams == null) {
            queryParams = parseQuery();
        }
        return queryParams;
    }

    private MultiValueMap<String, String> parseQuery() {
        MultiValueMap<String, String> decoded = new LinkedMultiValueMap<>();
        UriComponentsBuilder.fromUri(uri)
                .build()
                .getQueryParams()
                .forEach((name, values) -> values.forEach(value -> decoded.add(decode(name), decode(value))));
        return CollectionUtils.unmodifiableMultiValueMap(decoded);
    }

    /** @param text null if the parameter has no value */
    @SuppressWarnings("NullAway") // Spring's maps of parameters contain null without saying so
    private static String decode(@Nullable String text) {
        return text == null ? null : URLDecoder.decode(text, StandardCharsets.UTF_8);
    }

    @Override
    public MultiValueMap<String, HttpCookie> getCookies() {
        if (cookies == null) {
            cookies = CollectionUtils.unmodifiableMultiValueMap(parseCookies());
        }
        return cookies;
    }

    private MultiValueMap<String, HttpCookie> parseCookies() {
        MultiValueMap<String, HttpCookie> parsed = new LinkedMultiValueMap<>();
        for (String field : request.headers().all(HttpHeaders.COOKIE)) {
            for (Cookie cookie : ServerCookieDecoder.LAX.decodeAll(field)) {
                parsed.add(cookie.name(), new HttpCookie(cookie.name(), cookie.value()));
            }
        }
        return parsed;
    }

    @Override
    public InetSocketAddress getRemoteAddress() {
        return LOOPBACK;
    }

    @Override
    public InetSocketAddress getLocalAddress() {
        return LOOPBACK;
    }
}
