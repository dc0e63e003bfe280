package dev.inlay.spring.dashboard.internal;

import dev.inlay.dashboard.internal.instance.Fleet;
import dev.inlay.dashboard.internal.instance.Instance;
import dev.inlay.dashboard.internal.instance.PayloadMask;
import dev.inlay.dashboard.internal.instance.RuntimeApi;
import dev.inlay.dashboard.internal.instance.RuntimeTransport;
import dev.inlay.dashboard.internal.page.Dashboard;
import dev.inlay.dashboard.internal.page.PageRequest;
import dev.inlay.dashboard.internal.page.PageResponse;
import dev.inlay.dashboard.internal.page.PageRoutes;
import dev.inlay.dashboard.internal.page.WorkLevels;
import dev.inlay.dashboard.internal.viewer.Access;
import dev.inlay.message.MessageHeaders;
import dev.inlay.spring.internal.dashboard.DashboardProperties;
import dev.inlay.time.TimeSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.http.server.PathContainer;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The pages for this application. They are created for the first visitor, and do nothing while nobody looks. Thread-safe. */
final class EmbeddedDashboard {

    private static final Pattern PATH = Pattern.compile("(/[\\w~-][\\w.~-]*)+");
    private static final Duration MAX_STATE_AGE = Duration.ofSeconds(1);

    private final String appId;
    private final String path;
    private final SingletonSupplier<Source> source;
    private final SingletonSupplier<PageRoutes> routes;

    private record Source(Fleet fleet, RuntimeApi api, Mono<Void> refresh, WorkLevels levels) {}

    /** @param runtime is called once, for the first visitor or scrape */
    EmbeddedDashboard(
            String appId, Supplier<RuntimeTransport> runtime, DashboardProperties properties, TimeSource time) {
        this.appId = appId;
        this.path = properties.path().replaceFirst("/$", "");
        if (!PATH.matcher(path).matches()) {
            throw new InvalidConfigurationPropertyValueException(
                    "inlay.dashboard.path",
                    properties.path(),
                    "Expected: a path such as /inlay or /admin/jobs, without wildcards. The dashboard takes all requests below it.");
        }
        if (!ClassUtils.isPresent("ognl.OgnlContext", getClass().getClassLoader())) {
            throw new IllegalStateException(
                    "The dashboard needs OGNL, which thymeleaf-spring6 has excluded (cure: declare inlay-dashboard before that dependency)");
        }
        Instance self = new Instance("", appId, "self", time.now(), "127.0.0.1", 0, 0, 0, null);
        this.source = SingletonSupplier.of(() -> {
            RuntimeTransport transport = runtime.get();
            RuntimeApi api = new RuntimeApi(properties.hidePayloads() ? new PayloadMask(transport) : transport);
            Fleet fleet = new Fleet(() -> List.of(self), api, time);
            return new Source(
                    fleet,
                    api,
                    fleet.refresh().cache(MAX_STATE_AGE, time.scheduler()),
                    new WorkLevels(fleet, api, appId));
        });
        this.routes = SingletonSupplier.of(() ->
                Dashboard.embedded(source.obtain().fleet(), source.obtain().api(), time));
    }

    String appId() {
        return appId;
    }

    /** Without a slash at its end. */
    String path() {
        return path;
    }

    /**
     * The address from the root of the dashboard on.
     *
     * @param withinApplication a path that begins with that of the dashboard
     */
    String uriOf(PathContainer withinApplication, @Nullable String query) {
        int own = PathContainer.parsePath(path).elements().size();
        return withinApplication.subPath(own).value() + (query == null ? "" : "?" + query);
    }

    Mono<PageResponse> answer(PageRequest request, Access access) {
        if (request.path().isEmpty()) {
            return Mono.just(PageResponse.redirect("." + path.substring(path.lastIndexOf('/')) + "/overview"));
        }
        return Mono.fromSupplier(routes::obtain)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(created -> created.answer(
                        request, new RefreshingAccess(access, source.obtain().refresh())));
    }

    /** Needs no templates. */
    Mono<WorkLevels> levels() {
        return Mono.fromSupplier(source::obtain)
                .subscribeOn(Schedulers.boundedElastic())
                .flatMap(created -> created.refresh().thenReturn(created.levels()));
    }

    /** Asks the runtime for its state only after a visitor has been admitted. */
    private record RefreshingAccess(Access access, Mono<Void> refresh) implements Access {

        @Override
        public Mono<Visit> visit(MessageHeaders headers, String namespace) {
            return access.visit(headers, namespace).delayUntil(visit -> refresh);
        }

        @Override
        public Mono<Login> login(MessageHeaders headers, Map<String, String> parameters) {
            return access.login(headers, parameters);
        }
    }
}
