package dev.inlay.internal.component;

import dev.inlay.component.AppIdentity;
import dev.inlay.component.ComponentManifest;
import dev.inlay.component.Fault;
import dev.inlay.component.MetadataItem;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Resolves templates and environment variables in the metadata of components. Secrets may contain braces, so templates
 * in them are not resolved.
 */
final class MetadataResolver {

    private static final Logger LOG = LoggerFactory.getLogger(MetadataResolver.class);

    private static final String NAMESPACE = "{namespace}";

    private final AppIdentity app;
    private final AllowedEnvironment environment;

    MetadataResolver(AppIdentity app, AllowedEnvironment environment) {
        this.app = app;
        this.environment = environment;
    }

    /** The values that do not come from a secret store, by field. */
    Map<String, String> resolve(ComponentManifest manifest, List<Fault> faults) {
        Map<String, String> values = new LinkedHashMap<>();
        for (MetadataItem item : manifest.metadata()) {
            if (item instanceof MetadataItem.Value value) {
                values.put(value.name(), fill(value.value(), value.name(), manifest, faults));
            } else if (item instanceof MetadataItem.Secret secret) {
                values.put(secret.name(), secret.value());
            } else if (item instanceof MetadataItem.EnvRef reference) {
                values.put(reference.name(), fill(read(reference, manifest), reference.name(), manifest, faults));
            }
        }
        return values;
    }

    /** Whether a value has the template {@code {namespace}}. */
    static boolean isNamespaced(ComponentManifest manifest) {
        return manifest.metadata().stream()
                .anyMatch(item -> item instanceof MetadataItem.Value value
                        && value.value().contains(NAMESPACE));
    }

    private String read(MetadataItem.EnvRef reference, ComponentManifest manifest) {
        if (!environment.isAllowed(reference.variable())) {
            LOG.warn(
                    "component {}: {} refers to the environment variable '{}', which components may not read; it stays"
                            + " empty ({})",
                    manifest.displayName(),
                    manifest.fieldPath(reference.name()),
                    reference.variable(),
                    manifest.source());
        }
        return environment.value(reference.variable());
    }

    private String fill(String template, String field, ComponentManifest manifest, List<Fault> faults) {
        if (template.indexOf('{') < 0) {
            return template;
        }
        String filled = template;
        while (filled.contains("{uuid}")) {
            int start = filled.indexOf("{uuid}");
            filled = filled.substring(0, start) + UUID.randomUUID() + filled.substring(start + "{uuid}".length());
        }
        if (filled.contains("{podName}")) {
            String podName = environment.value("POD_NAME");
            if (podName.isEmpty()) {
                faults.add(new Fault(
                        manifest.source(),
                        manifest.fieldPath(field),
                        "has the template {podName}, but the environment variable POD_NAME is not set (expected: the"
                                + " pod's name in it)"));
                return filled;
            }
            filled = filled.replace("{podName}", podName);
        }
        String namespace = app.namespaceOrDefault();
        return filled.replace(NAMESPACE, namespace + "." + app.appId()).replace("{appID}", app.appId());
    }
}
