package dev.inlay.dashboard.internal.page;

import dev.inlay.dashboard.internal.instance.HttpVerb;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.dashboard.internal.viewer.ViewerSecrets;
import dev.inlay.internal.support.ErrorMessages;
import dev.inlay.time.TimeSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;

/**
 * Serves pages, each in three forms at one address: HTML; JSON, with {@code format=json}; and as server-sent events the
 * HTML of its content whenever that changes. Thread-safe.
 */
public final class PageRoutes {

    private static final Logger LOG = LoggerFactory.getLogger(PageRoutes.class);

    private static final String LOGIN = "/login";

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
    private final PageRenderer renderer;
    private final Assets assets = new Assets();
    private final @Nullable CommandRelay commands;
    private final TimeSource time;

    /** @param commands null unless the dashboard is inside an application */
    PageRoutes(
            List<Page> pages,
            List<Form> forms,
            PageRenderer renderer,
            @Nullable CommandRelay commands,
            TimeSource time) {
        this.pages = pages;
        this.forms = forms;
        this.renderer = renderer;
        this.commands = commands;
        this.time = time;
    }

    /** Inside an application, the dashboard can have any path, and must not hold connections. */
    private boolean isEmbedded() {
        return commands != null;
    }

    /** Loads Thymeleaf and its expressions, which takes half a second. Blocks. */
    public void warmUp() {
        renderer.templates().page("message", new Message("", ""), null, "");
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

    /** One request. */
    private final class Exchange {

        private final PageRequest request;
        private final Access access;

        /** What precedes each path in a link. */
        private final String root;

        Exchange(PageRequest request, Access access) {
            this.request = request;
            this.access = access;
            this.root = isEmbedded() ? Links.relativeRoot(request.path()) : "";
        }

        Mono<PageResponse> route() {
            String path = request.path();
            if (request.method().equals(HttpVerb.POST)) {
                return path.equals(LOGIN) ? login(request.form()) : guard(this::post);
            } else if (!request.method().equals(HttpVerb.GET)) {
                return guard(this::unknown);
            }
            return switch (path) {
                case "/" -> Mono.just(redirect("/overview"));
                case LOGIN -> login(Mono.fromSupplier(() -> PageParameters.ofQuery(request.uri())));
                default -> Mono.justOrEmpty(assets.find(path)).switchIfEmpty(guard(this::get));
            };
        }

        private Mono<PageResponse> get(Access.Visit visit) {
            if (commands != null && request.path().equals(CommandRelay.PATH)) {
                return commands.read(visit, PageParameters.ofQuery(request.uri()))
                        .flatMap(renderer::json);
            }
            return pages.stream()
                    .filter(page -> page.placeholders(request.path()) != null)
                    .findFirst()
                    .map(page -> show(page, visit))
                    .orElseGet(() -> unknown(visit));
        }

        private Mono<PageResponse> post(Access.Visit visit) {
            if (commands != null && request.path().equals(CommandRelay.PATH)) {
                return checkedForm(visit).flatMap(commands::change).flatMap(renderer::json);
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
        private Mono<PageParameters> checkedForm(Access.Visit visit) {
            if (!visit.viewer().mayChange()) {
                return Mono.error(new Access.RefusedException(
                        FORBIDDEN,
                        "Not changed",
                        "You may only read. A change needs the role in inlay.dashboard.write-role."));
            }
            return request.form()
                    .map(fields -> new PageParameters(visit.viewer(), fields))
                    .filter(form -> ViewerSecrets.areEqual(form.raw("token"), visit.formToken())
                            && !OTHER_SITES.contains(request.headers().first("Sec-Fetch-Site", "")))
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
                    request.headers(), PageParameters.ofQuery(request.uri()).getOrDefault("namespace", "")));
        }

        Mono<PageResponse> refuse(Access.RefusedException refused) {
            return html(refused.status(), "message", Message.refused(refused), null);
        }

        private Mono<PageResponse> show(Page page, Access.Visit visit) {
            PageParameters parameters = PageParameters.of(
                    visit.viewer(),
                    Objects.requireNonNullElse(page.placeholders(request.path()), Map.of()),
                    request.uri());
            if (request.headers().first("Accept", "").startsWith(PageUpdates.MEDIA_TYPE)) {
                Function<Access.Visit, Mono<String>> content =
                        current -> renderer.content(page, parameters.values(), current, root);
                // A stream checks for each update what the viewer may see now.
                return isEmbedded()
                        ? PageUpdates.poll(content.apply(visit), page.isList(), time)
                        : Mono.just(PageUpdates.stream(visit().flatMap(content), page.isList(), time));
            }
            boolean isJson = parameters.asksForJson();
            boolean selects = !isJson && !visit.viewer().namespaces().isEmpty();
            String redirection = selects ? SelectedNamespace.redirect(request) : null;
            if (redirection != null) {
                return Mono.just(redirect(redirection));
            }
            return renderer.model(page, parameters)
                    .flatMap(model -> isJson ? renderer.json(model) : html(OK, page.name(), model, visit))
                    .onErrorResume(
                            Page.NotFoundException.class,
                            missing -> html(NOT_FOUND, "message", Message.notFound(missing), visit))
                    .onErrorResume(error -> {
                        LOG.error("The page {} cannot be shown", request.path(), error);
                        return html(FAILED, "message", new Message("This page failed", ErrorMessages.of(error)), visit);
                    })
                    .map(response -> response.withCookie(selects ? SelectedNamespace.cookie(request) : null));
        }

        private Mono<PageResponse> html(int status, String name, Object model, Access.@Nullable Visit visit) {
            return renderer.html(status, name, model, visit, root);
        }
    }
}
