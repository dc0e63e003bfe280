package dev.inlay.internal.component;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The kinds of resources in Dapr's API group. */
public enum ResourceKind {
    COMPONENT("Component", ResourceKind.V1),
    CONFIGURATION("Configuration", ResourceKind.V1),
    HTTP_ENDPOINT("HTTPEndpoint", ResourceKind.V1),
    MCP_SERVER("MCPServer", ResourceKind.V1),
    RESILIENCY("Resiliency", ResourceKind.V1),
    SUBSCRIPTION("Subscription", ResourceKind.V1, ResourceKind.V2),
    WORKFLOW_ACCESS_POLICY("WorkflowAccessPolicy", ResourceKind.V1);

    /** The API group, with the slash before the version. */
    static final String GROUP = "dapr.io/";

    private static final String V1 = GROUP + "v1alpha1";
    private static final String V2 = GROUP + "v2alpha1";

    private final String manifestName;
    private final Set<String> apiVersions;

    ResourceKind(String manifestName, String... apiVersions) {
        this.manifestName = manifestName;
        this.apiVersions = Set.of(apiVersions);
    }

    /** The kind with this name in manifests; null if there is none. */
    static @Nullable ResourceKind of(String manifestName) {
        return Arrays.stream(values())
                .filter(kind -> kind.manifestName.equals(manifestName))
                .findFirst()
                .orElse(null);
    }

    /** The names of all kinds. */
    static Set<String> names() {
        return Arrays.stream(values()).map(ResourceKind::toString).collect(Collectors.toUnmodifiableSet());
    }

    /** The API versions of all kinds, as {@code dapr.io/v1alpha1}. */
    static Set<String> allApiVersions() {
        return Arrays.stream(values())
                .flatMap(kind -> kind.apiVersions.stream())
                .collect(Collectors.toUnmodifiableSet());
    }

    /** Whether this kind exists in this API version, as {@code dapr.io/v1alpha1}. */
    boolean isIn(String apiVersion) {
        return apiVersions.contains(apiVersion);
    }

    /** The name in manifests, as {@code HTTPEndpoint}. */
    @Override
    public String toString() {
        return manifestName;
    }
}
