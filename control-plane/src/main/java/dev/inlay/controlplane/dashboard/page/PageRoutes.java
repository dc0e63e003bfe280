package dev.inlay.controlplane.dashboard.page;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.controlplane.dashboard.viewer.Access;
import dev.inlay.controlplane.dashboard.viewer.Secrets;
import dev.inlay.controlplane.process.RequestBody;
import dev.inlay.error.ErrorMessages;
import dev.inlay.time.TimeSource;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpMethod;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Publisher;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import reactor.netty.http.server.HttpServerRequest;
import reactor.netty.http.server.HttpServerResponse;
import reactor.netty.http.server.HttpServerRoutes;

/**
 * Serves pages, each in three forms at one address: HTML; JSON, with {@code format=json}; and as server-sent events the
 * HTML of its content whenever that changes. Thread-safe.
 */
public final class PageRoutes {

    private static final Logger LOG = LoggerFactory.getLogger(PageRoutes.class);

    private static final String HTML = "text/html; charset=utf-8";
    private static final String JSON = "application/json";
    private static final Duration LIVE_INTERVAL = Duration.ofSeconds(1);
    private static final int MAX_FORM = 4 << 20;
    private static final int MAX_LOGIN = 64 << 10;

    private static final int OK = 200;
    private static final int SEE_OTHER = 303;
    private static final int INVALID = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int FAILED = 500;

    /** Allows no script, style or address but our own. */
    private static final Map<String, String> SECURITY_HEADERS = Map.of(
            "Content-Security-Policy",
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " form-action 'self'; base-uri 'none'; frame-ancestors 'none'",
            "X-Content-Type-Options",
            "nosniff",
            "Referrer-Policy",
            "same-origin",
            "Cache-Control",
            "no-store");

    private final List<Page> pages;
    private final List<Form> forms;
    private final Templates templates;
    private final Access access;
    private final ObjectMapper json;
    private final TimeSource time;

    /** A message instead of a page. */
    private record Message(String title, String text, Access.@Nullable LoginForm login) {

        Message(String title, String text) {
            this(title, text, null);
        }
    }

    PageRoutes(
            List<Page> pages,
            List<Form> forms,
            Templates templates,
            Access access,
            ObjectMapper json,
            TimeSource time) {
        this.pages = pages;
        this.forms = forms;
        this.templates = templates;
        this.access = access;
        this.json = json;
        this.time = time;
    }

    /** Adds the routes to a server. */
    public void addTo(HttpServerRoutes routes) {
        // Thymeleaf and its expressions need half a second to load, which the first visitor need not wait for.
        Schedulers.boundedElastic().schedule(() -> templates.page("message", new Message("", ""), null));
        new Assets().addTo(routes);
        routes.get("/", (request, response) -> redirect(response, "/overview"));
        routes.get(
                "/login",
                (request, response) ->
                        login(request, response, Mono.fromSupplier(() -> Parameters.ofQuery(request.uri()))));
        routes.post(
                "/login",
                (request, response) -> login(
                        request, response, RequestBody.read(request, MAX_LOGIN).map(Parameters::ofForm)));
        forms.forEach(form -> routes.post(
                form.path(),
                (request, response) -> guard(request, response, visit -> submit(form, visit, request, response))));
        pages.forEach(page -> routes.route(
                request -> request.method().equals(HttpMethod.GET) && page.placeholders(request.uri()) != null,
                (request, response) -> guard(request, response, visit -> show(page, visit, request, response))));
    }

    private Mono<Void> login(
            HttpServerRequest request, HttpServerResponse response, Mono<Map<String, String>> parameters) {
        SECURITY_HEADERS.forEach(response::header);
        return parameters
                .flatMap(values -> access.login(request.requestHeaders(), values))
                .flatMap(login -> {
                    if (login.cookie() != null) {
                        response.header("Set-Cookie", login.cookie());
                    }
                    return redirect(response, login.path());
                })
                .onErrorMap(IllegalArgumentException.class, PageRoutes::invalid)
                .onErrorResume(Access.RefusedException.class, refused -> refuse(response, refused));
    }

    private static Mono<Void> redirect(HttpServerResponse response, String path) {
        return response.status(SEE_OTHER).header("Location", path).send();
    }

    private Mono<Void> guard(
            HttpServerRequest request, HttpServerResponse response, Function<Access.Visit, Publisher<Void>> then) {
        SECURITY_HEADERS.forEach(response::header);
        return visit(request)
                .flatMap(visit -> Mono.from(then.apply(visit)))
                .onErrorMap(IllegalArgumentException.class, PageRoutes::invalid)
                .onErrorResume(Access.RefusedException.class, refused -> refuse(response, refused));
    }

    private Mono<Access.Visit> visit(HttpServerRequest request) {
        return Mono.defer(() -> access.visit(
                request.requestHeaders(), Parameters.ofQuery(request.uri()).getOrDefault("namespace", "")));
    }

