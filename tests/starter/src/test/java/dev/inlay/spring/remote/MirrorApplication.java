package dev.inlay.spring.remote;

import jakarta.servlet.Filter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.core.io.buffer.DataBufferUtils;
import org.springframework.http.client.ReactorResourceFactory;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.WebFilter;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Responds to a request that has {@code x-status} with that status, the request's body, and headers that say what has arrived. With
 * {@code x-chunked} the response announces no length.
 */
@SpringBootConfiguration(proxyBeanMethods = false)
@EnableAutoConfiguration
class MirrorApplication {

    /** Not the global resources, because closing one application would stop the event loops of the other. */
    @Bean
    ReactorResourceFactory reactorResources() {
        ReactorResourceFactory resources = new ReactorResourceFactory();
        resources.setUseGlobalResources(false);
        return resources;
    }

    @Bean
    WebFilter reactiveMirror() {
        return (exchange, chain) -> exchange.getRequest().getHeaders().getFirst("x-status") == null
                ? chain.filter(exchange)
                : DataBufferUtils.join(exchange.getRequest().getBody())
                        .map(buffer -> {
                            byte[] body = new byte[buffer.readableByteCount()];
                            DataBufferUtils.release(buffer.read(body));
                            return body;
                        })
                        .defaultIfEmpty(new byte[0])
                        .flatMap(body -> respond(exchange.getRequest(), body, exchange.getResponse()));
    }

    private static Mono<Void> respond(ServerHttpRequest request, byte[] body, ServerHttpResponse response) {
        String target = request.getURI().getRawPath() + " " + request.getURI().getRawQuery();
        response.setRawStatusCode(reflect(
                request.getMethod() + " " + target,
                request.getHeaders()::getOrEmpty,
                body,
                response.getHeaders()::add));
        return response.writeWith(Flux.just(response.bufferFactory().wrap(body)));
    }

    @Bean
    Filter servletMirror() {
        return (in, out, chain) -> {
            HttpServletRequest request = (HttpServletRequest) in;
            HttpServletResponse response = (HttpServletResponse) out;
            if (request.getHeader("x-status") == null) {
                chain.doFilter(in, out);
                return;
            }
            byte[] body = request.getInputStream().readAllBytes();
            response.setStatus(reflect(
                    request.getMethod() + " " + request.getRequestURI() + " " + request.getQueryString(),
                    name -> Collections.list(request.getHeaders(name)),
                    body,
                    response::addHeader));
            response.flushBuffer();
            response.getOutputStream().write(body);
        };
    }

    /** Sets the headers of the response, and returns its status. */
    private static int reflect(
            String requestLine,
            Function<String, List<String>> headers,
            byte[] body,
            BiConsumer<String, String> responseHeaders) {
        // Only for these verbs do servers treat a missing length differently from 0 or from chunks.
        Object length = requestLine.matches("(POST|PUT|PATCH) .*") ? headers.apply("content-length") : "any";
        responseHeaders.accept(
                "x-received",
                requestLine + ", type " + headers.apply("content-type") + ", length " + length + ", hash "
                        + Arrays.hashCode(body));
        headers.apply("x-value").forEach(value -> responseHeaders.accept("x-value", value));
        headers.apply("content-type").forEach(value -> responseHeaders.accept("content-type", value));
        headers.apply("cookie").forEach(value -> responseHeaders.accept("set-cookie", value));
        if (headers.apply("x-chunked").isEmpty()) {
            responseHeaders.accept("content-length", String.valueOf(body.length));
        }
        return Integer.parseInt(headers.apply("x-status").get(0));
    }
}
