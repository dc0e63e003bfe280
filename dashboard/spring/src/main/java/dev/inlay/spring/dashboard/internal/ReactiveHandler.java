package dev.inlay.spring.dashboard.internal;

import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.page.PageRequest;
import dev.inlay.dashboard.internal.page.PageResponse;
import dev.inlay.message.MessageHeaders;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.Principal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.core.io.buffer.DataBufferLimitException;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebHandler;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Serves the dashboard with WebFlux. */
record ReactiveHandler(EmbeddedDashboard dashboard, DashboardAuthorization authorization) implements WebHandler {

    private static final String CSRF_TOKEN = "org.springframework.security.web.server.csrf.CsrfToken";

    @Override
    public Mono<Void> handle(ServerWebExchange exchange) {
        return callerOf(exchange)
                // Creating a secret can block.
                .publishOn(Schedulers.boundedElastic())
                .map(authorization::accessOf)
                .doOnError(RuntimeException.class, demand -> ReactiveLoginFilter.demandLogin(exchange, demand))
                .onErrorComplete(RuntimeException.class)
                .flatMap(access -> dashboard.answer(convert(exchange), access))
                .flatMap(answer -> send(answer, exchange.getResponse()));
    }

    private Mono<DashboardAuthorization.Caller> callerOf(ServerWebExchange exchange) {
        Mono<?> token = exchange.getAttributeOrDefault(CSRF_TOKEN, Mono.empty());
        ServerHttpRequest request = exchange.getRequest();
        InetSocketAddress remote = request.getRemoteAddress();
        return Mono.deferContextual(context -> Mono.zip(
                exchange.<Principal>getPrincipal().singleOptional(),
                token.singleOptional(),
                (user, csrfToken) -> new DashboardAuthorization.Caller(
                        user.orElse(null),
                        csrfToken.orElse(null),
                        authorization.usesSpringSecurity() && context.hasKey(SecurityContext.class),
                        remote == null ? null : remote.getAddress(),
                        "https".equals(request.getURI().getScheme()))));
    }

    private PageRequest convert(ServerWebExchange exchange) {
        ServerHttpRequest request = exchange.getRequest();
        MessageHeaders.Builder headers = MessageHeaders.builder();
        request.getHeaders().forEach((name, values) -> values.forEach(value -> headers.add(name, value)));
        return new PageRequest(
                new HttpVerb(request.getMethod().name()),
                dashboard.uriOf(
                        request.getPath().pathWithinApplication(),
                        request.getURI().getRawQuery()),
                headers.build(),
                exchange.getFormData()
                        .map(ReactiveHandler::firstValues)
                        .onErrorComplete(DataBufferLimitException.class));
    }

    /** A field without an equals sign has the value null. */
    private static Map<String, String> firstValues(Map<String, List<String>> fields) {
        Map<String, String> form = new HashMap<>();
        fields.forEach((name, values) -> form.put(name, Objects.requireNonNullElse(values.get(0), "")));
        return form;
    }

    private static Mono<Void> send(PageResponse answer, ServerHttpResponse response) {
        response.setStatusCode(HttpStatusCode.valueOf(answer.status()));
        answer.forEachHeader(response.getHeaders()::add);
        return response.writeWith(
                Mono.just(response.bufferFactory().wrap(answer.body().getBytes(StandardCharsets.UTF_8))));
    }
}
