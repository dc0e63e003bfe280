package dev.inlay.spring.internal.modules;

import dev.inlay.binding.Binding;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.MetadataItem;
import dev.inlay.internal.binding.Directions;
import dev.inlay.internal.boot.MissingModuleException;
import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.Manifests;
import dev.inlay.internal.component.ResourceKind;
import dev.inlay.pubsub.Topic;
import dev.inlay.spring.InlayProperties;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.core.env.PropertyResolver;
import org.springframework.stereotype.Controller;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RequestMethod;

/** Refuses a web application that expects events, jobs or calls of actors on its HTTP routes, which only {@code inlay-network} calls. */
public final class RouteCheck {

    private static final List<String> INIT_ROUTES = List.of("/dapr/subscribe", "/dapr/config");
    private static final Pattern JOB_ROUTE = Pattern.compile("/job/[^/]+");

    /** Those of the modules that do not bring the network. */
    private static final Set<String> OUTPUT_BINDINGS = Set.of(
            "bindings.localstorage", "bindings.postgres", "bindings.postgresql", "bindings.redis", "bindings.smtp");

    private RouteCheck() {}

    /** @throws MissingModuleException if the runtime would call a route */
    public static void run(
            ListableBeanFactory beans, PropertyResolver placeholders, Manifests manifests, InlayProperties properties) {
        manifests
                .resources(ResourceKind.SUBSCRIPTION)
                .forEach(each -> refuse("The Subscription '" + each.name() + "'"));
        Map<String, String> bindings = inputBindingsByRoute(manifests, properties);
        typesOf(beans, beans.getBeanNamesForAnnotation(Controller.class))
                .flatMap(type -> routesOf(type, placeholders).stream())
                .filter(route -> route.hasTopic()
                        || INIT_ROUTES.contains(route.path())
                        || (route.takesPost() && JOB_ROUTE.matcher(route.path()).matches())
                        || (route.takesPost() && lacksMethod(bindings.get(route.path()), beans, placeholders)))
                .forEach(route -> refuse("A call of the route " + route.path()));
    }

    private static void refuse(String feature) {
        throw MissingModuleException.network(
                feature, "set inlay.invoke.serve=false if Inlay is to call no route of the application");
    }

    private static Stream<Class<?>> typesOf(ListableBeanFactory beans, String[] names) {
        return Stream.of(names)
                .flatMap(name -> Stream.ofNullable(beans.getType(name, false)))
                .map(ClassUtils::getUserClass);
    }

    /** A method with {@code @Binding} gets the events instead of the route. */
    private static boolean lacksMethod(
            @Nullable String binding, ListableBeanFactory beans, PropertyResolver placeholders) {
        return binding != null
                && typesOf(beans, beans.getBeanDefinitionNames())
                        .filter(type -> !type.getName().startsWith("org.springframework."))
                        .flatMap(type -> Stream.of(ReflectionUtils.getAllDeclaredMethods(type)))
                        .flatMap(method ->
                                Stream.ofNullable(AnnotatedElementUtils.findMergedAnnotation(method, Binding.class)))
                        .noneMatch(each ->
                                placeholders.resolvePlaceholders(each.value()).equals(binding));
    }

    private static Map<String, String> inputBindingsByRoute(Manifests manifests, InlayProperties properties) {
        Map<String, String> names = new HashMap<>();
        for (ComponentManifest component : ComponentResources.allOf(manifests.resources())) {
            Map<String, String> metadata = new HashMap<>();
            for (MetadataItem item : component.metadata()) {
                if (item instanceof MetadataItem.Value(String field, String value)) {
                    metadata.put(field, value);
                }
            }
            addIfInput(component.name(), component.type(), metadata, names);
        }
        properties
                .components()
                .forEach((name, each) -> addIfInput(name, String.valueOf(each.type()), each.metadata(), names));
        return names;
    }

    private static void addIfInput(String name, String type, Map<String, String> metadata, Map<String, String> names) {
        if (type.startsWith("bindings.")
                && !OUTPUT_BINDINGS.contains(type)
                && !metadata.getOrDefault(Directions.FIELD, "").strip().equalsIgnoreCase(Directions.OUTPUT)) {
            names.put(join(metadata.getOrDefault("route", name), ""), name);
        }
    }

    private record MappedRoute(String path, boolean takesPost, boolean hasTopic) {}

    private static List<MappedRoute> routesOf(Class<?> controller, PropertyResolver placeholders) {
        RequestMapping outer = AnnotatedElementUtils.findMergedAnnotation(controller, RequestMapping.class);
        List<MappedRoute> routes = new ArrayList<>();
        ReflectionUtils.doWithMethods(controller, method -> {
            RequestMapping mapping = AnnotatedElementUtils.findMergedAnnotation(method, RequestMapping.class);
            if (mapping == null) {
                return;
            }
            boolean takesPost =
                    mapping.method().length == 0 || List.of(mapping.method()).contains(RequestMethod.POST);
            boolean hasTopic = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY)
                    .isPresent(Topic.class);
            for (String prefix : outer == null ? List.of("") : pathsOf(outer)) {
                for (String path : pathsOf(mapping)) {
                    String resolved =
                            join(placeholders.resolvePlaceholders(prefix), placeholders.resolvePlaceholders(path));
                    routes.add(new MappedRoute(resolved, takesPost, hasTopic));
                }
            }
        });
        return routes;
    }

    private static List<String> pathsOf(RequestMapping mapping) {
        return mapping.path().length == 0 ? List.of("") : List.of(mapping.path());
    }

    private static String join(String prefix, String path) {
        return ("/" + prefix + "/" + path).replaceAll("/+", "/").replaceFirst("/$", "");
    }
}
