package dev.inlay.dashboard.internal.page;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.Secrets;
import dev.inlay.error.ErrorMessages;
import dev.inlay.time.TimeSource;
import io.netty.handler.codec.http.HttpMethod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/**
 * Serves pages, each in three forms at one address: HTML; JSON, with {@code format=json}; and as server-sent events the
 * HTML of its content whenever that changes. Thread-safe.
 */
public final class PageRoutes {

    private static final Logger LOG = LoggerFactory.getLogger(PageRoutes.class);

    private static final String HTML = "text/html; charset=utf-8";
    private static final String EVENTS = "text/event-stream";
    private static final String LOGIN = "/login";
    private static final Duration LIVE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** The values of {@code Sec-Fetch-Site} for a request that another site has caused. */
    private static final Set<String> OTHER_SITES = Set.of("cross-site", "same-site");

    private static final int OK = 200;
    private static final int INVALID = 400;
    private static final int FORBIDDEN = 403;
    private static final int NOT_FOUND = 404;
    private static final int CONFLICT = 409;
    private static final int FAILED = 500;

    private final List<Page> pages;
    private final List<Form> forms;
    private final Templates templates;
    private final Assets assets = new Assets();
    private final @Nullable CommandRelay commands;
    private final ObjectMapper json;
    private final TimeSource time;

    /** A message instead of a page. */
    private record Message(String title, String text, Access.@Nullable LoginForm login) {

        Message(String title, String text) {
            this(title, text, null);
        }
    }

    /** @param commands null unless the dashboard is inside an application */
    PageRoutes(
            List<Page> pages,
            List<Form> forms,
            Templates templates,
            @Nullable CommandRelay commands,
            ObjectMapper json,
            TimeSource time) {
        this.pages = pages;
        this.forms = forms;
        this.templates = templates;
        this.commands = commands;
        this.json = json;
        this.time = time;
    }

    /** Loads Thymeleaf and its expressions, which takes half a second. Blocks. */
    public void warmUp() {
        templates.page("message", new Message("", ""), null, "");
    }

    /** The paths of all pages. One can end with the placeholder <code>{id}</code>. */
    public List<String> pagePaths() {
        return pages.stream().map(Page::path).toList();
    }

    /** The paths to which forms are submitted. */
    public List<String> formPaths() {
        return forms.stream().map(Form::path).toList();
    }

    /** Responds to any request, unless its page or form fails in an unexpected way. */
    public Mono<PageResponse> answer(PageRequest request, Access access) {
        Exchange exchange = new Exchange(request, access);
        return Mono.defer(exchange::route)
                .onErrorMap(IllegalArgumentException.class, PageRoutes::invalid)
                .onErrorResume(Access.RefusedException.class, exchange::refuse);
    }

    private static Access.RefusedException invalid(IllegalArgumentException error) {
        return new Access.RefusedException(INVALID, "This address is not valid", String.valueOf(error.getMessage()));
    }

    /** A search through all traces takes too long for the threads that serve connections. */
    private static Mono<?> model(Page page, Parameters parameters) {
        return Mono.defer(() -> page.content().model(parameters)).subscribeOn(Schedulers.boundedElastic());
    }

    private static Message notFound(Page.NotFoundException missing) {
        return new Message("Not found", String.valueOf(missing.getMessage()));
    }

    private Mono<PageResponse> json(Object model) {
        return Mono.fromCallable(() -> PageResponse.of(OK, PageResponse.JSON, json.writeValueAsString(model)))
                .subscribeOn(Schedulers.boundedElastic());
    }

    private static String event(String html) {
        return "data: " + html.replace("\r", "").replace("\n", "\ndata: ") + "\n\n";
    }

    /** One request. */
    private final class Exchange {

        private final PageRequest request;
        private final Access access;

        /** What precedes each path in a link. */
        private final String root;

        Exchange(PageRequest request, Access access) {
            this.request = request;
            this.access = access;
            this.root = commands == null ? "" : Links.relativeRoot(request.path());
        }

        Mono<PageResponse> route() {
            String path = request.path();
            if (request.method().equals(HttpMethod.POST)) {
                return path.equals(LOGIN) ? login(request.form()) : guard(this::post);
            } else if (!request.method().equals(HttpMethod.GET)) {
                return guard(this::unknown);
            }
            return switch (path) {
                case "/" -> Mono.just(redirect("/overview"));
                case LOGIN -> login(Mono.fromSupplier(() -> Parameters.ofQuery(request.uri())));
                default -> Mono.justOrEmpty(assets.find(path)).switchIfEmpty(guard(this::get));
            };
        }

        private Mono<PageResponse> get(Access.Visit visit) {
            if (commands != null && request.path().equals(CommandRelay.PATH)) {
                return commands.read(visit, Parameters.ofQuery(request.uri())).flatMap(PageRoutes.this::json);
            }
            return pages.stream()
                    .filter(page -> page.placeholders(request.uri()) != null)
                    .findFirst()
                    .map(page -> show(page, visit))
                    .orElseGet(() -> unknown(visit));
        }