    private static Access.RefusedException invalid(IllegalArgumentException error) {
        return new Access.RefusedException(INVALID, "This address is not valid", String.valueOf(error.getMessage()));
    }

    private Mono<Void> refuse(HttpServerResponse response, Access.RefusedException refused) {
        Message message = new Message(refused.title(), String.valueOf(refused.getMessage()), refused.form());
        return html(response, refused.status(), "message", message, null);
    }

    private Mono<Void> show(Page page, Access.Visit visit, HttpServerRequest request, HttpServerResponse response) {
        Parameters parameters = Parameters.of(
                visit.viewer(), Objects.requireNonNullElse(page.placeholders(request.uri()), Map.of()), request.uri());
        if (request.requestHeaders().get("Accept", "").startsWith("text/event-stream")) {
            return follow(page, visit(request), parameters, response);
        }
        boolean isJson = parameters.text("format").equals("json");
        String redirection =
                isJson || visit.viewer().namespaces().isEmpty() ? null : SelectedNamespace.redirect(request, response);
        if (redirection != null) {
            return redirect(response, redirection);
        }
        return model(page, parameters)
                .flatMap(model -> isJson ? json(response, model) : html(response, OK, page.name(), model, visit))
                .onErrorResume(
                        Page.NotFoundException.class,
                        missing -> html(response, NOT_FOUND, "message", notFound(missing), visit))
                .onErrorResume(error -> {
                    LOG.error("The page {} cannot be shown", request.path(), error);
                    return html(
                            response,
                            FAILED,
                            "message",
                            new Message("This page failed", ErrorMessages.of(error)),
                            visit);
                });
    }

    /** A search through all traces takes too long for the threads that serve connections. */
    private static Mono<?> model(Page page, Parameters parameters) {
        return Mono.defer(() -> page.content().model(parameters)).subscribeOn(Schedulers.boundedElastic());
    }

    private static Message notFound(Page.NotFoundException missing) {
        return new Message("Not found", String.valueOf(missing.getMessage()));
    }

    private Mono<Void> json(HttpServerResponse response, Object model) {
        return send(response, OK, JSON, () -> {
            try {
                return json.writeValueAsString(model);
            } catch (JsonProcessingException e) {
                throw new IllegalStateException(e);
            }
        });
    }

    private Mono<Void> html(
            HttpServerResponse response, int status, String name, Object model, Access.@Nullable Visit visit) {
        return send(response, status, HTML, () -> templates.page(name, model, visit));
    }

    /** The content is made before the status is sent, so that a failure can still change it. */
    private static Mono<Void> send(HttpServerResponse response, int status, String type, Supplier<String> content) {
        return Mono.fromSupplier(content)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(text -> response.status(status)
                        .header("Content-Type", type)
                        .sendString(Mono.just(text), StandardCharsets.UTF_8)
                        .then());
    }

    /** @param visit checks each time what the viewer may see now */
    private Mono<Void> follow(Page page, Mono<Access.Visit> visit, Parameters parameters, HttpServerResponse response) {
        Flux<String> contents = Flux.interval(Duration.ZERO, LIVE_INTERVAL, time.scheduler())
                .onBackpressureDrop()
                .concatMap(tick -> visit.flatMap(now -> content(page, now, parameters)), 1)
                .distinctUntilChanged()
                .onErrorComplete();
        return response.sse()
                .send(
                        contents.map(html -> Unpooled.copiedBuffer(event(html), StandardCharsets.UTF_8)),
                        eachAtOnce -> true)
                .then();
    }

    private Mono<String> content(Page page, Access.Visit visit, Parameters parameters) {
        return model(page, new Parameters(visit.viewer(), parameters.values()))
                .publishOn(Schedulers.boundedElastic())
                .map(model -> templates.content(page.name(), model, visit))
                .onErrorResume(
                        Page.NotFoundException.class,
                        missing -> Mono.just(templates.content("message", notFound(missing), visit)));
    }

    private static String event(String html) {
        return "data: " + html.replace("\r", "").replace("\n", "\ndata: ") + "\n\n";
    }

    private Mono<Void> submit(Form form, Access.Visit visit, HttpServerRequest request, HttpServerResponse response) {
        return RequestBody.read(request, MAX_FORM).flatMap(body -> {
            Parameters parameters = Parameters.ofForm(visit.viewer(), body);
            if (body.length > MAX_FORM || !Secrets.areEqual(parameters.raw("token"), visit.formToken())) {
                Message message =
                        new Message("Not changed", "The form is too large, or not from this page. Load it again.");
                return html(response, FORBIDDEN, "message", message, visit);
            }
            return form.action()
                    .submit(parameters)
                    .flatMap(next -> next instanceof String path
                            ? redirect(response, path)
                            : html(response, CONFLICT, form.page(), next, visit));
        });
    }
}
