package dev.inlay.spring.internal.modules;

import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataItem;
import dev.inlay.internal.boot.MissingModuleException;
import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.spring.InlayProperties;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;

/** Refuses a web application that expects events, jobs or calls of actors on its HTTP routes, which only {@code inlay-network} calls. */
public final class RouteCheck {

    private static final List<String> INIT_ROUTES = List.of("/dapr/subscribe", "/dapr/config");
    private static final String JOB_ROUTES = "/job/";

    private RouteCheck() {}

    /** @throws MissingModuleException if the runtime would call a route */
    public static void run(ListableBeanFactory beans, Manifests manifests, InlayProperties properties) {
        manifests
                .resources(ResourceKind.SUBSCRIPTION)
                .forEach(each -> refuse("The Subscription '" + each.name() + "'"));
        Set<String> bindings = routesOfBindings(manifests, properties);
        for (String name : beans.getBeanNamesForAnnotation(Controller.class)) {
            Stream.ofNullable(beans.getType(name, false))
                    .flatMap(type -> routesOf(ClassUtils.getUserClass(type)).stream())
                    .filter(route -> INIT_ROUTES.contains(route.path())
                            || (route.takesPost()
                                    && (route.path().startsWith(JOB_ROUTES) || bindings.contains(route.path()))))
                    .forEach(route -> refuse("A call of the route " + route.path()));
        }
    }

    private static void refuse(String feature) {
        throw MissingModuleException.network(
                feature, "set inlay.invoke.serve=false if Inlay is to call no route of the application");
    }

    private static Set<String> routesOfBindings(Manifests manifests, InlayProperties properties) {
        Set<String> routes = new HashSet<>();
        for (ComponentManifest component : ComponentResources.allOf(manifests.resources())) {
            if (component.type().startsWith("bindings.")) {
                routes.add(join(component.name(), ""));
                for (MetadataItem item : component.metadata()) {
                    if (item instanceof MetadataItem.Value(String field, String value)
                            && field.equalsIgnoreCase("route")) {
                        routes.add(join(value, ""));
                    }
                }
            }
        }
        properties.components().forEach((name, component) -> {
            if (String.valueOf(component.type()).startsWith("bindings.")) {
                routes.add(join(component.metadata().getOrDefault("route", name), ""));
            }
        });
        return routes;
    }

    private record MappedRoute(String path, boolean takesPost) {}

    private static List<MappedRoute> routesOf(Class<?> controller) {
        RequestMapping outer = AnnotatedElementUtils.findMergedAnnotation(controller, RequestMapping.class);
        List<MappedRoute> routes = new ArrayList<>();
        ReflectionUtils.doWithMethods(controller, method -> {
            RequestMapping mapping = AnnotatedElementUtils.findMergedAnnotation(method, RequestMapping.class);
            if (mapping != null) {
                boolean takesPost = mapping.method().length == 0
                        || List.of(mapping.method()).contains(RequestMethod.POST);
                for (String prefix : outer == null ? List.of("") : pathsOf(outer)) {
                    pathsOf(mapping).forEach(path -> routes.add(new MappedRoute(join(prefix, path), takesPost)));
                }
            }
        });
        return routes;
    }

    private static List<String> pathsOf(RequestMapping mapping) {
        return mapping.path().length == 0 ? List.of("") : List.of(mapping.path());
    }

    /** A placeholder for a base path, as Dapr's SDK has one, is empty by default. */
    private static String join(String prefix, String path) {
        return ("/" + prefix + "/" + path)
                .replaceAll("\\$\\{[^}]*}", "")
                .replaceAll("/+", "/")
                .replaceFirst("/$", "");
    }
}
