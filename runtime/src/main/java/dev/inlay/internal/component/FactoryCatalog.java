package dev.inlay.internal.component;

import dev.inlay.component.ComponentFactory;
import dev.inlay.component.ComponentFactorySource;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.Fault;
import dev.inlay.internal.support.ComponentTexts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.ServiceLoader;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The component factories by type and version. As in Dapr, case is ignored, and {@code v0}, {@code v1} and no version
 * are the same.
 */
public final class FactoryCatalog {

    private static final String NAME_RESOLUTION = "nameresolution";

    private final Map<String, Map<String, ComponentFactory>> byTypeAndVersion = new LinkedHashMap<>();
    private final List<ServiceLoader.Provider<ComponentFactorySource>> sources =
            ServiceLoader.load(ComponentFactorySource.class).stream().toList();

    private final UnaryOperator<ComponentFactory> decorator;

    private FactoryCatalog(UnaryOperator<ComponentFactory> decorator) {
        this.decorator = decorator;
    }

    /** These factories, and those that {@link ServiceLoader} finds for other types and versions. */
    static FactoryCatalog of(List<ComponentFactory> given) {
        return of(given, UnaryOperator.identity());
    }

    /** @param decorator wraps each factory that is found */
    static FactoryCatalog of(List<ComponentFactory> given, UnaryOperator<ComponentFactory> decorator) {
        FactoryCatalog catalog = new FactoryCatalog(decorator);
        given.forEach(catalog::add);
        ServiceLoader.load(ComponentFactory.class).forEach(catalog::add);
        return catalog;
    }

    private void add(ComponentFactory factory) {
        Map<String, ComponentFactory> versions =
                byTypeAndVersion.computeIfAbsent(ComponentTexts.lower(factory.type()), type -> new LinkedHashMap<>());
        factory.versions().forEach(version -> versions.putIfAbsent(ComponentTexts.canonical(version), factory));
    }

    /** The factory for a type and version; null if there is none. */
    @Nullable ComponentFactory find(String type, String version) {
        ComponentFactory factory = findUndecorated(type, version);
        return factory == null ? null : decorator.apply(factory);
    }

    private @Nullable ComponentFactory findUndecorated(String type, String version) {
        Map<String, ComponentFactory> versions = byTypeAndVersion.get(ComponentTexts.lower(type));
        if (versions == null) {
            return findInSources(type, version);
        }
        ComponentFactory factory = versions.get(ComponentTexts.canonical(version));
        if (factory == null && version.isEmpty() && !versions.isEmpty()) {
            return versions.values().iterator().next();
        }
        return factory;
    }

    private @Nullable ComponentFactory findInSources(String type, String version) {
        List<ComponentFactorySource> knowingFirst = sources.stream()
                .map(ServiceLoader.Provider::get)
                .sorted(Comparator.comparing(source -> !source.types().contains(ComponentTexts.lower(type))))
                .toList();
        for (ComponentFactorySource source : knowingFirst) {
            ComponentFactory factory = source.find(type);
            if (factory != null && factory.versions().contains(ComponentTexts.canonical(version))) {
                return factory;
            }
        }
        return null;
    }

    /** The fault for a manifest without factory. Lists the known types or versions. */
    Fault unknownTypeFault(ComponentManifest manifest) {
        String prefix = manifest.source().document() == 0 ? "" : "spec.";
        Map<String, ComponentFactory> versions = byTypeAndVersion.get(ComponentTexts.lower(manifest.type()));
        if (versions != null) {
            return new Fault(
                    manifest.source(),
                    prefix + "version",
                    "'" + manifest.version() + "' of " + manifest.type() + " is not known (expected: "
                            + oneOf(versions.keySet()) + ")");
        }
        boolean isOfConfiguration = ComponentTexts.category(manifest.type()).equals(NAME_RESOLUTION)
                && manifest.name().equals(manifest.type());
        return new Fault(
                manifest.source(),
                prefix + (isOfConfiguration ? "nameResolution.component" : "type"),
                "'" + manifest.type() + "' " + typeProblem(manifest.type()),
                ComponentTexts.category(manifest.type()).equals("workflow")
                        ? "process component " + manifest.name() + " error: incorrect type " + manifest.type()
                        : null);
    }

    private String typeProblem(String type) {
        ComponentFactory ofSource = findInSources(type, "");
        if (ofSource != null) {
            return "does not have this version (expected: " + oneOf(ofSource.versions()) + ")";
        }
        KnownTypes known = KnownTypes.read();
        String module = known.module(ComponentTexts.lower(type));
        if (module != null) {
            return "is in a module that is not on the class path (expected: the dependency " + module
                    + requirements(type) + ")";
        }
        String replacement = known.replacement(ComponentTexts.lower(type));
        String similar = replacement == null ? "" : "a similar type, as " + replacement;
        if (known.isLacking(ComponentTexts.lower(type))) {
            String waysOut = similar + requirements(type)
                    + (ComponentTexts.category(type).equals(NAME_RESOLUTION)
                            ? "; or none, for the default"
                            : "; or ignoreErrors: true or scopes, if the application can do without it")
                    + "; or Dapr's own daprd as the sidecar of this application";
            return "is a type of Dapr that Inlay does not have (expected: " + waysOut.replaceFirst("^; or ", "") + ")";
        } else if (known.isRemoved(ComponentTexts.lower(type))) {
            return "has been removed from Dapr, and Inlay does not have it (expected: "
                    + (similar.isEmpty() ? "" : similar + "; or ") + "no such manifest)";
        }
        List<String> siblings = types().filter(
                        other -> ComponentTexts.category(other).equals(ComponentTexts.category(type)))
                .toList();
        String hint = SimilarNames.hint(
                type, Stream.concat(types(), known.ofInlay().stream()).toList());
        String expected = siblings.isEmpty()
                ? "a type of category "
                        + oneOf(types().map(ComponentTexts::category).toList())
                : oneOf(siblings);
        return "is not known" + hint + " (expected: " + expected + requirements(type) + ")";
    }

    private String requirements(String type) {
        StringBuilder requirements = new StringBuilder();
        for (ServiceLoader.Provider<ComponentFactorySource> source : sources) {
            String requirement = source.get().requirement(type);
            if (requirement != null) {
                requirements.append("; or ").append(requirement);
            }
        }
        return requirements.toString();
    }

    private Stream<String> types() {
        return Stream.concat(
                byTypeAndVersion.values().stream()
                        .map(versions -> versions.values().iterator().next().type())
                        .filter(Objects::nonNull),
                sources.stream().flatMap(source -> source.get().types().stream()));
    }

    private static String oneOf(Iterable<String> names) {
        TreeSet<String> sorted = new TreeSet<>();
        names.forEach(sorted::add);
        List<String> list = new ArrayList<>(sorted);
        return list.size() == 1 ? list.get(0) : "one of " + String.join(", ", list);
    }
}
