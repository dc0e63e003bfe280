package dev.inlay.internal.component;

import dev.inlay.component.Fault;
import dev.inlay.component.InvalidManifestException;
import dev.inlay.component.ResourceSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The part of an application's manifests that can be used although some are invalid. An invalid resource affects no other,
 * if the runtime can do without it. Configurations are merged, so they are valid or invalid together.
 *
 * @param all all manifests, invalid ones included
 * @param usable the same, with each invalid resource removed or replaced
 * @param checked the result of the check of {@code usable}
 * @param invalid the faults of each invalid resource
 * @param <T> the result of the check
 */
public record UsableManifests<T>(Manifests all, Manifests usable, T checked, Map<Resource, List<Fault>> invalid) {

    /** Chooses the replacement of an invalid resource. */
    @FunctionalInterface
    public interface Fallback {

        /** Other versions of the resource, or an empty list; null if the runtime cannot run without it. */
        @Nullable List<Resource> replacementsOf(Resource invalid);
    }

    /**
     * Finds the usable part.
     *
     * @param check checks manifests, and throws an {@link InvalidManifestException} with all faults
     * @throws InvalidManifestException as the first check threw it, if the runtime cannot do without an invalid resource
     */
    public static <T> UsableManifests<T> of(Manifests all, Function<Manifests, T> check, Fallback fallback) {
        Map<Resource, List<Fault>> invalid = new LinkedHashMap<>();
        Manifests candidate = all;
        InvalidManifestException first = null;
        while (true) {
            try {
                return new UsableManifests<>(all, candidate, check.apply(candidate), invalid);
            } catch (InvalidManifestException e) {
                first = first == null ? e : first;
                Manifests next = without(candidate, e, fallback, invalid);
                if (next == null) {
                    throw first;
                }
                candidate = next;
            }
        }
    }

    /** Null if a fault remains that belongs to no resource, or to one that the runtime cannot run without. */
    private static @Nullable Manifests without(
            Manifests all, InvalidManifestException e, Fallback fallback, Map<Resource, List<Fault>> invalid) {
        Map<Resource, List<Resource>> replacements = new LinkedHashMap<>();
        List<Fault> unexplained = new ArrayList<>(e.faults());
        for (Resource resource : all.all()) {
            List<Fault> own = faultsOf(resource, all, e.faults());
            if (own.isEmpty()) {
                continue;
            }
            List<Resource> others = fallback.replacementsOf(resource);
            if (others == null) {
                return null;
            }
            unexplained.removeAll(own);
            boolean isInUse = others.equals(List.of(resource));
            if (!isInUse) { // Otherwise the other one of two that exclude each other is invalid.
                invalid.putIfAbsent(resource, own);
                replacements.put(resource, others);
            }
        }
        Manifests next = replaced(all, replacements);
        return unexplained.isEmpty() && !next.equals(all) ? next : null;
    }

    private static List<Fault> faultsOf(Resource resource, Manifests all, List<Fault> faults) {
        Set<ResourceSource> sources = resource.kind() == ResourceKind.CONFIGURATION
                ? all.all().stream()
                        .filter(other -> other.kind() == ResourceKind.CONFIGURATION)
                        .map(Resource::source)
                        .collect(Collectors.toSet())
                : Set.of(resource.source());
        return faults.stream().filter(fault -> sources.contains(fault.source())).toList();
    }

    private static Manifests replaced(Manifests all, Map<Resource, List<Resource>> replacements) {
        return new Manifests(replaced(all.configurations(), replacements), replaced(all.resources(), replacements));
    }

    private static List<Resource> replaced(List<Resource> resources, Map<Resource, List<Resource>> replacements) {
        List<Resource> replaced = new ArrayList<>();
        resources.forEach(resource -> replaced.addAll(replacements.getOrDefault(resource, List.of(resource))));
        return replaced;
    }
}
