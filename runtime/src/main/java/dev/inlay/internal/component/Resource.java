package dev.inlay.internal.component;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ResourceSource;
import java.util.List;
import java.util.Map;

/**
 * A manifest of the API group {@code dapr.io}. Only the common fields have been read; the rest is read by the building
 * block that uses the kind.
 *
 * @param name {@code metadata.name}
 * @param namespace {@code metadata.namespace}; empty if absent
 * @param scopes the app ids that it applies to; empty for all
 * @param body the whole document: maps, lists, strings, numbers, booleans
 * @param source where it was read
 */
public record Resource(
        ResourceKind kind,
        String name,
        String namespace,
        List<String> scopes,
        Map<String, Object> body,
        ResourceSource source) {

    /** Whether this is a component with {@code ignoreErrors}. */
    public boolean ignoresErrors() {
        return kind == ResourceKind.COMPONENT
                && ComponentResources.readLeniently(this).ignoreErrors();
    }

    /** Whether it applies to this application, by namespace and scopes. */
    boolean isFor(AppIdentity app) {
        boolean namespaceFits = app.namespace().isEmpty()
                || namespace.isEmpty()
                || app.namespace().equals(namespace);
        return namespaceFits && (scopes.isEmpty() || scopes.contains(app.appId()));
    }
}
