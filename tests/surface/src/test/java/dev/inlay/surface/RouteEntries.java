package dev.inlay.surface;

import dev.inlay.InlayRuntimes;
import dev.inlay.RuntimeOptions;
import dev.inlay.api.ApiBackend;
import dev.inlay.time.TimeSource;
import io.grpc.ServerServiceDefinition;
import java.util.ArrayList;
import java.util.List;

/** The routes and methods of the runtime's API, and the pages of the dashboard, each of which is also JSON. */
final class RouteEntries {

    private static final String HTTP = "dev.inlay.api.http.";

    private RouteEntries() {}

    static Entries http() throws ReflectiveOperationException {
        ApiBackend backend = backend();
        List<Object> blocks = Internals.call(HTTP + "HttpBlocks", "of", backend);
        Object runtime = Internals.create(HTTP + "RuntimeEndpoints", backend, blocks);
        List<Object> routes = new ArrayList<>(Internals.<List<?>>call(runtime, "publicRoutes"));
        routes.addAll(Internals.<List<?>>call(runtime, "protectedRoutes"));
        routes.add(Internals.call(
                Internals.create(HTTP + "ComponentHealthEndpoint", backend.components(), TimeSource.system()),
                "route"));
        for (Object block : blocks) {
            routes.addAll(Internals.<List<?>>call(block, "routes"));
        }
        Entries entries = new Entries();
        for (Object route : routes) {
            String path = "/" + withoutParameterNames(Internals.call(route, "pattern"));
            Internals.<List<String>>call(route, "verbs").forEach(verb -> entries.add(path + " " + verb));
        }
        return entries;
    }

    static Entries grpc() throws ReflectiveOperationException {
        Object methods = Internals.call("dev.inlay.api.grpc.DaprService", "methods", backend());
        Entries entries = new Entries();
        Internals.<ServerServiceDefinition>call(methods, "service")
                .getServiceDescriptor()
                .getMethods()
                .forEach(method -> entries.add(method.getFullMethodName()));
        return entries;
    }

    static Entries dashboard() throws ReflectiveOperationException {
        // No page is shown, so the sources of their content are not needed.
        Object routes = Internals.call("dev.inlay.dashboard.internal.page.Dashboard", "routes", new Object[4]);
        Entries entries = new Entries();
        for (String path : Internals.<List<String>>call(routes, "pagePaths")) {
            entries.add(withoutParameterNames(path) + "?format=json GET");
        }
        return entries;
    }

    private static String withoutParameterNames(String path) {
        return path.replaceAll("\\{[^}]*}", "{}");
    }

    /** Of a runtime that is never started. */
    private static ApiBackend backend() {
        return InlayRuntimes.builder(RuntimeOptions.of("surface")).build().api(() -> {});
    }
}
