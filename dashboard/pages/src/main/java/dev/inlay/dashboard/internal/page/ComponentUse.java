package dev.inlay.dashboard.internal.page;

import dev.inlay.component.ComponentManifest;
import dev.inlay.dashboard.internal.instance.InstanceMetadata;
import dev.inlay.dashboard.internal.instance.InstanceState;
import dev.inlay.internal.component.ComponentResources;
import dev.inlay.internal.component.Resource;
import dev.inlay.internal.component.ResourceKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A component or another resource of an instance.
 *
 * @param type the type of a component; the kind of other resources
 * @param direction of a loaded binding: {@code input}, {@code output} or both; otherwise empty
 * @param problem why the instance cannot use it; empty if it can
 * @param manifest null if it has none that is known here, as components in properties
 */
record ComponentUse(
        String app,
        String name,
        String type,
        String version,
        String direction,
        String problem,
        @Nullable Resource manifest) {

    private static final String UNKNOWN_PROBLEM =
            "The application has not loaded it. Its log says why, unless the manifest is newer than the application.";

    /** The starter adds such a component for its own bookkeeping. An application cannot call it. */
    private static final String CLUSTER_TYPE = "cluster.";

    boolean isComponent() {
        return manifest == null || manifest.kind() == ResourceKind.COMPONENT;
    }

    /** Whether an instance runs without one of the components in its manifests. */
    static boolean isSomethingMissing(InstanceState state, List<Resource> manifests) {
        InstanceMetadata metadata = state.metadata();
        return metadata != null
                && (state.health() == InstanceState.Health.NOT_READY
                        || manifests.stream()
                                .anyMatch(manifest -> manifest.kind() == ResourceKind.COMPONENT
                                        && metadata.components().stream()
                                                .noneMatch(
                                                        loaded -> loaded.name().equals(manifest.name()))));
    }

    /**
     * What an instance uses, or should use.
     *
     * @param problems by the name of the component
     */
    static List<ComponentUse> of(InstanceState state, List<Resource> manifests, Map<String, String> problems) {
        String app = state.instance().appId();
        List<ComponentUse> uses = new ArrayList<>();
        Map<String, Resource> declared = new HashMap<>();
        for (Resource manifest : manifests) {
            if (manifest.kind() == ResourceKind.COMPONENT) {
                declared.put(manifest.name(), manifest);
            } else {
                uses.add(new ComponentUse(app, manifest.name(), manifest.kind().toString(), "", "", "", manifest));
            }
        }
        InstanceMetadata metadata = state.metadata();
        Map<String, String> unexplained = new HashMap<>(problems);
        if (metadata != null) {
            for (InstanceMetadata.Component loaded : metadata.components()) {
                unexplained.remove(loaded.name());
                if (loaded.type().startsWith(CLUSTER_TYPE) && !declared.containsKey(loaded.name())) {
                    continue;
                }
                uses.add(new ComponentUse(
                        app,
                        loaded.name(),
                        loaded.type(),
                        loaded.version(),
                        direction(loaded),
                        "",
                        declared.remove(loaded.name())));
            }
        }
        declared.forEach((name, manifest) -> {
            ComponentManifest component = ComponentResources.readLeniently(manifest);
            String problem = unexplained.remove(name);
            String reason = problem == null && metadata != null ? UNKNOWN_PROBLEM : problem;
            uses.add(new ComponentUse(
                    app, name, component.type(), component.version(), "", reason == null ? "" : reason, manifest));
        });
        unexplained.forEach((name, problem) -> uses.add(new ComponentUse(app, name, "", "", "", problem, null)));
        return uses;
    }

    private static String direction(InstanceMetadata.Component loaded) {
        boolean isOutput = loaded.capabilities().contains("OUTPUT_BINDING");
        if (loaded.capabilities().contains("INPUT_BINDING")) {
            return isOutput ? "input and output" : "input";
        }
        return isOutput ? "output" : "";
    }
}