        private Mono<PageResponse> post(Access.Visit visit) {
            if (commands != null && request.path().equals(CommandRelay.PATH)) {
                return checkedForm(visit).flatMap(commands::change).flatMap(PageRoutes.this::json);
            }
            Optional<Form> target = forms.stream()
                    .filter(form -> form.path().equals(request.path()))
                    .findFirst();
            return target.map(form -> checkedForm(visit)
                            .flatMap(form.action()::submit)
                            .flatMap(next -> next instanceof String path
                                    ? Mono.just(redirect(path))
                                    : html(CONFLICT, form.page(), next, visit)))
                    .orElseGet(() -> unknown(visit));
        }

        /** Every change passes here. */
        private Mono<Parameters> checkedForm(Access.Visit visit) {
            if (!visit.viewer().mayChange()) {
                return Mono.error(new Access.RefusedException(
                        FORBIDDEN,
                        "Not changed",
                        "You may only read. A change needs the role in inlay.dashboard.write-role."));
            }
            return request.form()
                    .map(fields -> new Parameters(visit.viewer(), fields))
                    .filter(form -> Secrets.areEqual(form.raw("token"), visit.formToken())
                            && !OTHER_SITES.contains(request.headers().get("Sec-Fetch-Site", "")))
                    .switchIfEmpty(Mono.error(() -> new Access.RefusedException(
                            FORBIDDEN, "Not changed", "The form is too large, or not from this page. Load it again.")));
        }

        private Mono<PageResponse> unknown(Access.Visit visit) {
            return html(NOT_FOUND, "message", new Message("Not found", "The dashboard has no such page."), visit);
        }

        private Mono<PageResponse> login(Mono<Map<String, String>> parameters) {
            return parameters
                    .defaultIfEmpty(Map.of())
                    .flatMap(values -> access.login(request.headers(), values))
                    .map(login -> redirect(login.path()).withCookie(login.cookie()));
        }

        private PageResponse redirect(String path) {
            return PageResponse.redirect(root + path);
        }

        private Mono<PageResponse> guard(Function<Access.Visit, Mono<PageResponse>> then) {
            return visit().flatMap(visit -> then.apply(visit).map(response -> response.withCookie(visit.cookie())));
        }

        private Mono<Access.Visit> visit() {
            return Mono.defer(() -> access.visit(
                    request.headers(), Parameters.ofQuery(request.uri()).getOrDefault("namespace", "")));
        }

        Mono<PageResponse> refuse(Access.RefusedException refused) {
            Message message = new Message(refused.title(), String.valueOf(refused.getMessage()), refused.form());
            return html(refused.status(), "message", message, null);
        }

        private Mono<PageResponse> show(Page page, Access.Visit visit) {
            Parameters parameters = Parameters.of(
                    visit.viewer(),
                    Objects.requireNonNullElse(page.placeholders(request.uri()), Map.of()),
                    request.uri());
            if (request.headers().get("Accept", "").startsWith(EVENTS)) {
                return commands == null ? Mono.just(follow(page, parameters)) : poll(page, visit, parameters);
            }
            boolean isJson = parameters.text("format").equals("json");
            boolean selects = !isJson && !visit.viewer().namespaces().isEmpty();
            String redirection = selects ? SelectedNamespace.redirect(request) : null;
            if (redirection != null) {
                return Mono.just(redirect(redirection));
            }
            return model(page, parameters)
                    .flatMap(model -> isJson ? json(model) : html(OK, page.name(), model, visit))
                    .onErrorResume(
                            Page.NotFoundException.class,
                            missing -> html(NOT_FOUND, "message", notFound(missing), visit))
                    .onErrorResume(error -> {
                        LOG.error("The page {} cannot be shown", request.path(), error);
                        return html(FAILED, "message", new Message("This page failed", ErrorMessages.of(error)), visit);
                    })
                    .map(response -> response.withCookie(selects ? SelectedNamespace.cookie(request) : null));
        }

        private Mono<PageResponse> html(int status, String name, Object model, Access.@Nullable Visit visit) {
            return Mono.fromSupplier(() -> PageResponse.of(status, HTML, templates.page(name, model, visit, root)))
                    .subscribeOn(Schedulers.boundedElastic());
        }

        /** Checks each time what the viewer may see now. */
        private PageResponse follow(Page page, Parameters parameters) {
            return PageResponse.of(OK, EVENTS, "")
                    .followedBy(Flux.interval(Duration.ZERO, LIVE_INTERVAL, time.scheduler())
                            .onBackpressureDrop()
                            .concatMap(tick -> visit().flatMap(now -> content(page, now, parameters)), 1)
                            .distinctUntilChanged()
                            .onErrorComplete()
                            .map(PageRoutes::event));
        }

        /**
         * Sends one event, after which the browser reconnects. So an open page holds no thread of the application, does not delay its
         * shutdown, passes buffering proxies, and is authenticated again for each update.
         */
        private Mono<PageResponse> poll(Page page, Access.Visit visit, Parameters parameters) {
            return content(page, visit, parameters)
                    .map(PageRoutes::event)
                    .onErrorReturn("\n")
                    .map(event -> PageResponse.of(OK, EVENTS, "retry: " + POLL_INTERVAL.toMillis() + "\n" + event));
        }

        private Mono<String> content(Page page, Access.Visit visit, Parameters parameters) {
            return model(page, new Parameters(visit.viewer(), parameters.values()))
                    .publishOn(Schedulers.boundedElastic())
                    .map(model -> templates.content(page.name(), model, visit, root))
                    .onErrorResume(
                            Page.NotFoundException.class,
                            missing -> Mono.just(templates.content("message", notFound(missing), visit, root)));
        }
    }
}
