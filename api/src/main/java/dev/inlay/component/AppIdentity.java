package dev.inlay.component;

/**
 * The identity of the application.
 *
 * @param appId the app id, unique in its namespace
 * @param namespace the namespace; empty if there is none
 */
public record AppIdentity(String appId, String namespace) {

    /** The namespace of applications without one, in identities and names: Dapr's default. */
    public static final String DEFAULT_NAMESPACE = "default";

    /** The namespace, or the default one if there is none. */
    public String namespaceOrDefault() {
        return namespace.isEmpty() ? DEFAULT_NAMESPACE : namespace;
    }
}
