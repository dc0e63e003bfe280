package dev.inlay.controlplane.placement;

import dev.inlay.internal.identity.SpiffeId;
import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** Checks what hosts report about themselves, with Dapr's messages. */
final class HostAuthorization {

    private static final String INTERNAL_TYPES = "dapr.internal";
    private static final int APP_ID_PART = 4;

    private HostAuthorization() {}

    /**
     * Returns the reason to reject a message; OK if there is none.
     *
     * @param caller the identity of the host; null if the connections have no TLS
     */
    static Status check(PlacedHost host, @Nullable SpiffeId caller) {
        if (host.appId().isEmpty() || host.namespace().isEmpty()) {
            return Status.INVALID_ARGUMENT.withDescription("host ID and namespace must be provided");
        }
        if (caller != null && !host.appId().equals(caller.appId())) {
            return Status.PERMISSION_DENIED.withDescription("provided app ID " + host.appId()
                    + " doesn't match the one in the SPIFFE ID (" + caller.appId() + ")");
        }
        if (caller != null && !host.namespace().equals(caller.namespace())) {
            return Status.PERMISSION_DENIED.withDescription("provided client namespace " + host.namespace()
                    + " doesn't match the one in the SPIFFE ID (" + caller.namespace() + ")");
        }
        for (String type : host.actorTypes()) {
            if (!mayHost(host, type)) {
                return Status.PERMISSION_DENIED.withDescription("entity " + type + " is not allowed for app ID "
                        + host.appId() + " in namespace " + host.namespace());
            }
        }
        return Status.OK;
    }

    /** The types of Dapr's workflows contain the namespace and the app id, which must be those of the host. */
    private static boolean mayHost(PlacedHost host, String actorType) {
        if (!actorType.equals(INTERNAL_TYPES) && !actorType.startsWith(INTERNAL_TYPES + ".")) {
            return true;
        }
        String[] parts = actorType.split("\\.", -1);
        return parts.length >= APP_ID_PART && parts[2].equals(host.namespace()) && parts[3].equals(host.appId());
    }
}
