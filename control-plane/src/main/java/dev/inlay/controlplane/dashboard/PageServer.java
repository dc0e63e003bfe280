package dev.inlay.controlplane.dashboard;

import dev.inlay.controlplane.process.RequestBody;
import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.page.PageRequest;
import dev.inlay.dashboard.internal.page.PageResponse;
import dev.inlay.dashboard.internal.page.PageRoutes;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.message.MessageHeaders;
import io.netty.buffer.Unpooled;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.HttpServerRoutes;

/** Serves the pages with Reactor Netty. */
public record PageServer(PageRoutes pages, Access access) {

    private static final int MAX_FORM = 4 << 20;
    private static final int MAX_LOGIN = 64 << 10;

    /** Takes all requests for which the server has no earlier route. */
    public void addTo(HttpServerRoutes routes) {
        // The first visitor need not wait for this.
        Schedulers.boundedElastic().schedule(pages::warmUp);
        routes.route(
                any -> true,
                (request, response) ->
                        pages.answer(convert(request), access).flatMap(answer -> send(answer, response)));
    }

    private static PageRequest convert(HttpServerRequest request) {
        MessageHeaders.Builder headers = MessageHeaders.builder();
        request.requestHeaders().forEach(header -> headers.add(header.getKey(), header.getValue()));
        return new PageRequest(new HttpVerb(request.method().name()), request.uri(), headers.build(), form(request));
    }

    /** Empty if the form is too large. */
    private static Mono<Map<String, String>> form(HttpServerRequest request) {
        int limit = request.uri().startsWith("/login") ? MAX_LOGIN : MAX_FORM;
        return Mono.defer(() -> RequestBody.read(request, limit))
                .filter(body -> body.length <= limit)
                .map(PageRequest::decodeForm);
    }

    private static Mono<Void> send(PageResponse answer, HttpServerResponse response) {
        response.status(answer.status());
        answer.forEachHeader(response::addHeader);
        Flux<String> updates = answer.updates();
        return updates == null
                ? response.sendString(Mono.just(answer.body()), StandardCharsets.UTF_8)
                        .then()
                : response.send(
                                updates.map(event -> Unpooled.copiedBuffer(event, StandardCharsets.UTF_8)),
                                eachAtOnce -> true)
                        .then();
    }
}
