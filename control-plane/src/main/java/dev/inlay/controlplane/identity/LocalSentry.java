package dev.inlay.controlplane.identity;

import dev.inlay.internal.network.identity.WorkloadIdentity;

/**
 * The sentry of the same process. It issues the certificates of the other roles directly: the pod's service account
 * token only allows one role. It starts before the roles that need it.
 */
public interface LocalSentry {

    /**
     * The identity of another role.
     *
     * @param appId its app id, such as {@code dapr-operator}
     * @throws IllegalStateException if sentry has not started
     */
    WorkloadIdentity identity(String appId);
}
