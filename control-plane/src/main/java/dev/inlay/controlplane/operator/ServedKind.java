package dev.inlay.controlplane.operator;

import dev.inlay.controlplane.kubernetes.DaprResources;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;

/** The kinds of resources that runtimes read from the operator. */
enum ServedKind {
    COMPONENT("Component", "components", "v1alpha1", "component", false),
    SUBSCRIPTION("Subscription", "subscriptions", "v2alpha1", "subscription", false),
    CONFIGURATION("Configuration", "configurations", "v1alpha1", "configuration", false),
    RESILIENCY("Resiliency", "resiliencies", "v1alpha1", "resiliency", false),
    HTTP_ENDPOINT("HTTPEndpoint", "httpendpoints", "v1alpha1", "http endpoint", false),
    MCP_SERVER("MCPServer", "mcpservers", "v1alpha1", "mcp server", true),
    WORKFLOW_ACCESS_POLICY(
            "WorkflowAccessPolicy", "workflowaccesspolicies", "v1alpha1", "workflow access policy", true);

    private final String kind;
    private final String plural;
    private final String version;
    private final String title;
    private final boolean optional;

    ServedKind(String kind, String plural, String version, String title, boolean optional) {
        this.kind = kind;
        this.plural = plural;
        this.version = version;
        this.title = title;
        this.optional = optional;
    }

    /** The name in log lines. */
    String title() {
        return title;
    }

    /** Whether the cluster may not have this kind: older versions did not define it. */
    boolean isOptional() {
        return optional;
    }

    /** The version that the operator reads. */
    String version() {
        return version;
    }

    String plural() {
        return plural;
    }

    /** The definition for fabric8's client. */
    ResourceDefinitionContext context() {
        return DaprResources.definition(kind, plural, version);
    }
}
