package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.viewer.Access;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** Turns models into responses, apart from the threads that serve connections. Thread-safe. */
record PageRenderer(Templates templates, ObjectMapper json) {

    private static final String HTML = "text/html; charset=utf-8";

    /** A search through all traces takes too long for the threads that serve connections. */
    Mono<?> model(Page page, PageParameters parameters) {
        return Mono.defer(() -> page.content().model(parameters)).subscribeOn(Schedulers.boundedElastic());
    }

    Mono<PageResponse> json(Object model) {
        return Mono.fromCallable(() -> PageResponse.of(200, PageResponse.JSON, json.writeValueAsString(model)))
                .subscribeOn(Schedulers.boundedElastic());
    }

    /** See {@link Templates#page}. */
    Mono<PageResponse> html(int status, String name, Object model, Access.@Nullable Visit visit, String root) {
        return Mono.fromSupplier(() -> PageResponse.of(status, HTML, templates.page(name, model, visit, root)))
                .subscribeOn(Schedulers.boundedElastic());
    }

    /** The HTML of the part of a page that changes, as the viewer of this visit may see it. */
    Mono<String> content(Page page, Map<String, String> parameters, Access.Visit visit, String root) {
        return model(page, new PageParameters(visit.viewer(), parameters))
                .publishOn(Schedulers.boundedElastic())
                .map(model -> templates.content(page.name(), model, visit, root))
                .onErrorResume(
                        Page.NotFoundException.class,
                        missing -> Mono.just(templates.content("message", Message.notFound(missing), visit, root)));
    }
}
