package dev.inlay.internal.component;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The components of a registry at one moment. Immutable.
 *
 * @param active the components that callers use, in the order of their manifests
 * @param replacements new versions of active components that are not ready yet; by name
 */
record RegistrySnapshot(Map<String, ManagedComponent> active, Map<String, ManagedComponent> replacements) {

    RegistrySnapshot {
        active = Collections.unmodifiableMap(new LinkedHashMap<>(active));
        replacements = Collections.unmodifiableMap(new LinkedHashMap<>(replacements));
    }

    /** The next snapshot, and the changes that lead to it. */
    record Next(RegistrySnapshot snapshot, List<ComponentChange> changes) {}

    /**
     * Applies new definitions. An active component that is ready stays active until its replacement is ready; one that
     * is not ready is replaced at once.
     */
    Next update(List<ComponentDefinition> definitions, Function<ComponentDefinition, ManagedComponent> maker) {
        Map<String, ManagedComponent> found = new LinkedHashMap<>();
        Map<String, ManagedComponent> coming = new LinkedHashMap<>();
        Map<String, ManagedComponent> made = new LinkedHashMap<>();
        for (ComponentDefinition definition : definitions) {
            String name = definition.manifest().name();
            ManagedComponent old = active.get(name);
            ManagedComponent successor = replacements.get(name);
            if (old != null && successor != null && isOf(definition, successor)) {
                found.put(name, old);
                coming.put(name, successor);
            } else if (old != null && isOf(definition, old)) {
                found.put(name, old);
            } else {
                ManagedComponent fresh = maker.apply(definition);
                made.put(name, fresh);
                if (old != null && old.ifReady() != null) {
                    found.put(name, old);
                    coming.put(name, fresh);
                } else {
                    found.put(name, fresh);
                }
            }
        }
        RegistrySnapshot next = new RegistrySnapshot(found, coming);
        return new Next(next, changes(next.all(), made));
    }

    /** A component is created anew when its secret store appears, but runs on when that is deleted. */
    private static boolean isOf(ComponentDefinition definition, ManagedComponent component) {
        boolean hasGotStore = component.definition().missingStore() != null && definition.missingStore() == null;
        return !hasGotStore && component.definition().manifest().isEquivalentTo(definition.manifest());
    }

    private List<ComponentChange> changes(Collection<ManagedComponent> remaining, Map<String, ManagedComponent> made) {
        Map<String, List<ManagedComponent>> closed = new LinkedHashMap<>();
        for (ManagedComponent component : all()) {
            if (!remaining.contains(component)) {
                closed.computeIfAbsent(component.definition().manifest().name(), name -> new ArrayList<>())
                        .add(component);
            }
        }
        List<ComponentChange> changes = new ArrayList<>();
        made.forEach((name, fresh) -> {
            List<ManagedComponent> gone = closed.remove(name);
            changes.add(new ComponentChange(gone == null ? List.of() : gone, fresh));
        });
        closed.values().forEach(gone -> changes.add(new ComponentChange(gone, null)));
        return changes;
    }

    /** Makes a replacement active; null if it has been replaced itself in the meantime. */
    @Nullable RegistrySnapshot activate(ManagedComponent successor) {
        String name = successor.definition().manifest().name();
        if (replacements.get(name) != successor) {
            return null;
        }
        Map<String, ManagedComponent> found = new LinkedHashMap<>(active);
        found.put(name, successor);
        Map<String, ManagedComponent> coming = new LinkedHashMap<>(replacements);
        coming.remove(name);
        return new RegistrySnapshot(found, coming);
    }

    /** All components, the replacements last. */
    List<ManagedComponent> all() {
        List<ManagedComponent> all = new ArrayList<>(active.values());
        all.addAll(replacements.values());
        return all;
    }
}
