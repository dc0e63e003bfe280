package dev.inlay.internal.component.reload;

import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A resource that was created, updated or deleted. Moving a manifest to another file is not a change.
 *
 * @param name {@code metadata.name}
 */
public record ResourceChange(ResourceKind kind, String name, Type type) {

    public enum Type {
        CREATED,
        UPDATED,
        DELETED
    }

    private record Identity(ResourceKind kind, String name) {}

    /** The differences: first updated and deleted resources in their old order, then created ones. */
    public static List<ResourceChange> between(List<Resource> before, List<Resource> after) {
        Map<Identity, List<Map<String, Object>>> old = contents(before);
        Map<Identity, List<Map<String, Object>>> present = contents(after);
        List<ResourceChange> changes = new ArrayList<>();
        old.forEach((identity, content) -> {
            List<Map<String, Object>> now = present.get(identity);
            if (now == null) {
                changes.add(new ResourceChange(identity.kind(), identity.name(), Type.DELETED));
            } else if (!now.equals(content)) {
                changes.add(new ResourceChange(identity.kind(), identity.name(), Type.UPDATED));
            }
        });
        present.keySet().stream()
                .filter(identity -> !old.containsKey(identity))
                .forEach(identity -> changes.add(new ResourceChange(identity.kind(), identity.name(), Type.CREATED)));
        return changes;
    }

    /** Configurations may share a name, because they are merged. */
    private static Map<Identity, List<Map<String, Object>>> contents(List<Resource> resources) {
        Map<Identity, List<Map<String, Object>>> contents = new LinkedHashMap<>();
        resources.forEach(resource -> contents.computeIfAbsent(
                        new Identity(resource.kind(), resource.name()), identity -> new ArrayList<>())
                .add(resource.body()));
        return contents;
    }
}
